/** The two forms of Step: one run with its DAG beside its code, and two runs side by side. */
import { type FunctionDetail, isScan, type Moment, type NodeRun } from '@stormglass/contract';
import { topNodeOf } from '@stormglass/core';
import { X } from 'lucide-react';
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import { listedRunAddress } from '../../base/address/addresses.ts';
import { FoldedRun } from '../../base/step-picture/CodePane.tsx';
import { AnnotationTag, RunBadge } from '../../base/step-picture/Tags.tsx';
import { Tracks } from '../../base/step-picture/Tracks.tsx';
import { sentenceText } from '../../base/text/event-sentence.ts';
import { runLabelOf } from '../../base/text/run-label.ts';
import { IconButton } from '../../base/ui/Button.tsx';
import { useDrawnText } from '../../base/blocks/drawn-names.ts';
import type { Branches } from './branches.ts';
import { type CallView, callViewOf, nodeAt } from './code/call-view.ts';
import { CallPane } from './code/CallPane.tsx';
import { operationText } from './code/operations.ts';
import { Outline } from './code/Outline.tsx';
import type { Moves } from './moves.ts';
import { NodesAtStep, useGraphOfRun } from './NodesAtStep.tsx';
import { isConflict, markOf, type Scene } from './scene.ts';
import { stepSentence } from './step-sentence.ts';
import { badgeOf, type Side, type Stop, stopText, timeOf } from './two-runs.ts';
import type { Graph, SteppedRun } from './use-stepped-run.ts';
import { isBlockCall } from './code/block-lines.tsx';
import { crosses, targetOf, type Trigger, triggersIn } from './session/session-at.ts';
import styles from './Step.module.css';

const RunLetter = ({ side }: { readonly side: Side }) => (
  <RunBadge index={badgeOf(side).index} name={side.name} />
);

function functionOf({ nodes, functions }: Graph, call: CallView) {
  const name = nodes.find(({ id }) => id === call.node)?.function ?? call.function;
  return functions.find((fn) => fn.name === name);
}

const versionText = (ran: FunctionDetail | undefined): string | undefined =>
  ran && `${ran.name} ${ran.version === 0 ? 'draft' : `v${ran.version}`}`;

const whereText = ({ worker }: CallView): string => (worker === undefined ? '' : `on ${worker}`);

interface OneRunProps {
  readonly graph: Graph;
  readonly scene: Scene;
  readonly moves: Moves;
  readonly onSession: (trigger: Trigger) => void;
}

export function PanesOfOne(
  props: OneRunProps & {
    readonly hasCode: boolean;
    readonly earlier: ReadonlyMap<string, NodeRun>;
    /** The session's card, while the rule is open. */
    readonly session: ReactNode;
  },
) {
  const { graph, scene, moves, hasCode, earlier, session, onSession } = props;
  const isRuleOpen = Boolean(session);
  const { timeline, head } = scene;
  const node = hasCode ? nodeAt(timeline, head) : undefined;
  const isPast = ({ step }: Moment) => step <= head.step;
  const call = node && callViewOf(timeline, node, isPast, head);
  const ran = call ? functionOf(graph, call) : undefined;
  const drawn = useGraphOfRun(graph, scene);
  const nodes = (drawn.nodes.length > 1 || !call) && (
    <NodesAtStep dag={drawn} {...{ scene, moves, earlier, isRuleOpen, onSession }} />
  );
  return (
    <>
      {isRuleOpen ? (
        <div className={styles['withSession']}>
          {nodes}
          {session}
        </div>
      ) : (
        nodes
      )}
      {call && (
        <CallPane
          anchor="current"
          call={call}
          ran={ran}
          head={head}
          isCurrent
          blocks={{ name: graph.name, program: graph, timeline, isPast, detail: whereText(call) }}
          detail={`${versionText(ran) ?? ''} ${whereText(call)}`.trim()}
        />
      )}
    </>
  );
}

/** The calls and commits of the followed key have words, and the other steps are dots. */
export function TracksOfOne(props: OneRunProps & { readonly branches: Branches }) {
  const { graph, scene, moves, branches } = props;
  const { timeline, head, followed } = scene;
  const drawn = useDrawnText();
  const crossingAt = (index: number) =>
    triggersIn(timeline.steps[index]).find((trigger) => crosses(timeline, trigger));
  const stopAt = (index: number) => {
    const crossing = crossingAt(index);
    const moment = index === head.step ? head : moves.leadAt(index);
    const { record, isOwn, key } = moment;
    const node = isOwn && 'node' in record ? topNodeOf(record.node ?? '') : '';
    const isCommit = record.kind === 'storage.merged';
    const isRefusal = record.kind === 'commit.refused';
    const isBad = isConflict(timeline, moment);
    const words = isCommit ? 'commits' : isRefusal ? 'is refused' : operationText(moment);
    const isNamed =
      isOwn &&
      (key === followed || isBad || isRefusal || isScan(record) || record.kind === 'cache.refused');
    return {
      track: branches.trackOf.get(node) ?? 0,
      text: isNamed ? words : undefined,
      title: drawn(sentenceText(stepSentence(timeline, moment, followed, graph.edges))),
      mark: markOnTrack(moment),
      tone: isBad ? ('bad' as const) : undefined,
      sessionTo: crossing && targetOf(timeline, crossing),
    };
  };
  return (
    <Tracks
      tracks={branches.names.map((name) => ({
        label: (
          <span className="ellipsis" title={drawn(name)}>
            {drawn(name)}
          </span>
        ),
      }))}
      count={timeline.steps.length}
      stopsAt={(index) => [stopAt(index)]}
      current={head.step}
      onSelect={(index, isShifted) => moves.select(moves.leadAt(index), isShifted)}
      onSession={(index) => {
        const crossing = crossingAt(index);
        if (crossing !== undefined) props.onSession(crossing);
      }}
    />
  );
}

