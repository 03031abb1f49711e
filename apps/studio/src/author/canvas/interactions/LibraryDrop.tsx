/** Takes what is clicked in the library or dropped from it, and says during a drag what the drop will do. */
import type { NodePlace } from '@stormglass/core';
import { useReactFlow } from '@xyflow/react';
import { type RefObject, useEffect, useEffectEvent, useState } from 'react';
import { useStore } from 'zustand';
import { selectionStore } from '../../../base/document/selection-store.ts';
import { NODE_WIDTH } from '../../../base/graph/node-geometry.ts';
import { isTrigger } from '../../library/blocks.ts';
import { DRAG_TYPE, type LibraryEntry, libraryStore } from '../../library/library-store.ts';
import { MEASURES } from '../measure/card-geometry.ts';
import { behind, completed, destinationText } from '../destination.ts';
import { nodeElement } from '../focus-node.ts';
import { type Destination, markDropLine } from '../interaction-store.ts';
import { wireThrough } from '../routing/wires.ts';
import { getScene, sceneStore } from '../scene-store.ts';
import { keepFitted, middleAnchor } from '../viewport.ts';
import { pointInCanvas } from './dragged-link.ts';
import { pointerTargetOf, pointOf } from './pointer-targets.ts';
import { additionOf, useTakeEntry } from './use-take-entry.ts';
import styles from './LibraryDrop.module.css';

/** A line is hit within this many pixels of the pointer, on the screen. */
const REACH = 20;

/** The target of a dropped entry: a card or its outcome, a box, a line, or else the pane. */
function destinationAt(
  entry: LibraryEntry,
  event: DragEvent,
  { x, y }: NodePlace,
  zoom: number,
): Destination {
  const [scene, what, pointerTarget] = [getScene(), additionOf(entry), pointerTargetOf(event)];
  const card = scene.byId.get(pointerTarget?.node ?? '')?.card;
  if (card?.kind === 'each' && pointerTarget?.outcome === undefined) return { box: card.id };
  if (pointerTarget !== undefined)
    return behind(scene, what, pointerTarget.node, pointerTarget.outcome);
  const reach = REACH / zoom;
  const around = { x: x - reach, y: y - reach, width: 2 * reach, height: 2 * reach };
  const line = wireThrough(around, sceneStore.getState().routes);
  const place = { x: x - NODE_WIDTH / 2, y: y - MEASURES.rail };
  return completed(scene, what, { place, line }, selectionStore.getState());
}

interface Hint extends NodePlace {
  readonly to: Destination;
  readonly isRight: boolean;
}

export function LibraryDrop({ region }: { readonly region: RefObject<HTMLDivElement | null> }) {
  const { screenToFlowPosition, getZoom } = useReactFlow();
  const take = useTakeEntry();
  const entry = useStore(libraryStore, ({ dragged }) => dragged);
  const [hint, setHint] = useState<Hint>();

  const onPick = useEffectEvent((picked: LibraryEntry) => {
    libraryStore.setState({ picked: undefined });
    take(picked, {}, middleAnchor());
  });

  const onDrag = useEffectEvent((event: DragEvent) => {
    const { dragged } = libraryStore.getState();
    if (!dragged || event.dataTransfer?.types.includes(DRAG_TYPE) !== true) return;
    event.preventDefault();
    const anchor = pointInCanvas(event);
    const point = screenToFlowPosition(pointOf(event), { snapToGrid: false });
    const to = isTrigger(dragged.block) ? {} : destinationAt(dragged, event, point, getZoom());
    const isDrop = event.type === 'drop';
    markDropLine(isDrop ? undefined : to.line);
    setHint(
      isDrop
        ? undefined
        : { ...anchor, to, isRight: anchor.x > (region.current?.clientWidth ?? 0) / 2 },
    );
    if (!isDrop) return;
    // A function stays where it is dropped.
    if (dragged.block === undefined && !getScene().input.sketch.drawing.hasBlocks)
      keepFitted(false);
    take(dragged, to, anchor);
  });

  useEffect(() => {
    const listening = new AbortController();
    const options = { signal: listening.signal };
    const leave = ({ relatedTarget }: DragEvent) => {
      if (relatedTarget instanceof Node && region.current?.contains(relatedTarget) === true) return;
      markDropLine(undefined);
      setHint(undefined);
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

  const target = entry && (hint?.to.box ?? hint?.to.link?.node);
  useEffect(() => {
    const element = target === undefined ? null : nodeElement(target);
    element?.setAttribute('data-drop-target', '');
    return () => element?.removeAttribute('data-drop-target');
  }, [target]);

  if (entry === undefined || hint === undefined) return null;
  const place = isTrigger(entry.block) ? 'to the start' : destinationText(getScene(), hint.to);
  return (
    <p
      className={styles['hint']}
      style={{ left: hint.x, top: hint.y }}
      data-right={hint.isRight}
      data-testid="drop-hint"
    >
      <strong>{entry.title ?? entry.function}</strong>
      Drop to add it {place || 'here'}
    </p>
  );
}
