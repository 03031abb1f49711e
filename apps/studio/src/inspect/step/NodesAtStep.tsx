/** The run's DAG at the current step, in Step and in the Lab. A click on a node jumps to its call. */
import { type Moment, type NodeRun, RunCursor } from '@stormglass/contract';
import { type DagEdge, type DagNode } from '@stormglass/core';
import { useMemo, useState } from 'react';
import { DagGraph } from '../../base/dag-picture/DagGraph.tsx';
import type { NodeLook } from '../../base/dag-picture/NodeCard.tsx';
import type { ShownDag } from '../../base/dag-picture/use-drawing.ts';
import { AccessVersions } from '../../base/run/marks/AccessVersions.tsx';
import { ownOrEarlier } from '../../base/run/marks/committed-nodes.ts';
import { Mark } from '../../base/ui/Mark.tsx';
import { oneValueOf } from '../../base/run/marks/one-value.ts';
import { StateMark } from '../../base/run/marks/StateMark.tsx';
import { takesEdge } from '../../base/text/flow-texts.ts';
import { operationText } from './code/operations.ts';
import type { Moves } from './moves.ts';
import { lastAccessesOf, nodeStateOf, remarkOn } from './node-states.ts';
import { lettersOf, markOf, type Scene } from './scene.ts';
import { entriesCarried } from '../../base/step-picture/session-entries.ts';
import { SessionMark } from '../../base/step-picture/SessionMark.tsx';
import { countText } from '../../base/text/format-amount.ts';
import { useDrawnText } from '../../base/blocks/drawn-names.ts';
import { crosses, type Trigger } from './session/session-at.ts';
import styles from './Step.module.css';
import {
  cardOfPath,
  isInvokedCard,
  runOfCard,
  withInvokedCalls,
} from '../../base/document/invoked-calls.ts';

interface NodesAtStepProps {
  readonly dag: ShownDag;
  readonly scene: Scene;
  /** The event whose node is ringed; by default the one at the line. */
  readonly lead?: Moment | undefined;
  readonly moves: Moves;
  /** The nodes that the runs before a retry have committed. */
  readonly earlier?: ReadonlyMap<string, NodeRun>;
  /** While the rule is open, every session has its mark, and else only those that change the worker. */
  readonly isRuleOpen: boolean;
  readonly onSession: (trigger: Trigger) => void;
}

const ROWS_HEIGHT = 44;
const RESULT_ROOM = 18;

function Access({ access }: { readonly access: Moment }) {
  const { record } = access;
  if (record.kind !== 'cache.read' && record.kind !== 'cache.write') return null;
  const text = `${operationText(access, true)} ${remarkOn(access)}`.trim();
  return (
    <>
      <Mark kind={markOf(access) ?? 'hit'} size={12} />
      <span title={text}>{text}</span>
      <b>
        <AccessVersions access={record} />
      </b>
    </>
  );
}

/** The graph with the calls that the run has made through `cloud.invoke`. */
export const useGraphOfRun = <Dag extends ShownDag>(dag: Dag, { timeline }: Scene): Dag =>
  useMemo(
    () =>
      withInvokedCalls(
        dag,
        timeline.moments.flatMap(({ isOwn, record }) => (isOwn ? record : [])),
      ),
    [dag, timeline],
  );

