/** The shown step at its level, or at two levels with what each makes of it. */
import type { PlayResult } from '@stormglass/contract/lab';
import type { ReactNode } from 'react';
import { Ending } from '../../../base/caches-and-store/Floors.tsx';
import { bytesText, countText } from '../../../base/text/format-amount.ts';
import { levelWords } from '../../../base/text/levels.ts';
import type { Moves } from '../../../inspect/step/moves.ts';
import { NodesAtStep, useGraphOfRun } from '../../../inspect/step/NodesAtStep.tsx';
import type { Comparison } from '../compare/comparison.ts';
import { mapBoth } from '../compare/differences.ts';
import { paneContents } from '../compare/pane-content.ts';
import { SideLevel, TwoLevels } from '../compare/TwoLevels.tsx';
import type { PlayScene } from '../play/play-scene.ts';
import { actingRun, leadOfLastStep, timelineOfRun } from '../play/play-timeline.ts';
import type { Played } from '../play/use-played.ts';
import { useRunGraph } from '../play/use-run-graph.ts';
import { useIsNarrow } from '../use-is-narrow.ts';
import { choiceOfStep } from '../play/actors.ts';
import type { Controls } from './Go.tsx';
import { LabPicture } from './LabPicture.tsx';
import { OutcomeMark } from '../../../base/step-picture/LevelStrip.tsx';
import { sideResult } from '../compare/side-result.ts';
import type { Replays } from '../strip/replay-levels.ts';
import type { OpenRule } from './use-open-rule.ts';
import { RuleAtStep, SessionAtStep } from '../../../inspect/step/session/SessionAtStep.tsx';
import styles from '../Lab.module.css';

interface PicturesProps {
  readonly played: Played;
  readonly comparison: Comparison | undefined;
  readonly shown: PlayScene;
  readonly moves: Moves;
  readonly isLow: boolean;
  readonly wantsGraph: boolean;
  readonly rule: OpenRule;
  readonly replays: Replays;
  readonly onTake: (line: string) => void;
  /** The button that adds a run. */
  readonly children: ReactNode;
}

export function Pictures({
  played,
  comparison,
  shown,
  moves,
  isLow,
  wantsGraph,
  rule,
  replays,
  onTake,
  children,
}: PicturesProps) {
  const { experiment, play, wholePlay, other } = played;
  const { scene, leadScene, run } = shown;
  const { followed } = scene;
  const isNarrow = useIsNarrow();
  const dag = useRunGraph(experiment, run);
  const step = play.steps.length;
  const coming = wholePlay.steps[step] ?? { line: play.nextLine ?? other?.play.nextLine ?? '' };
  const controlsOf = (result: PlayResult): Controls => ({
    experiment,
    play: result,
    next: choiceOfStep(result, coming),
    hasDigits: result === play,
    onTake,
  });
  const drawn = useGraphOfRun(dag, scene);
  // Two levels show the rule of the chosen one.
  if (comparison === undefined || other === undefined || rule.isOpen) {
    const { timeline, head } = shown.ruledScene ?? leadScene ?? scene;
    const lead = leadScene?.timeline === scene.timeline ? leadScene.head : undefined;
    return (
      <LabPicture
        controls={controlsOf(play)}
        followed={followed}
        head={rule.isOpen ? head : leadScene?.head}
        form={isLow && !isNarrow ? 'strips' : 'wide'}
        isSmall={isNarrow}
        graph={
          drawn.nodes.length > 1 ? (
            <NodesAtStep
              key={run}
              dag={drawn}
              lead={lead}
              scene={scene}
              moves={moves}
              isRuleOpen={rule.isOpen}
              onSession={rule.openAt}
            />
          ) : undefined
        }
        wantsGraph={wantsGraph}
        session={
          rule.isOpen && (
            <SessionAtStep
              {...{ timeline, head, followed }}
              edge={rule.edge}
              onFollow={moves.follow}
            />
          )
        }
        renderRule={
          rule.isOpen
            ? (caches) => (
                <RuleAtStep
                  {...{ timeline, head, caches }}
                  onGo={moves.select}
                  onClose={rule.toggle}
                />
              )
            : undefined
        }
      >
        {children}
      </LabPicture>
    );
  }
  const both = [other.level, experiment.level] as const;
  const contents = paneContents(comparison, step, followed);
  const isDifferent = comparison.differences.some((difference) => difference.step === step);
  const pictures = mapBoth<Pick<Played, 'play'>, ReactNode>([other, played], (side, at) => {
    const { messages, carriedBytes } = side.play.costs;
    const actor = actingRun(side.play);
    const result = sideResult(experiment, side.play, (at === 0 ? played : other).play);
    const replay = replays[both[at]];
    const status = side.play.isOver && replay?.ok ? replay.value.verdict.status : undefined;
    const tone = status === 'broken' ? 'bad' : status === 'holds' ? 'good' : undefined;
    return (
      <LabPicture
        key={at}
        controls={controlsOf(side.play)}
        followed={followed}
        head={
          actor === undefined
            ? undefined
            : leadOfLastStep(side.play, timelineOfRun(side.play, actor), followed)
        }
        form="compact"
        isSmall
        label={`At ${levelWords(both[at])}`}
        heading={
          <>
            <SideLevel both={both} side={at} />
            {result !== undefined && (
              <Ending tone={tone}>
                {tone && <OutcomeMark tone={tone} />} {result}
              </Ending>
            )}
            <small className={styles['costs']}>
              {countText(messages, 'message')} · {bytesText(carriedBytes)} of metadata
            </small>
            <div className={styles['why']}>
              {isDifferent && <Ending>{contents[at].figure}</Ending>}
              {isDifferent && <p>{contents[at].sentence}</p>}
            </div>
          </>
        }
      />
    );
  });
  return <TwoLevels both={both} isNarrow={isNarrow} pictures={pictures} />;
}
