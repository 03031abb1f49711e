/**
 * An edge of the DAG: solid if it brings a value, dashed if it says when. It fades unless the shown run has
 * taken it, and has a delete button while selected.
 */
import { isErrorEdge } from '@stormglass/core';
import { BaseEdge, EdgeLabelRenderer, type EdgeProps } from '@xyflow/react';
import { X } from 'lucide-react';
import { memo } from 'react';
import { useStore } from 'zustand';
import { performGesture } from '../../../base/document/document-store.ts';
import { selectionStore } from '../../../base/document/selection-store.ts';
import { runOfNode, useHasEdgesOfRun } from '../../../base/document/use-node-run.ts';
import { useEarlierOfShown } from '../../../base/run/marks/use-shown-node.ts';
import type { FlowEdge } from '../flow-model.ts';
import { useRun } from '../../../base/backend/run-store.ts';
import { useInteraction } from '../interaction-store.ts';
import { carriedText } from '../../../base/run/marks/carried-versions.ts';
import { takesEdge } from '../../../base/text/flow-texts.ts';
import { routeStore } from './route-store.ts';
import { arrowAt, lineOf } from './wires.ts';
import styles from './FunctionEdge.module.css';

const liesOn = (path: readonly string[], from: string, to: string): boolean => {
  const index = path.indexOf(from);
  return index !== -1 && path[index + 1] === to;
};

function FunctionEdgeView({
  id,
  source,
  target,
  sourceHandleId,
  sourceX,
  sourceY,
  targetX,
  targetY,
  selected = false,
  data,
}: EdgeProps<FlowEdge>) {
  const closesLoop = useInteraction(
    ({ refusal }) => refusal !== undefined && liesOn(refusal.path, source, target),
  );
  const isAlone = useStore(selectionStore, ({ nodes, edges }) => nodes.size + edges.size === 1);
  const earlier = useEarlierOfShown();
  const trigger =
    useRun((run) =>
      runOfNode(run, target)?.triggeredBy.find(({ from }) => from === runOfNode(run, source)?.node),
    ) ?? earlier.get(source)?.triggers.find(({ to }) => to === target);
  const isInRun = useRun((run) => runOfNode(run, target) !== undefined);
  const isOfSelectedOutput = useStore(
    selectionStore,
    ({ selectedNode, output }) => selectedNode === source && output === sourceHandleId,
  );
  const isOfSelectedNode = useStore(
    selectionStore,
    ({ selectedNode }) => selectedNode === source || selectedNode === target,
  );
  // A run names edges by their positions, which an edit shifts.
  const isTaken = useHasEdgesOfRun() ? trigger && takesEdge(trigger, data?.index ?? 0) : undefined;
  const isDashed = data?.edge.parameter === undefined;
  const route = useStore(routeStore, (routes) => routes.get(id));
  const isDropTarget = useInteraction(({ dropEdge }) => dropEdge === id);
  const { path, from, to } = lineOf({ x: sourceX, y: sourceY }, { x: targetX, y: targetY }, route);
  const [labelX, labelY] = [(from.x + to.x) / 2, (from.y + to.y) / 2];
  const isMarked = selected || isOfSelectedOutput || isDropTarget;
  const state = closesLoop ? 'loop' : isMarked ? 'selected' : 'plain';
  return (
    <>
      <g
        className={styles['line']}
        data-state={state}
        data-delivered={isInRun ? trigger !== undefined : undefined}
        data-drop-target={isDropTarget || undefined}
        data-dashed={isDashed || undefined}
        data-near={isOfSelectedNode || undefined}
        data-taken={isTaken}
        data-error={(data !== undefined && isErrorEdge(data.edge)) || undefined}
        data-problem={data?.problem !== undefined || undefined}
      >
        {data?.problem !== undefined && <title>{data.problem}</title>}
        <BaseEdge path={path} interactionWidth={20} className={styles['stroke'] ?? ''} />
        {isDashed && <path d={arrowAt({ x: targetX, y: targetY })} className={styles['head']} />}
        {isTaken === true && trigger && <title>{carriedText(trigger)}</title>}
      </g>
      {selected && isAlone ? (
        <EdgeLabelRenderer>
          <button
            type="button"
            className={`nodrag nopan ${styles['remove'] ?? ''}`}
            style={{ transform: `translate(-50%, -50%) translate(${labelX}px, ${labelY}px)` }}
            aria-label={`Disconnect ${source} from ${target}`}
            onClick={() =>
              performGesture(`Disconnect ${source} from ${target}`, {
                type: 'remove',
                nodes: [],
                edges: [id],
              })
            }
          >
            <X size={12} aria-hidden />
          </button>
        </EdgeLabelRenderer>
      ) : null}
    </>
  );
}

export const FunctionEdge = memo(FunctionEdgeView);