export function NodesAtStep(props: NodesAtStepProps) {
  const { dag, scene, lead, moves, earlier, isRuleOpen, onSession } = props;
  const { timeline, head, followed } = scene;
  const nodeOf = ({ isOwn, record }: Moment) =>
    isOwn && 'node' in record ? cardOfPath(dag, record.node ?? '') : undefined;
  const [cursor] = useState(() => new RunCursor());
  // Stepping back refolds from the start, so leave out key events, which do not affect a node's status.
  const progress = useMemo(
    () => timeline.moments.filter(({ isOwn, record }) => isOwn && !('key' in record)),
    [timeline],
  );
  const view = useMemo(
    () => cursor.seek(progress.filter(({ step }) => step <= head.step).map(({ record }) => record)),
    [cursor, progress, head.step],
  );
  const { attempt = 1, segment = 1 } = view.summary ?? {};
  // A list has calls on further workers, which begin after the node's own.
  const callOf = (id: string) =>
    timeline.calls.find((call) => call.attempt === attempt && call.node === id);
  const triggers = new Map(
    progress.flatMap(({ record, step }) => {
      if (record.kind !== 'function.triggered' || step > head.step) return [];
      const behind = segment - (record.segment ?? 1);
      const isKept = behind > 0 || (behind === 0 && record.attempt === attempt);
      return isKept ? [[`${record.from} ${record.to}`, record]] : [];
    }),
  );
  const drawn = useDrawnText();
  const accesses = lastAccessesOf(scene, view, (path) => cardOfPath(dag, path));
  const current = nodeOf(lead ?? head);
  const nodeLook = ({ id }: DagNode): NodeLook => {
    const run = ownOrEarlier(runOfCard(view.nodes, id), earlier?.get(id));
    const inputs = isInvokedCard(id) ? [] : dag.edges.filter(({ to }) => to === id);
    const { status, word, detail } = nodeStateOf(
      run,
      callOf(id),
      inputs,
      head,
      view.summary?.waitsAt,
    );
    const isCommitted = run !== runOfCard(view.nodes, id) && status === 'succeeded';
    const state = isCommitted ? 'committed earlier' : drawn(`${word} ${detail}`.trim());
    const access = accesses.get(id);
    const isIdle = status === 'waiting' || status === 'skipped';
    const result = run?.result && `→ ${oneValueOf(run.result, { room: RESULT_ROOM }).text}`;
    const letters = lettersOf(scene).filter(([, moment]) => nodeOf(moment) === id);
    return {
      testId: `step-node-${id}`,
      tone: status === 'failed' ? 'bad' : isIdle ? 'off' : undefined,
      time: !isIdle && run?.worker,
      badge: letters.length > 0 && <b>{letters.map(([letter]) => letter).join(' ')}</b>,
      mark: (
        <>
          {access ? (
            <Mark kind={markOf(access) ?? 'hit'} isSpoken />
          ) : (
            <StateMark status={status} />
          )}
          <span className="visually-hidden">{state}</span>
        </>
      ),
      rows: (
        <div className={styles['nodeRows']}>
          <p>
            <StateMark status={status} />
            <span title={state}>
              {state}
              {attempt > 1 && `, attempt ${attempt}`}
            </span>
          </p>
          <p>{access ? <Access access={access} /> : <span title={run?.result}>{result}</span>}</p>
        </div>
      ),
    };
  };
  const wireLook = ({ from, to }: DagEdge, index: number) => {
    if (isInvokedCard(to)) return { isUntaken: runOfCard(view.nodes, to) === undefined };
    const trigger = triggers.get(`${from} ${to}`);
    if (trigger === undefined || !takesEdge(trigger, index)) return { isUntaken: true };
    const isCrossing = crosses(timeline, trigger);
    if (!isCrossing && !isRuleOpen) return {};
    const { length } = entriesCarried(trigger);
    const words = `The session from ${drawn(from)} to ${drawn(to)}: ${countText(length, 'entry', 'entries')}`;
    return {
      mark: (
        <button
          type="button"
          className={`${styles['case']} nopan`}
          aria-label={words}
          title={words}
          data-crosses={isCrossing || undefined}
          onMouseDown={(event) => event.preventDefault()}
          onClick={() => onSession(trigger)}
        >
          <SessionMark /> {isRuleOpen && length}
        </button>
      ),
    };
  };
  const goToNode = (id: string, isShifted: boolean) => {
    const moments = isInvokedCard(id)
      ? timeline.moments.filter((one) => nodeOf(one) === id)
      : callOf(id)?.moments;
    if (moments !== undefined)
      moves.select(moments.findLast(({ key }) => key === followed) ?? moments[0], isShifted);
  };
  return (
    <div className={styles['nodes']}>
      <DagGraph
        hasWholeSentences
        dag={dag}
        label="The nodes at this step"
        rowsHeight={ROWS_HEIGHT}
        nodeLook={nodeLook}
        wireLook={wireLook}
        selected={current}
        onPress={goToNode}
      />
    </div>
  );
}
