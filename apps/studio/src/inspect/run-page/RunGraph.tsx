/**
 * The graph that a run ran, with each node's outcome and time. The failed or else the slowest node stands
 * out.
 */
import type { NodeRun } from '@stormglass/contract';
import { type DagNode, isErrorEdge } from '@stormglass/core';
import { useMemo } from 'react';
import { useRun } from '../../base/backend/run-store.ts';
import {
  clearSelection,
  selectNode,
  useSelectedNode,
} from '../../base/document/selection-store.ts';
import { DagGraph } from '../../base/dag-picture/DagGraph.tsx';
import { slowestOf } from '../../base/dag-picture/slowest.ts';
import type { ShownDag } from '../../base/dag-picture/use-drawing.ts';
import { carriedText } from '../../base/run/marks/carried-versions.ts';
import { ownOrEarlier } from '../../base/run/marks/committed-nodes.ts';
import { boxesOf } from '../../base/blocks/drawn-names.ts';
import { hasOnlyFailedItems } from '../../base/run/marks/block-result.ts';
import { NodeRunBody } from '../../base/run/marks/NodeRunBody.tsx';
import { shapeOf } from '../../base/run/marks/refusal.ts';
import { RunOverlays } from '../../base/run/marks/RunOverlays.tsx';
import { StateMark } from '../../base/run/marks/StateMark.tsx';
import { useEarlierOfShown } from '../../base/run/marks/use-shown-node.ts';
import { takesEdge } from '../../base/text/flow-texts.ts';
import { durationText } from '../../base/text/format-amount.ts';
import { callWord } from '../../base/text/status-words.ts';
import type { RunTime } from './time/run-time.ts';
import { isInvokedCard, runOfCard } from '../../base/document/invoked-calls.ts';

const TONES: Partial<Record<NodeRun['status'], 'bad' | 'on' | 'off'>> = {
  failed: 'bad',
  running: 'on',
  skipped: 'off',
};

interface RunGraphProps {
  readonly dag: ShownDag;
  /** Gives a node the time of all its tries, and a wait its length. */
  readonly time: RunTime | undefined;
}

export function RunGraph({ dag, time }: RunGraphProps) {
  const times = new Map(time?.rows.map(({ id, durationUs }) => [id, durationUs]));
  const own = useRun((run) => run.nodes);
  const waitsAt = useRun(({ summary }) => summary?.waitsAt);
  const earlier = useEarlierOfShown();
  const selected = useSelectedNode();
  const outgoing = useMemo(() => Map.groupBy(dag.edges, ({ from }) => from), [dag]);
  const boxes = useMemo(() => boxesOf(dag), [dag]);
  const runOf = (id: string) => ownOrEarlier(runOfCard(own, id), earlier.get(id));
  const timeOf = (id: string) => times.get(id) ?? runOf(id)?.durationUs;
  // A person's thinking is no latency.
  const workUsOf = ({ id, wait }: DagNode) => (wait === undefined ? timeOf(id) : undefined);
  const slowest = slowestOf(dag.nodes, workUsOf);
  const failed = dag.nodes.find(({ id }) => runOf(id)?.status === 'failed');
  return (
    <>
      <DagGraph
        dag={dag}
        label="Canvas"
        rowsHeight={56}
        calls={own}
        hasWholeSentences
        focus={failed?.id ?? waitsAt?.[0] ?? slowest?.id}
        selected={selected}
        onPress={(id) => selectNode(id)}
        onPressBeside={clearSelection}
        nodeLook={(node, { width }) => {
          const [run, edges = []] = [runOf(node.id), outgoing.get(node.id)];
          const isWaiting = waitsAt?.includes(node.id) === true;
          const durationUs = timeOf(node.id);
          const tone = isWaiting ? 'warn' : run && TONES[run.status];
          return {
            testId: `node-${node.id}`,
            time: durationUs !== undefined && durationText(durationUs),
            tone: tone ?? (node === slowest ? 'warn' : undefined),
            badge: node === slowest && <span data-part="slowest">slowest</span>,
            mark: run && (
              <span
                role="img"
                aria-label={callWord(run)}
                data-testid={`node-${node.id}-status`}
                data-status={isWaiting ? 'suspended' : run.status}
                style={{ display: 'flex' }}
              >
                {run.status === 'skipped' ? (
                  'skipped'
                ) : (
                  <StateMark
                    status={
                      isWaiting
                        ? 'suspended'
                        : hasOnlyFailedItems(run)
                          ? 'failed'
                          : shapeOf(node, edges, run)
                    }
                    size={12}
                  />
                )}
              </span>
            ),
            rows: (
              <NodeRunBody
                node={node}
                edges={edges}
                box={boxes.find((box) => box.node.id === node.id)}
                ranEdges={dag.edges}
                isSink={edges.every(isErrorEdge)}
                width={width}
                print={13}
              />
            ),
          };
        }}
        wireLook={({ from, to }, index) => {
          if (isInvokedCard(to)) return {};
          const trigger = runOf(from)?.triggers.find((candidate) => candidate.to === to);
          const isTaken = trigger !== undefined && takesEdge(trigger, index);
          return {
            isUntaken: own.size > 0 && !isTaken,
            title: isTaken ? carriedText(trigger) : undefined,
          };
        }}
      />
      <RunOverlays />
    </>
  );
}
