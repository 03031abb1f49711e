/** A line. It is strong on the way of the example or of the shown run, and has two buttons while selected. */
import { BaseEdge, EdgeLabelRenderer, type EdgeProps } from '@xyflow/react';
import { Plus, X } from 'lucide-react';
import { memo } from 'react';
import { useStore } from 'zustand';
import { useBackend } from '../../../base/backend/backend.ts';
import { outputId } from '../../../base/document/outputs.ts';
import { selectionStore } from '../../../base/document/selection-store.ts';
import { carriedText } from '../../../base/run/marks/carried-versions.ts';
import type { FlowEdge } from '../flow-model.ts';
import { removeSelected } from '../gestures.ts';
import { useInteraction } from '../interaction-store.ts';
import { addFrom, startOf, usePressLink } from '../interactions/dragged-link.ts';
import { nameOf } from '../links.ts';
import { useIsTaken } from '../cards/use-is-taken.ts';
import { headOf } from '../routing/wires.ts';
import { middleOf, pathOf } from '../../../base/graph/route-path.ts';
import tiny from '../../../base/ui/TinyButtons.module.css';
import styles from './LineView.module.css';
import { portOfLine } from '../scene.ts';

const liesOn = (path: readonly string[], from: string, to: string): boolean => {
  const index = path.indexOf(from);
  return index !== -1 && path[index + 1] === to;
};

function DrawnLine({
  line,
  wire,
  route,
  problem,
  isSelected,
}: NonNullable<FlowEdge['data']> & { readonly isSelected: boolean }) {
  const { key, from, to, output, edges } = line;
  const backend = useBackend();
  const press = usePressLink();
  const closesLoop = useInteraction(
    ({ refusal }) => refusal !== undefined && liesOn(refusal.path, from, to),
  );
  const isAlone = useStore(selectionStore, (now) => now.nodes.size + now.edges.size === 1);
  const isOfOutcome = useStore(
    selectionStore,
    (now) => now.selectedNode === from && now.output === outputId(output),
  );
  const isNear = useStore(
    selectionStore,
    ({ selectedNode }) => selectedNode === from || selectedNode === to,
  );
  const isDropTarget = useInteraction(({ dropLine }) => dropLine === key);
  const isMoved = useInteraction(({ movedLine }) => movedLine === key);
  const { isTaken, trigger } = useIsTaken(line);
  const { end, arrives, isAtPort } = wire;
  const back = (by: number) =>
    arrives === 'down' ? { x: end.x, y: end.y - by } : { x: end.x - by, y: end.y };
  const middle = middleOf(route);
  const title = problem ?? (isTaken && trigger ? carriedText(trigger) : undefined);
  return (
    <>
      <g
        className={styles['line']}
        data-state={
          closesLoop ? 'loop' : isSelected || isOfOutcome || isDropTarget ? 'selected' : 'plain'
        }
        data-drop-target={isDropTarget || undefined}
        data-near={isNear || undefined}
        data-moved={isMoved || undefined}
        data-taken={isTaken}
        data-stored={edges.length > 0 || undefined}
        data-problem={problem !== undefined || undefined}
      >
        {title !== undefined && <title>{title}</title>}
        <BaseEdge
          path={pathOf([...route.slice(0, -1), back(isAtPort ? 0 : 4)])}
          interactionWidth={20}
          className={styles['stroke'] ?? ''}
        />
        {!isAtPort && <path d={headOf(wire)} className={styles['head']} />}
        {!isAtPort && edges.length > 0 && (
          <circle
            cx={back(6).x}
            cy={back(6).y}
            r={8}
            className={`nopan ${styles['grip'] ?? ''}`}
            onPointerDown={(event) => press(event, startOf(line), line)}
          />
        )}
        {edges.length > 0 && (
          <circle
            cx={wire.start.x + (wire.leaves === 'right' ? 20 : 0)}
            cy={wire.start.y + (wire.leaves === 'down' ? 8 : 0)}
            r={7}
            className={`nopan ${styles['grip'] ?? ''}`}
            data-testid="line-start"
            onPointerDown={(event) =>
              press(event, { kind: 'parameter', node: to, parameter: portOfLine(line) }, line)
            }
          />
        )}
      </g>
      {isSelected && isAlone && (
        <EdgeLabelRenderer>
          <div
            className={`nodrag nopan ${styles['tools'] ?? ''}`}
            style={{ transform: `translate(-50%, -50%) translate(${middle.x}px, ${middle.y}px)` }}
          >
            <button
              type="button"
              className={tiny['round']}
              aria-label={`Insert a node before ${to}`}
              onClick={(event) => addFrom(event, { line: key })}
            >
              <Plus size={14} aria-hidden />
            </button>
            <button
              type="button"
              className={tiny['round']}
              aria-label={`Disconnect ${nameOf(from)} from ${to}`}
              onClick={() => void removeSelected(backend, new Set(), new Set([key]))}
            >
              <X size={14} aria-hidden />
            </button>
          </div>
        </EdgeLabelRenderer>
      )}
    </>
  );
}

export const LineView = memo(
  ({ data, selected = false }: EdgeProps<FlowEdge>) =>
    data && <DrawnLine {...data} isSelected={selected} />,
);
