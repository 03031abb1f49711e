/**
 * An edge of the DAG. It shows whether the run has sent a result along it and with which versions, and a
 * delete button while selected.
 */
import { isErrorEdge } from '@stormglass/core';
import { BaseEdge, EdgeLabelRenderer, type EdgeProps, getBezierPath } from '@xyflow/react';
import { X } from 'lucide-react';
import { memo } from 'react';
import { useStore } from 'zustand';
import { performGesture } from '../../../base/document/document-store.ts';
import { selectionStore } from '../../../base/document/selection-store.ts';
import { runOfNode } from '../../../base/document/use-node-run.ts';
import type { FlowEdge } from '../flow-model.ts';
import { PORT_SIZE } from '../node-geometry.ts';
import { useRun } from '../../../base/backend/run-store.ts';
import { useInteraction } from '../interaction-store.ts';
import { deferredModule } from '../../../base/ui/deferred-module.ts';
import { takesEdge } from '../../../base/text/flow-texts.ts';
import styles from './FunctionEdge.module.css';

const useVersions = deferredModule(() => import('./EdgeVersions.tsx'));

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
  sourcePosition,
  targetPosition,
  selected = false,
  data,
}: EdgeProps<FlowEdge>) {
  const closesLoop = useInteraction(
    ({ refusal }) => refusal !== undefined && liesOn(refusal.path, source, target),
  );
  const isAlone = useStore(selectionStore, ({ nodes, edges }) => nodes.size + edges.size === 1);
  const trigger = useRun((run) =>
    runOfNode(run, target)?.triggeredBy.find(({ from }) => from === runOfNode(run, source)?.node),
  );
  const isInRun = useRun((run) => runOfNode(run, target) !== undefined);
  const isOfSelectedOutput = useStore(
    selectionStore,
    ({ selectedNode, output }) => selectedNode === source && output === sourceHandleId,
  );
  const isTaken = trigger && takesEdge(trigger, data?.index ?? 0);
  const versions = useVersions();
  const [path, labelX, labelY] = getBezierPath({
    sourceX,
    sourceY,
    targetX,
    targetY,
    sourcePosition,
    targetPosition,
  });
  const state = closesLoop ? 'loop' : selected || isOfSelectedOutput ? 'selected' : 'plain';
  return (
    <>
      <g
        data-delivered={isInRun ? trigger !== undefined : undefined}
        data-taken={isTaken}
        data-error={(data !== undefined && isErrorEdge(data.edge)) || undefined}
        data-problem={data?.problem !== undefined || undefined}
      >
        {data?.problem !== undefined && <title>{data.problem}</title>}
        <BaseEdge path={path} interactionWidth={20} className={styles[state] ?? ''} />
        {isTaken === true && trigger && versions && (
          <versions.EdgeVersions
            trigger={trigger}
            start={{ x: sourceX - PORT_SIZE / 2, y: sourceY }}
            end={{ x: targetX + PORT_SIZE / 2, y: targetY }}
          />
        )}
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
