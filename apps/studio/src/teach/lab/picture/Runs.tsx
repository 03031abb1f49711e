/** The Lab's top floor: the calls that show their code, and a card for each run with its other calls. */
import { isKeptAttempt, type PlayResult } from '@stormglass/contract/lab';
import type { Moment } from '@stormglass/contract';
import { valueText } from '@stormglass/contract/text/short-value';
import { Lock, RotateCcw } from 'lucide-react';
import { FoldedRun } from '../../../base/step-picture/CodePane.tsx';
import { AnnotationTag, RunBadge, type State, StateTag } from '../../../base/step-picture/Tags.tsx';
import { type CallView, callViewOf } from '../../../inspect/step/code/call-view.ts';
import { CallPane, tagOf } from '../../../inspect/step/code/CallPane.tsx';
import { Outline } from '../../../inspect/step/code/Outline.tsx';
import { isRead } from '../play/cells.ts';
import { timelineOfRun } from '../play/play-timeline.ts';
import { type Actor, indexOfRun, isAsked, isWaiting, letterOf } from '../play/actors.ts';
import { ActorButton, type Controls } from './Go.tsx';
import { isBlockCall } from '../../../inspect/step/code/block-lines.tsx';
import styles from './Picture.module.css';

const ANNOTATIONS_MAX = 3;

export const Letter = ({
  play,
  run,
}: {
  readonly play: Pick<PlayResult, 'runs'>;
  readonly run: string;
}) => <RunBadge index={indexOfRun(play, run)} name={letterOf(play, run)} />;

function callOf(play: PlayResult, { run, node }: Actor): CallView {
  const idle = {
    node,
    function: undefined,
    worker: undefined,
    byLine: new Map(),
    last: undefined,
    line: undefined,
    firstLine: undefined,
    hasLines: true,
  };
  return run.status === 'planned'
    ? { ...idle, status: 'waiting' }
    : callViewOf(timelineOfRun(play, run.name), node, () => true);
}

function stateOf(actor: Actor, isCurrent: boolean): State | undefined {
  const { run } = actor;
  if (run.status === 'failed') return { text: 'failed', tone: 'bad' };
  if (run.attempts > 1)
    return {
      text: (
        <>
          <RotateCcw aria-hidden />
          attempt {run.attempts}
        </>
      ),
      tone: 'warn',
    };
  if (actor.wait !== undefined) return { text: 'suspended', tone: 'warn' };
  return run.status === 'running' && isWaiting(actor) && !isCurrent
    ? { text: 'waits for you' }
    : undefined;
}

interface ActorPaneProps {
  readonly controls: Controls;
  readonly actor: Actor;
  /** The event of the last step. */
  readonly head: Moment | undefined;
}

export function ActorPane({ controls, actor, head }: ActorPaneProps) {
  const { experiment, play } = controls;
  const { run, dag, node, worker, inputs, wait, choice } = actor;
  const isCurrent = actor.lastStep > 0 && actor.lastStep === play.steps.length;
  const question = wait?.question === undefined ? '' : `Its question: ${valueText(wait.question)}`;
  const where = worker !== undefined && !wait && `on ${worker}`;
  const detail = [inputs, where].filter(Boolean).join(' · ');
  const program = { ...dag, functions: experiment.functions };
  const timeline = run.status === 'planned' ? undefined : timelineOfRun(play, run.name);
  return (
    <CallPane
      anchor={`call-${actor.id}`}
      call={callOf(play, actor)}
      ran={experiment.functions.find(({ name }) => name === actor.function)}
      head={isCurrent ? head : undefined}
      isCurrent={isCurrent}
      badge={<Letter play={play} run={run.name} />}
      detail={detail}
      blocks={{ name: dag.name, program, timeline, isPast: () => true, detail: where }}
      state={stateOf(actor, isCurrent)}
      nextLine={choice?.sourceLine}
      noCode={
        wait &&
        `${isAsked(actor) ? (wait.prompt ?? 'The run waits for an answer.') : 'The run pauses.'} ${question}`
      }
      action={isWaiting(actor) && <ActorButton controls={controls} actor={actor} />}
    >
      {!isBlockCall(program, node) && <Outline dag={dag} node={node} />}
    </CallPane>
  );
}

function Annotations({
  play,
  actor: { run, node },
  count,
}: {
  readonly play: PlayResult;
  readonly actor: Actor;
  readonly count: number;
}) {
  return play.accesses
    .filter(
      (access) => access.run === run.name && access.node === node && isKeptAttempt(run, access),
    )
    .slice(-count)
    .map(({ seq = 0 }) => {
      const moment = timelineOfRun(play, run.name).bySeq.get(seq);
      return (
        moment && <AnnotationTag key={seq} {...tagOf(moment, false, run.status === 'succeeded')} />
      );
    });
}

interface FoldedRunsProps {
  readonly controls: Controls;
  readonly actors: readonly Actor[];
  readonly onUnfold: (id: string) => void;
}

/** Finished runs come first. Within a run, the calls that wait for the user do. */
export function FoldedRuns({ controls, actors, onUnfold }: FoldedRunsProps) {
  const { play } = controls;
  const hasEnded = ({ run: { status } }: Actor) =>
    Number(status === 'succeeded' || status === 'failed');
  const sorted = actors.toSorted((a, b) => hasEnded(b) - hasEnded(a));
  return [...Map.groupBy(sorted, ({ run }) => run)].map(([run, all]) => {
    const own = all.toSorted((a, b) => Number(isWaiting(b)) - Number(isWaiting(a)));
    const [first] = own;
    if (first === undefined) return null;
    const isAlone = first.dag.nodes.length === 1 && own.length === 1;
    const hasWritten = play.accesses.some(
      (access) => access.run === run.name && !isRead(access) && isKeptAttempt(run, access),
    );
    return (
      <FoldedRun
        key={run.name}
        badge={<Letter play={play} run={run.name} />}
        name={isAlone ? first.node : first.dag.name}
        detail={isAlone ? first.worker : undefined}
        onUnfold={() => onUnfold(first.id)}
      >
        {own.map((actor) => (
          <div key={actor.id} className={styles['call']}>
            {!isAlone && !isWaiting(actor) && (
              <button
                type="button"
                className="ellipsis"
                title={`${actor.node}: show its code`}
                onClick={() => onUnfold(actor.id)}
              >
                {actor.node}
              </button>
            )}
            {(isAlone || !isWaiting(actor)) && (
              <Annotations play={play} actor={actor} count={isAlone ? ANNOTATIONS_MAX : 1} />
            )}
            <ActorButton controls={controls} actor={actor} />
          </div>
        ))}
        {run.status === 'failed' && <StateTag text="failed" tone="bad" />}
        {run.status === 'succeeded' && (
          <StateTag
            text={
              hasWritten ? (
                <>
                  <Lock aria-hidden />
                  committed
                </>
              ) : (
                'done'
              )
            }
          />
        )}
      </FoldedRun>
    );
  });
}
