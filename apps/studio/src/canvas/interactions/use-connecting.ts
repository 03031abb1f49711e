/**
 * Drawing a link with the pointer: where it may end, what happens when it ends elsewhere.
 */
import { type Edge, type FinalConnectionState, type HandleType, useReactFlow } from '@xyflow/react';
import { type RefObject, useMemo } from 'react';
import { type Backend, useBackend } from '../../backend/backend.ts';
import { functionStoreOf } from '../../document/function-store.ts';
import { type Refusal, refusalOf } from '../connection-rule.ts';
import { NODE_WIDTH, portMiddle } from '../node-geometry.ts';
import {
  clearRefusal,
  interact,
  interactionStore,
  letRefusalFade,
  type LinkEnd,
  showRefusal,
  stopInteraction,
} from '../interaction-store.ts';
import { edgeToNode } from './link-targets.ts';
import {
  edgeBetween,
  isOverPane,
  linkEndOf,
  nodeUnder,
  type PointerLike,
  pointOf,
  portUnder,
} from './pointer-targets.ts';
import { documentForLink, finishLink } from './moved-link.ts';

type CanvasRef = RefObject<HTMLDivElement | null>;

interface Ends {
  readonly source: string;
  readonly target: string;
  readonly targetHandle?: string | null;
}

interface StartParams {
  readonly nodeId: string | null;
  readonly handleId: string | null;
  readonly handleType: HandleType | null;
}

const edgeOf = ({ source, target, targetHandle }: Ends) => ({
  from: source,
  to: target,
  parameter: targetHandle ?? '',
});

const functionsNow = (backend: Backend) => functionStoreOf(backend).getState().functions;

function start(_event: PointerLike, { nodeId, handleId, handleType }: StartParams): void {
  clearRefusal();
  const from = linkEndOf(nodeId, handleId, handleType);
  if (from !== undefined) interact({ kind: 'dragging-link', from });
}

/** Where the pointer is, in pixels from the corner of the canvas region. */
function pointIn(region: CanvasRef, event: PointerLike) {
  const bounds = region.current?.getBoundingClientRect();
  const { x, y } = pointOf(event);
  return { x: x - (bounds?.left ?? 0), y: y - (bounds?.top ?? 0) };
}

function refuse(region: CanvasRef, event: PointerLike, refusal: Refusal): void {
  showRefusal({ ...refusal, ...pointIn(region, event) });
  letRefusalFade();
}

/** A link dropped on a node connects to the first port that fits. */
function finishOnNode(
  backend: Backend,
  region: CanvasRef,
  event: PointerLike,
  from: LinkEnd,
  node: string,
): void {
  const edge = edgeToNode(documentForLink(), functionsNow(backend) ?? new Map(), from, node);
  if (edge !== undefined) finishLink(edge);
  else if (from.node !== node) {
    refuse(region, event, { reason: `Nothing of ${node} can take this link.`, path: [] });
  }
}

/** One click on a port begins a link, the second ends it. React Flow connects what is allowed. */
function finishClick(backend: Backend, region: CanvasRef, event: PointerLike): void {
  const { interaction } = interactionStore.getState();
  const to = portUnder(event);
  stopInteraction();
  if (interaction.kind !== 'dragging-link' || to === undefined) return;
  const edge = edgeBetween(interaction.from, to);
  if (edge === undefined || documentForLink().edges.some((other) => isSame(other, edge))) return;
  const refusal = refusalOf(documentForLink(), functionsNow(backend), edge);
  if (refusal !== undefined) refuse(region, event, refusal);
}

const isSame = (
  a: { from: string; to: string; parameter: string },
  b: { from: string; to: string; parameter: string },
): boolean => a.from === b.from && a.to === b.to && a.parameter === b.parameter;

export function useConnecting(region: CanvasRef) {
  const backend = useBackend();
  const { screenToFlowPosition } = useReactFlow();
  return useMemo(() => {
    /** A link dropped on the empty pane opens quick add, placing the new node's port at the pointer. */
    function finishInVoid(event: PointerLike, link: LinkEnd): void {
      const point = screenToFlowPosition(pointOf(event));
      const left = link.kind === 'result' ? point.x : point.x - NODE_WIDTH;
      const place = { x: left, y: point.y - portMiddle(0) };
      interact({ kind: 'adding', place, anchor: pointIn(region, event), link });
    }

    return {
      isValidConnection: (ends: Ends) =>
        refusalOf(documentForLink(), functionsNow(backend), edgeOf(ends)) === undefined,
      onConnectStart: start,
      onClickConnectStart: start,
      onClickConnectEnd: (event: PointerLike) => finishClick(backend, region, event),
      onConnect: (ends: Ends) => finishLink(edgeOf(ends)),
      onReconnectStart: (_event: unknown, { id }: Edge) =>
        interactionStore.setState({ movedEdge: id }),
      onReconnect: (_edge: Edge, ends: Ends) => finishLink(edgeOf(ends)),
      onReconnectEnd: () => interactionStore.setState({ movedEdge: undefined }),
      onConnectEnd: (event: PointerLike, { isValid }: FinalConnectionState) => {
        const { interaction, movedEdge } = interactionStore.getState();
        stopInteraction();
        letRefusalFade();
        if (isValid !== null || interaction.kind !== 'dragging-link') return;
        const node = nodeUnder(event);
        if (node !== undefined) finishOnNode(backend, region, event, interaction.from, node);
        else if (movedEdge === undefined && isOverPane(event))
          finishInVoid(event, interaction.from);
      },
    };
  }, [backend, region, screenToFlowPosition]);
}
