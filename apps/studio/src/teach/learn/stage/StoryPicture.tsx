/** A story at one level and one event on its fixed stage, with the panel that is open over it. */
import { levelTraits, LWW_WRITER } from '@stormglass/core';
import { type Claim, isCounter, type PlayedStory } from '@stormglass/lessons';
import type { ReactNode } from 'react';
import { InitialTimes } from '../../../base/clock-glyph/use-columns.ts';
import { FixedStage } from '../../../base/story-stage/FixedStage.tsx';
import { ComparisonCard } from '../../../base/caches-and-store/Cards.tsx';
import { Ending } from '../../../base/caches-and-store/Floors.tsx';
import { OutcomeMark } from '../../../base/step-picture/LevelStrip.tsx';
import { levelWords } from '../../../base/text/levels.ts';
import { cutOf } from './cut.ts';
import { CutPicture } from './CutPicture.tsx';
import { Replicas, StoryRule } from './late-parts.tsx';
import { lastReadsOf, narrationOf, outcomeText, showsAnomaly } from './outcome.ts';
import { storyStateOf } from './race.ts';
import { eventsOf } from './rows.ts';
import { storyFrameOf } from './story-frame.ts';
import type { Scene } from './scene.ts';
import { useTravel } from './use-travel.ts';
import { versionsViewOf } from './versions-view.ts';
import { Versions } from './Versions.tsx';
import { tableOf } from '../../../base/step-picture/comparison-table.tsx';
import styles from './Stage.module.css';

interface StoryPictureProps {
  readonly scene: Scene;
  readonly story: PlayedStory;
  readonly side: number;
  readonly anomalies: readonly Claim[];
  readonly showsCut: boolean;
  /** Set while the session and the read rule are open. */
  readonly rule?: { readonly onClose?: () => void } | undefined;
  readonly isSlide?: boolean;
  /** Replaces the name of the level. */
  readonly title?: ReactNode;
  /** Replaces the outcome, at the end of the heading. */
  readonly aside?: ReactNode;
}

/** The caption of the last event, an event that has no card, or else what the last reader has read. */
function Outcome({ scene, story, side, anomalies }: StoryPictureProps) {
  const past = scene.rows.slice(0, scene.event);
  const events = eventsOf(past, side);
  const wrong = scene.stories.map((each, at) => showsAnomaly(each, eventsOf(past, at), anomalies));
  // Siblings lose no write but settle nothing either, so a tick would pass them off as the repair.
  const hasSiblings = lastReadsOf(events).some(({ siblings }) => siblings.length > 1);
  const isRepaired = wrong.includes(true) && past.length === scene.rows.length && !hasSiblings;
  const narration = narrationOf(events);
  const isOutcome = narration === undefined && scene.script.maskIndex === undefined;
  const tone = wrong[side] === true ? 'bad' : isRepaired ? 'good' : undefined;
  const text = isOutcome ? outcomeText(story, events) : narration;
  return (
    <Ending tone={isOutcome ? tone : undefined}>
      {isOutcome && tone && (
        <>
          <OutcomeMark tone={tone} />
          <span className="visually-hidden">{tone === 'bad' ? 'Goes wrong: ' : 'Goes well: '}</span>
        </>
      )}
      <span className="ellipsis" title={text}>
        {text}
      </span>
    </Ending>
  );
}

/** The table of two concurrent writes, or of their join, in the step that has brought them. */
function comparisonOf({ scene, story, side }: StoryPictureProps) {
  if (!levelTraits[story.level].isCausal || scene.script.hidesVerdict) return undefined;
  const events = eventsOf(scene.rows.slice(0, scene.event), side);
  const ofStep = events.filter(({ turnIndex }) => turnIndex >= scene.script.messagesIndex);
  for (const key of new Set(ofStep.map((event) => event.key).toReversed())) {
    const lastWrite = events.findLastIndex((event) => event.key === key && event.kind === 'write');
    // A later read of the result must not take away the table that the step's text explains.
    for (const past of [events, events.slice(0, lastWrite + 1)]) {
      const { comparison, accesses, race } = storyStateOf(story, past, key);
      const last = comparison?.read ? accesses.at(-1) : race?.[1];
      if (comparison && last && ofStep.includes(last.event)) return tableOf(comparison);
    }
  }
  return undefined;
}

function panelOf(props: StoryPictureProps): ReactNode {
  const { scene, story, side, rule, showsCut, isSlide } = props;
  const events = eventsOf(scene.rows.slice(0, scene.event), side);
  if (rule)
    return <StoryRule story={story} event={events.at(-1)} onClose={rule.onClose} isLow={isSlide} />;
  const cut = showsCut ? cutOf(story, events) : undefined;
  const versions = showsCut ? undefined : versionsViewOf(scene, side);
  if (cut !== undefined || versions !== undefined)
    return (
      <div className={styles['history']} data-deep>
        <p>
          <b>Store</b>{' '}
          {versions
            ? `with the ${versions.kind} of ${versions.key}`
            : 'with earlier versions. The filled ones were read'}
        </p>
        {versions ? <Versions view={versions} /> : cut && <CutPicture cut={cut} />}
      </div>
    );
  const comparison = comparisonOf(props);
  return comparison && <ComparisonCard comparison={comparison} />;
}

export function StoryPicture(props: StoryPictureProps) {
  const { story, side, title, aside, isSlide } = props;
  const { level, events, versions } = story;
  const { scene, trip } = useTravel(props.scene, side);
  // A counter loses no write at any level, so "Last writer wins" above its replicas would mislead.
  const isJoined =
    level === 'lww' && scene.replicatedKey !== undefined && isCounter(story, scene.replicatedKey);
  const heading = (
    <>
      {title ?? <b className={styles['level']}>{isJoined ? 'Store' : levelWords(level)}</b>}
      {aside ?? <Outcome {...props} scene={scene} />}
    </>
  );
  // The read rule and the cut are about caches, so they open over the fixed stage.
  if (scene.replicatedKey !== undefined && !props.rule && !props.showsCut)
    return (
      <Replicas
        story={story}
        storyKey={scene.replicatedKey}
        past={eventsOf(scene.rows.slice(0, scene.event), side)}
        coming={eventsOf(scene.rows.slice(scene.event, props.scene.event), side).at(-1)}
        messagesIndex={scene.script.messagesIndex}
        heading={heading}
      />
    );
  const initialTimes = versions.flatMap(({ vector, eventIndex = -1 }) => {
    const event = events[eventIndex];
    return event?.kind === 'stage' && event.verb === 'init' ? [vector[LWW_WRITER]] : [];
  });
  return (
    <InitialTimes.Provider value={levelTraits[level].isCausal ? initialTimes : []}>
      <FixedStage
        layout={scene.layout}
        frame={storyFrameOf(scene, story, side)}
        trip={trip}
        label={`At ${levelWords(level)}`}
        heading={heading}
        panel={panelOf({ ...props, scene })}
        isSlide={isSlide}
      />
    </InitialTimes.Provider>
  );
}
