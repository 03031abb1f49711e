/** The Lab on a projector: an interleaving that breaks the rule, and the same at a level that keeps it. */
import type { Experiment } from '@stormglass/contract/lab';
import { LWW_WRITER } from '@stormglass/core';
import { useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { useAddressQuery } from '../../base/address/use-address-query.ts';
import { InitialTimes } from '../../base/clock-glyph/use-columns.ts';
import { FixedStage } from '../../base/story-stage/FixedStage.tsx';
import { durationMsOf } from '../../base/story-stage/stage-frame.ts';
import { Ending } from '../../base/caches-and-store/Floors.tsx';
import { OutcomeMark } from '../../base/step-picture/LevelStrip.tsx';
import { levelWords } from '../../base/text/levels.ts';
import { breachOf } from '../../teach/lab/strip/level-outcomes.ts';
import { useLecture } from '../../teach/learn/lecture/use-lecture.ts';
import { PAUSE_MS, SITUATION_MS } from '../../teach/learn/stage/playback.ts';
import { type LabShow, labShowStore, moveShow, startShow } from './lab-show.ts';
import { accessSentencesOf, labFrameOf, labLayoutOf, labTripOf } from './lab-stage.ts';
import { ProjectorSlide } from './ProjectorSlide.tsx';

interface FoundProps {
  readonly experiment: Experiment;
  readonly show: Extract<LabShow, { status: 'found' }>;
  readonly title: string;
}

/** Rests on each play, then lets the next one's trip travel, and then moves on to that play. */
function usePlayback({ showings, showingIndex, playIndex }: FoundProps['show']) {
  const next = showings[showingIndex]?.plays[playIndex + 1];
  const trip = useMemo(() => next && labTripOf(next), [next]);
  const [travelling, setTravelling] = useState<typeof trip>();
  useEffect(() => {
    if (next === undefined) return undefined;
    const restMs = playIndex === 0 ? SITUATION_MS : PAUSE_MS;
    const timers = [
      setTimeout(() => setTravelling(trip), restMs),
      setTimeout(
        () => moveShow(showingIndex, playIndex + 1),
        restMs + (trip ? durationMsOf(trip) : 0),
      ),
    ];
    return () => timers.forEach(clearTimeout);
  }, [next, trip, showingIndex, playIndex]);
  return { isPlaying: next !== undefined, trip: travelling === trip ? trip : undefined };
}

function Found({ experiment, show, title }: FoundProps) {
  const { showings, showingIndex, playIndex, verdict } = show;
  const layout = useMemo(() => labLayoutOf(experiment, showings), [experiment, showings]);
  const { isPlaying, trip } = usePlayback(show);
  const showing = showings[showingIndex];
  const play = showing?.plays[playIndex];
  if (showing === undefined || play === undefined) return null;
  const isRemedy = showingIndex > 0;
  const level = levelWords(showing.level);
  const tone = isRemedy ? 'good' : 'bad';
  const rule = experiment.rule?.title;
  const broken = rule
    ? `The rule “${rule}” is broken`
    : `The rule is broken: ${breachOf(verdict)[1]}`;
  const kept = rule ? `The rule “${rule}” holds` : 'The rule holds';
  return (
    <ProjectorSlide
      headline={isRemedy ? `At ${level} the same order keeps the rule` : title}
      origin="Simulation"
      text={
        <>
          In {isRemedy ? 'the same' : 'this'} order,{' '}
          {accessSentencesOf(showing.last, verdict).map(([start, key, end], at) => (
            <span key={at}>
              {at > 0 && (
                <>
                  <br /> Then{' '}
                </>
              )}
              {start}
              <code>{key}</code>
              {end}
            </span>
          ))}
        </>
      }
      isBusy={isPlaying}
    >
      <InitialTimes value={play.initial.map(({ version }) => version[LWW_WRITER])}>
        <FixedStage
          layout={layout}
          frame={labFrameOf(layout, showing, play, isRemedy ? showings[0]?.last : undefined)}
          trip={trip}
          label={`At ${level}`}
          heading={
            <>
              <b>{level}</b>
              {!isPlaying && (
                <Ending tone={tone}>
                  <OutcomeMark tone={tone} />
                  {isRemedy ? kept : broken}
                </Ending>
              )}
            </>
          }
          isSlide
        />
      </InitialTimes>
    </ProjectorSlide>
  );
}

export function LabSlide({ experiment }: { readonly experiment: Experiment }) {
  const { show } = useStore(labShowStore);
  const query = useAddressQuery();
  const { lecture } = useLecture(query['lecture'] ?? '');
  useEffect(() => startShow(experiment), [experiment]);
  const title = lecture?.items[(Number(query['item']) || 1) - 1]?.title ?? experiment.dag.name;
  if (show?.status === 'found') return <Found {...{ experiment, show, title }} />;
  const isUnbroken = show?.status === 'unbroken';
  return (
    <ProjectorSlide
      headline={isUnbroken ? 'The search has no interleaving to show' : 'Searching…'}
      origin="Simulation"
      text={
        isUnbroken
          ? show.text
          : 'The Lab runs real code in a simulated cluster, and tries its steps in many orders.'
      }
      isBusy={!isUnbroken}
    >
      {null}
    </ProjectorSlide>
  );
}