export function markOnTrack(moment: Moment) {
  const { kind } = moment.record;
  if (kind === 'storage.merged') return 'write';
  return kind === 'cache.write' ? 'uncommitted' : markOf(moment);
}

interface PaneOfSideProps {
  readonly side: Side;
  readonly run: SteppedRun;
  readonly stops: readonly Stop[];
  readonly now: Stop;
  readonly onClose: () => void;
}

export function PaneOfSide({ side, run: { graph, status }, stops, now, onClose }: PaneOfSideProps) {
  const nowUs = timeOf(now.side, now.moment);
  const isPast = (moment: Moment) =>
    side === now.side ? moment.step <= now.moment.step : timeOf(side, moment) <= nowUs;
  const own = stops.flatMap(({ moment, ...stop }) =>
    stop.side === side && 'node' in moment.record ? moment : [],
  );
  const at = own.findLast(isPast) ?? own[0] ?? side.timeline.moments.at(-1) ?? now.moment;
  const call = callViewOf(side.timeline, nodeAt(side.timeline, at) ?? '', isPast, now.moment);
  const name = runLabelOf(status ?? side.trace).text;
  const link: ReactNode = status ? <Link href={listedRunAddress(status)}>{name}</Link> : name;
  const detail = (
    <>
      {whereText(call)} · {link}
    </>
  );
  return (
    <CallPane
      anchor={side === now.side ? 'current' : undefined}
      call={call}
      ran={functionOf(graph, call)}
      head={now.moment}
      isCurrent={side === now.side}
      badge={<RunLetter side={side} />}
      detail={detail}
      blocks={{ name: graph.name, program: graph, timeline: side.timeline, isPast, detail }}
      detailTitle={`${versionText(functionOf(graph, call)) ?? ''} ${whereText(call)}`}
    >
      {!isBlockCall(graph, call.node) && <Outline dag={graph} node={call.node} />}
      {side.letter === 'A' && (
        <IconButton label="Close this run" onPress={onClose}>
          <X size={15} aria-hidden />
        </IconButton>
      )}
    </CallPane>
  );
}

/** A and B as one line each, while C has the room for its code. */
export function FoldedPair({
  sides,
  past,
}: {
  readonly sides: readonly Side[];
  readonly past: readonly Stop[];
}) {
  return (
    <div className={styles['foldedPair']}>
      {sides.slice(0, 2).map((side) => {
        const own = past.filter((stop) => stop.side === side);
        const [call] = own.flatMap(({ moment: { record } }) =>
          record.kind === 'cache.write' ? record : [],
        );
        return (
          <FoldedRun
            key={side.letter}
            badge={<RunLetter side={side} />}
            name={call?.node}
            detail={call && `on ${call.worker}`}
          >
            {own.slice(-3).map((stop, at) => (
              <AnnotationTag
                key={at}
                text={stopText(stop, false)}
                mark={markOnTrack(stop.moment)}
              />
            ))}
          </FoldedRun>
        );
      })}
    </div>
  );
}

interface TracksOfTwoProps {
  readonly sides: readonly Side[];
  readonly stops: readonly Stop[];
  readonly current: number;
  /** The commit that loses an update. */
  readonly lost: Stop | undefined;
  readonly onSelect: (index: number) => void;
}

export function TracksOfTwo({ sides, stops, current, lost, onSelect }: TracksOfTwoProps) {
  const drawn = stops.map((stop) => {
    const text = stopText(stop, stop === lost);
    return {
      track: badgeOf(stop.side).index,
      text,
      title: `${stop.side.name} ${text} ${stop.moment.key ?? ''}`,
      mark: stop === lost ? ('lost' as const) : markOnTrack(stop.moment),
      tone: stop === lost ? ('bad' as const) : undefined,
    };
  });
  return (
    <Tracks
      tracks={sides.map((side) => ({ label: <RunLetter side={side} /> }))}
      count={stops.length}
      stopsAt={(index) => drawn.slice(index, index + 1)}
      current={current}
      onSelect={onSelect}
    />
  );
}
