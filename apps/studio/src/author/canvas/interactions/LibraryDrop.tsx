/** Takes what is clicked in the library or dropped from it, and says during a drag what the drop will do. */
import type { NodeId, NodePlace } from '@stormglass/core';
import { useReactFlow } from '@xyflow/react';
import { type RefObject, useEffect, useEffectEvent, useState } from 'react';
import { useStore } from 'zustand';
import { getDocument } from '../../../base/document/document-store.ts';
import { edgeKey } from '../../../base/document/document.ts';
import { selectionStore } from '../../../base/document/selection-store.ts';
import { type BlockId, BLOCKS, isForNode, isTrigger } from '../../library/blocks.ts';
import { DRAG_TYPE, type LibraryEntry, libraryStore } from '../../library/library-store.ts';
import { nodeElement } from '../focus-node.ts';
import { useInteraction } from '../interaction-store.ts';
import {
  HEADER_HEIGHT,
  NODE_WIDTH,
  portMiddle,
  SENTENCE_ROWS,
} from '../../../base/graph/node-geometry.ts';
import { atSelectedOutput, behindSelected } from '../selected-output.ts';
import { keepFitted, usePlaceInView, useReveal } from '../viewport.ts';
import { nodeUnder } from './pointer-targets.ts';
import { takeDropEdge, useAimAtEdge } from './use-drop-edge.ts';
import { useTakeEntry } from './use-take-entry.ts';
import styles from './LibraryDrop.module.css';

/** An edge is hit within this many pixels of the pointer, on the screen. */
const REACH = 20;

function dropText(block: BlockId, node: NodeId | undefined, isOnEdge: boolean): string {
  if (isTrigger(block)) return 'Drop to put it before the first nodes';
  if (node === undefined && isForNode(block)) return 'Drop it on a node';
  if (node === undefined)
    return isOnEdge ? 'Drop to insert it into this edge' : 'Drop to add it here';
  if (block === 'if') return `Drop to branch on the result of ${node}`;
  if (block === 'each') return `Drop to run ${node} for each item of a list`;
  return block === 'wait'
    ? `Drop to ask before ${node} runs`
    : `Drop to handle the errors of ${node}`;
}

interface Aim extends NodePlace {
  readonly node: NodeId | undefined;
  readonly isRight: boolean;
}

export function LibraryDrop({ region }: { readonly region: RefObject<HTMLDivElement | null> }) {
  const { screenToFlowPosition, getZoom } = useReactFlow();
  const { middle, next } = usePlaceInView();
  const { take } = useTakeEntry();
  const reveal = useReveal();
  const aimAtEdge = useAimAtEdge();
  const block = useStore(libraryStore, ({ dragged }) => dragged?.block);
  const isOnEdge = useInteraction(({ dropEdge }) => dropEdge !== undefined);
  const [aim, setAim] = useState<Aim>();

  const onPick = useEffectEvent((entry: LibraryEntry) => {
    libraryStore.setState({ picked: undefined });
    const node = isForNode(entry.block) ? selectionStore.getState().selectedNode : undefined;
    if (node !== undefined) reveal(node);
    // Nobody chooses the places of clicked nodes, so they must all be in view when the workbench closes.
    if (getDocument().nodes.length === 0) keepFitted(true);
    take(
      entry,
      {
        anchor: middle().anchor,
        place: next(),
        link: undefined,
        ...(atSelectedOutput() ?? behindSelected(entry.block)),
      },
      node,
    );
  });

  const onDrag = useEffectEvent((event: DragEvent) => {
    const { dragged } = libraryStore.getState();
    const bounds = region.current?.getBoundingClientRect();
    if (!dragged || !bounds || event.dataTransfer?.types.includes(DRAG_TYPE) !== true) return;
    event.preventDefault();
    const node =
      isForNode(dragged.block) || dragged.block === 'wait' ? nodeUnder(event) : undefined;
    const anchor = { x: event.clientX - bounds.x, y: event.clientY - bounds.y };
    const { x, y } = screenToFlowPosition(
      { x: event.clientX, y: event.clientY },
      { snapToGrid: false },
    );
    const reach = REACH / getZoom();
    if (node !== undefined || isForNode(dragged.block) || isTrigger(dragged.block)) takeDropEdge();
    else aimAtEdge({ x: x - reach, y: y - reach, width: 2 * reach, height: 2 * reach });
    setAim(
      event.type === 'drop' ? undefined : { ...anchor, node, isRight: anchor.x > bounds.width / 2 },
    );
    if (event.type !== 'drop') return;
    const edge = takeDropEdge();
    const place = {
      x: x - NODE_WIDTH / 2,
      y: y - (edge ? portMiddle(SENTENCE_ROWS) : HEADER_HEIGHT / 2),
    };
    take(dragged, { place, anchor, link: undefined, ...(edge && { edge: edgeKey(edge) }) }, node);
  });

  useEffect(() => {
    const listening = new AbortController();
    const options = { signal: listening.signal };
    const leave = ({ relatedTarget }: DragEvent) => {
      if (relatedTarget instanceof Node && region.current?.contains(relatedTarget) === true) return;
      takeDropEdge();
      setAim(undefined);
    };
    for (const type of ['dragenter', 'dragover', 'drop'] as const)
      region.current?.addEventListener(type, (event) => onDrag(event), options);
    region.current?.addEventListener('dragleave', leave, options);
    const serve = ({ picked } = libraryStore.getState()) => {
      if (picked !== undefined) onPick(picked);
    };
    serve();
    listening.signal.addEventListener('abort', libraryStore.subscribe(serve));
    return () => listening.abort();
  }, [region]);

  const target = block && aim?.node;
  useEffect(() => {
    const element = target === undefined ? null : nodeElement(target);
    element?.setAttribute('data-drop-target', '');
    return () => element?.removeAttribute('data-drop-target');
  }, [target]);

  if (block === undefined || aim === undefined) return null;
  return (
    <p
      className={styles['hint']}
      style={{ left: aim.x, top: aim.y }}
      data-right={aim.isRight}
      data-testid="drop-hint"
    >
      <strong>{BLOCKS[block].title}</strong>
      {dropText(block, aim.node, isOnEdge)}
    </p>
  );
}
