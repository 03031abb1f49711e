/**
 * Drawing a link with the pointer: where it may end, what happens when it ends elsewhere.
 */
import { type Edge, type FinalConnectionState, type HandleType, useReactFlow } from '@xyflow/react';
import { type RefObject, useMemo } from 'react';
import { type Backend, useBackend } from '../../../base/backend/backend.ts';
import { getCallees } from '../../../base/document/callee-store.ts';
import { edgeKey } from '../../../base/document/document.ts';
import { type Refusal, refusalAtPort, refusalOf } from '../connection-rule.ts';
import { NODE_WIDTH, portMiddle } from '../../../base/graph/node-geometry.ts';
import {
  clearRefusal,
  interact,
  interactionStore,
  letRefusalFade,
  type LinkEnd,
  showRefusal,
  stopInteraction,
} from '../interaction-store.ts';
import { edgesToNode } from './link-targets.ts';
import {
  edgeBetween,
  isOverPane,
  isOverTitle,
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
  readonly sourceHandle?: string | null;
  readonly targetHandle?: string | null;
}

interface StartParams {
  readonly nodeId: string | null;
  readonly handleId: string | null;
  readonly handleType: HandleType | null;
}

const edgeOf = ({ source, sourceHandle, target, targetHandle }: Ends) =>
  edgeBetween(linkEndOf(source, sourceHandle, 'source'), linkEndOf(target, targetHandle, 'target'));

function finishEnds(ends: Ends): void {
  const edge = edgeOf(ends);
  if (edge !== undefined) finishLink(edge);
}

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
  if (from.node === node) return;
  const [document, callees] = [documentForLink(), getCallees(backend) ?? new Map()];
  const edges = edgesToNode(document, callees, from, { node, isOnTitle: isOverTitle(event) });
  // Among several taken ports, the pointer has to say which edge is replaced.
  const rule = edges.length === 1 ? refusalAtPort : refusalOf;
  const refusals = edges.map((edge) => rule(document, callees, edge));
  const edge = edges[refusals.indexOf(undefined)];
  const loop = refusals.find((refusal) => refusal?.backEdge !== undefined);
  if (edge !== undefined) finishLink(edge);
  else
    refuse(region, event, loop ?? { reason: `Nothing of ${node} can take this link.`, path: [] });
}

/** One click on a port begins a link, the second ends it. React Flow connects what is allowed. */
function finishClick(backend: Backend, region: CanvasRef, event: PointerLike): void {
  const { interaction } = interactionStore.getState();
  const to = portUnder(event);
  stopInteraction();
  if (interaction.kind !== 'dragging-link' || to === undefined) return;
  const edge = edgeBetween(interaction.from, to);
  if (
    edge === undefined ||
    documentForLink().edges.some((other) => edgeKey(other) === edgeKey(edge))
  )
    return;
  const refusal = refusalAtPort(documentForLink(), getCallees(backend), edge);
  if (refusal !== undefined) refuse(region, event, refusal);
}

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
      isValidConnection: (ends: Ends) => {
        const edge = edgeOf(ends);
        return (
          edge !== undefined &&
          refusalAtPort(documentForLink(), getCallees(backend), edge) === undefined
        );
      },
      onConnectStart: start,
      onClickConnectStart: start,
      onClickConnectEnd: (event: PointerLike) => finishClick(backend, region, event),
      onConnect: finishEnds,
      onReconnectStart: (_event: unknown, { id }: Edge) =>
        interactionStore.setState({ movedEdge: id }),
      onReconnect: (_edge: Edge, ends: Ends) => finishEnds(ends),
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
