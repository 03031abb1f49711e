/** The way of each line round the cards. Routes are computed, and never saved. */
import { useEffect, useMemo, useState } from 'react';
import { useSameJson } from '../../../base/ui/use-same-json.ts';
import { showNote } from '../interaction-store.ts';
import { requestRoutes } from '../layout/request-layout.ts';
import type { Route } from '../../../base/graph/route-path.ts';
import { type RouteRequest, routeWires } from '../routing/route-wires.ts';

/** With more cards or lines, the search would hold up the page, so a Web Worker does it. */
const AT_ONCE_MAX = 64;

const NO_ROUTES: ReadonlyMap<string, Route> = new Map();

export function useRoutes(asked: RouteRequest): ReadonlyMap<string, Route> {
  // Most edits move nothing.
  const request = useSameJson(asked);
  const isLarge = Math.max(request.boxes.length, request.wires.length) > AT_ONCE_MAX;
  const own = useMemo(
    () => (isLarge ? undefined : new Map(routeWires(request))),
    [request, isLarge],
  );
  const [found, setFound] = useState(NO_ROUTES);
  useEffect(() => {
    if (!isLarge) return undefined;
    const asking = new AbortController();
    requestRoutes(request, asking.signal).then(setFound, () =>
      showNote('The layout could not be loaded, so some lines pass behind nodes.'),
    );
    return () => asking.abort();
  }, [request, isLarge]);
  return own ?? found;
}
