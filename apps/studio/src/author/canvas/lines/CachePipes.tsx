/** After a run, the lines from each card down to the caches that it has read from or written to. */
import { useViewport } from '@xyflow/react';
import { useEffect, useState } from 'react';
import { createPortal } from 'react-dom';
import { useRun } from '../../../base/backend/run-store.ts';
import { runOfNode } from '../../../base/document/use-node-run.ts';
import { wayDown } from '../../../base/dag-picture/way-down.ts';
import { outerCards, type Scene } from '../scene.ts';
import { canvasElement } from '../viewport.ts';
import styles from './LineView.module.css';

interface Floor {
  /** The picture's layer under its cards. */
  readonly layer: Element;
  /** By worker, in pixels from the picture's corner. */
  readonly caches: ReadonlyMap<
    string,
    { readonly left: number; readonly right: number; readonly top: number }
  >;
}

function floorOf(): Floor | undefined {
  const picture = canvasElement()?.closest('[data-floors]:not([data-floors="strips"])');
  const layer = picture?.querySelector('[data-layer="trips"]');
  if (!picture || !layer) return undefined;
  const corner = picture.getBoundingClientRect();
  const caches = [...picture.querySelectorAll('[data-workers]')].flatMap((cache) => {
    const { left, right, top } = cache.getBoundingClientRect();
    const sides = { left: left - corner.left, right: right - corner.left, top: top - corner.top };
    return (cache.getAttribute('data-workers') ?? '')
      .split(' ')
      .map((worker) => [worker, sides] as const);
  });
  return { layer, caches: new Map(caches) };
}

/** A line ends this far from the corners of a cache's card. */
const INSET = 28;
/** More lines would only hide the DAG. */
const PIPES_MAX = 12;

function Pipes({ scene, floor }: { readonly scene: Scene; readonly floor: Floor }) {
  const { x, y, zoom } = useViewport();
  const run = useRun((state) => state);
  const cards = outerCards(scene).map((card) => ({
    ...{ left: x + card.x * zoom, right: x + (card.x + card.width) * zoom },
    ...{ top: y + card.y * zoom, bottom: y + (card.y + card.height) * zoom },
    ran: card.card && runOfNode(run, card.card.node.id),
  }));
  const pipes = cards.flatMap((card) => {
    const { worker = '', reads = [], writes = [] } = card.ran ?? {};
    const cache = floor.caches.get(worker);
    if (cache === undefined || reads.length + writes.length === 0 || card.bottom > cache.top)
      return [];
    // Where the card stands over its cache, the line runs straight down.
    const [left, right] = [
      Math.max(card.left + 12, cache.left + INSET),
      Math.min(card.right - 12, cache.right - INSET),
    ];
    const isFree = (at: number) =>
      cards.every((other) => other.top <= card.top || at < other.left - 8 || at > other.right + 8);
    const straight = left > right ? undefined : [(left + right) / 2, left, right].find(isFree);
    const end = {
      x: Math.min(cache.right - INSET, Math.max(cache.left + INSET, card.left)),
      y: cache.top,
    };
    const kind =
      reads.length === 0
        ? 'write'
        : reads.every(({ outcome }) => outcome === 'hit')
          ? 'hit'
          : 'miss';
    return {
      node: card.ran?.node,
      kind,
      path:
        straight === undefined
          ? wayDown(card, cards, end)
          : `M${straight} ${card.bottom}V${cache.top}`,
    };
  });
  return createPortal(
    <g className={styles['pipes']} data-testid="cache-pipes">
      {pipes.length <= PIPES_MAX &&
        pipes.map(({ node, kind, path }) => <path key={node} d={path} data-kind={kind} />)}
    </g>,
    floor.layer,
  );
}

export function CachePipes({ scene }: { readonly scene: Scene }) {
  const nodes = useRun((run) => run.nodes);
  const [floor, setFloor] = useState<Floor>();
  useEffect(() => {
    const canvas = canvasElement();
    if (canvas === null) return undefined;
    const observer = new ResizeObserver(() => setFloor(nodes.size === 0 ? undefined : floorOf()));
    observer.observe(canvas);
    return () => observer.disconnect();
  }, [nodes]);
  return floor && <Pipes scene={scene} floor={floor} />;
}
