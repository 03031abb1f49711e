/** The user's functions, published or new, with the ports of their drafts. The blocks have their own list. */
import type { FunctionSummary } from '@stormglass/contract';
import { type FunctionState, useFunctions } from '../../base/document/function-store.ts';
import { blockSourcesOf, isBlockFunction } from '../../base/blocks/use-block-functions.ts';
import { oncePerObject } from '../../base/ui/once-per-object.ts';
import { unlessChanged } from '../../base/ui/unchanged.ts';

let last: readonly FunctionSummary[] | undefined;

/** It is the same list while typed code keeps its ports. */
const listedOf = oncePerObject((state: FunctionState): readonly FunctionSummary[] => {
  const listed = new Map(state.functions);
  for (const [name, { unpublished, signature }] of state.drafts) {
    const summary = state.functions?.get(name) ?? unpublished;
    if (summary === undefined) continue;
    const { parameters } = signature ?? summary;
    listed.set(name, { ...summary, parameters: [...parameters] });
  }
  const sources = blockSourcesOf(state);
  const own = [...listed.values()].filter(({ name }) => !isBlockFunction(name, sources));
  return (last = unlessChanged(last, own));
});

/** `undefined` until the published ones have loaded. */
export const useListedFunctions = (): readonly FunctionSummary[] | undefined =>
  useFunctions((state) => state.functions && listedOf(state));
