/** The run's graph at the current step. A click on a node jumps to its call. */
import { type Moment, type NodeRun, RunCursor } from '@stormglass/contract';
import {
  calleeOf,
  type DagEdge,
  type DagNode,
  isErrorEdge,
  isFlow,
  topNodeOf,
} from '@stormglass/core';
import { useCallback, useMemo, useState } from 'react';
import { isWithPresenter, useClass } from '../../../base/class/class-store.ts';
import { withDetours } from '../../../base/graph/detours.ts';
import { fitEnlarged, fitGraph, type NodeSize } from '../../../base/graph/fit-graph.ts';
import type { GraphNode } from '../../../base/graph/graph-model.ts';
import { GraphPicture, type NodeLook } from '../../../base/graph/GraphPicture.tsx';
import type { WireLook } from '../../../base/graph/WireLine.tsx';
import { versionTextInRun } from '../../../base/run/marks/access-versions.ts';
import { ownOrEarlier } from '../../../base/run/marks/committed-nodes.ts';
import { Mark } from '../../../base/run/marks/Mark.tsx';
import { NodeRunRows, NodeTag, roomIn } from '../../../base/run/marks/NodeParts.tsx';
import { oneValueOf } from '../../../base/run/marks/one-value.ts';
import { takesEdge } from '../../../base/text/flow-texts.ts';
import type { Box } from '../../../base/ui/use-box.ts';
import type { Moves } from '../moves.ts';
import { lettersOf, markOf, type Scene } from '../scene.ts';
import { Conditions } from './Conditions.tsx';
import { type Graph, modelOf } from './load-graph.ts';
import { NODE_SIZES, ROOM_SIZES } from './node-sizes.ts';
import { lastAccessesOf, nodeStateOf, versionSentBy } from './node-states.ts';
import { AccessRow, Letters, StateRow } from './StepNode.tsx';
import styles from './StepGraph.module.css';

interface StepGraphProps {
  readonly graph: Graph;
  readonly scene: Scene;
  /** The event whose node is highlighted; by default the one at the line. */
  readonly lead?: Moment | undefined;
  readonly moves: Moves;
  readonly isPresenting?: boolean;
  /** The nodes that the runs before a retry have committed. */
  readonly earlier?: ReadonlyMap<string, NodeRun>;
}

const nodeOf = ({ isOwn, record }: Moment) =>
  isOwn && 'node' in record ? topNodeOf(record.node ?? '') : undefined;

export function StepGraph(props: StepGraphProps) {
  const { graph, scene, lead, moves, isPresenting = false, earlier } = props;
  const { timeline, head, followed } = scene;
  const isLed = useClass(isWithPresenter);
  const fit = useCallback(
    (room: Box) => {
      const fitted = isPresenting
        ? fitEnlarged(modelOf(graph), room, ROOM_SIZES)
        : fitGraph(modelOf(graph), room, isLed ? ROOM_SIZES : NODE_SIZES);
      // The branches of a flow often lead past other nodes.
      return isFlow(graph) ? withDetours(fitted) : fitted;
    },
    [graph, isPresenting, isLed],
  );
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
  const { calls, triggers } = useMemo(
    () => ({
      calls: new Map(
        // A list has calls on further workers, which begin after the node's own.
        timeline.calls
          .filter((call) => call.attempt === attempt)
          .toReversed()
          .map((call) => [call.node, call]),
      ),
      triggers: new Map(
        timeline.moments.flatMap((moment) => {
          const { record } = moment;
          if (record.kind !== 'function.triggered') return [];
          const behind = segment - (record.segment ?? 1);
          return behind > 0 || (behind === 0 && record.attempt === attempt)
            ? [[`${record.from} ${record.to}`, moment]]
            : [];
        }),
      ),
    }),
    [timeline, attempt, segment],
  );
  const accesses = lastAccessesOf(scene, view);
  const letters = lettersOf(scene);
  const goToNode = (id: string, isShifted: boolean) => {
    const moments = calls.get(id)?.moments;
    if (moments !== undefined)
      moves.select(moments.findLast(({ key }) => key === followed) ?? moments[0], isShifted);
  };
  const nodeLook = (placed: GraphNode<DagNode>, { form, width }: NodeSize): NodeLook => {
    const { id } = placed.node;
    const run = ownOrEarlier(view.nodes.get(id), earlier?.get(id));
    const isEarlier = run !== view.nodes.get(id);
    const access = accesses.get(id);
    const own = nodeStateOf(run, calls.get(id), placed.inputs, head, view.summary?.waitsAt);
    const isCommitted = isEarlier && own.status === 'succeeded';
    const state = isCommitted ? { ...own, word: 'committed', detail: 'earlier' } : own;
    // While a key is followed, a node shows its access to that key in place of its value and marks.
    const hasParts =
      form === 'full' && !isPresenting && !isLed && (followed === undefined || isEarlier);
    const parts = hasParts && run && (
      <NodeRunRows
        node={placed.node}
        edges={graph.edges}
        run={run}
        room={roomIn(width)}
        status={state.status}
        word={state.status === 'running' ? state.word : `${state.word} ${state.detail}`.trim()}
      />
    );
    const stateRow = <StateRow {...state} worker={run?.worker} attempt={attempt} />;
    const accessMark = access && <Mark kind={markOf(access) ?? 'hit'} size={14} isSpoken />;
    return {
      note: calleeOf(placed.node),
      status: state.status,
      isCurrent: nodeOf(lead ?? head) === id,
      testId: `step-node-${id}`,
      mark: parts ? (
        <NodeTag node={placed.node} run={run} isCommitted={isCommitted} />
      ) : (
        form !== 'full' && ((form === 'line' && accessMark) || stateRow)
      ),
      rows: (
        <>
          {parts || (form === 'full' && stateRow)}
          {!parts && form !== 'line' && (
            <AccessRow
              status={state.status}
              followed={isEarlier ? undefined : followed}
              result={run?.result && oneValueOf(run.result, { room: roomIn(width, 11) }).text}
              access={access}
              timeline={timeline}
            />
          )}
          <Conditions inputs={placed.inputs} />
          <Letters
            letters={letters.flatMap(([letter, moment]) => (nodeOf(moment) === id ? letter : []))}
          />
        </>
      ),
    };
  };
  const wireLook = (edge: DagEdge): WireLook => {
    const { from, to } = edge;
    const isError = isErrorEdge(edge);
    const trigger = triggers.get(`${from} ${to}`);
    const isSent = trigger !== undefined && trigger.step <= head.step;
    if (
      isSent &&
      trigger.record.kind === 'function.triggered' &&
      !takesEdge(trigger.record, graph.edges.indexOf(edge))
    )
      return { isError, isPassedOver: true };
    return {
      isError,
      isSent,
      isCurrent: trigger?.step === head.step,
      version: isSent
        ? versionTextInRun(timeline, followed ?? '', versionSentBy(trigger, scene))
        : undefined,
    };
  };
  return (
    <GraphPicture
      fit={fit}
      label="The nodes at this step"
      className={styles['graph']}
      nodeLook={nodeLook}
      wireLook={wireLook}
      onPress={goToNode}
    />
  );
}
