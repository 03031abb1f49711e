/** Keeps the routes of the edges up to date with the places and heights of the nodes. */
import { useEffect, useRef } from 'react';
import { beginWork } from '../../../base/ui/busy.ts';
import type { Flow } from '../flow-model.ts';
import { showNote } from '../interaction-store.ts';
import { requestRoutes } from '../layout/request-layout.ts';
import { routeStore } from './route-store.ts';
import { boxOf, passesABox, wiresOf } from './wires.ts';

/** Routes are looked for once the nodes have stood still for this long. */
const SETTLE_MS = 80;

const clearRoutes = (): void => routeStore.setState(new Map(), true);

export function useRoutes(
  { nodes, edges }: Pick<Flow, 'nodes' | 'edges'>,
  isDragging: boolean,
): void {
  const last = useRef<{ readonly text: string; readonly asking: AbortController }>(undefined);
  useEffect(() => {
    if (isDragging) return undefined;
    const endWork = beginWork();
    const timer = setTimeout(() => {
      endWork();
      const boxes = nodes.map(boxOf);
      const wires = wiresOf(nodes, edges).filter((wire) => passesABox(wire, boxes));
      const text = JSON.stringify([boxes, wires]);
      if (text === last.current?.text) return;
      last.current?.asking.abort();
      last.current = { text, asking: new AbortController() };
      if (wires.length === 0) clearRoutes();
      else
        requestRoutes({ boxes, wires }, last.current.asking.signal).then(
          (routes) => routeStore.setState(routes, true),
          () => showNote('The layout could not be loaded, so some edges pass behind nodes.'),
        );
    }, SETTLE_MS);
    return () => {
      clearTimeout(timer);
      endWork();
    };
  }, [nodes, edges, isDragging]);
  useEffect(
    () => () => {
      last.current?.asking.abort();
      last.current = undefined;
      clearRoutes();
    },
    [],
  );
}
