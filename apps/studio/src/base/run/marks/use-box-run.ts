/** The items of a *For each* in the shown run, and the one that its cards and its panel show. */
import { useMemo } from 'react';
import { createStore, useStore } from 'zustand';
import { useRun } from '../../backend/run-store.ts';
import type { Card } from '../../blocks/drawing.ts';
import { boxRunOf } from '../../blocks/item-runs.ts';
import { useShownNode } from './use-shown-node.ts';

const chosenStore = createStore<{
  readonly invocation?: string | undefined;
  readonly path?: string;
}>(() => ({}));

/** Until an item is chosen, the first that has failed is shown, or else the first. */
export function useBoxRun(box: Card | undefined) {
  const invocation = useRun((state) => state.invocation);
  const { run: filter } = useShownNode(box?.entry ?? '');
  const { run } = useShownNode(box?.node.id ?? '');
  const chosen = useStore(chosenStore, (state) =>
    state.invocation === invocation ? state.path : undefined,
  );
  const boxRun = useMemo(() => box && run && boxRunOf(box, filter, run), [box, filter, run]);
  if (boxRun === undefined) return undefined;
  const { items } = boxRun;
  const shown =
    items.find(({ path }) => path === chosen) ??
    items.find(({ outcome }) => outcome === 'failed') ??
    items[0];
  return { ...boxRun, shown, show: (path: string) => chosenStore.setState({ invocation, path }) };
}
