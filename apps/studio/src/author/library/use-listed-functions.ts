/** The functions that a node can call, published or new, with the ports of their drafts. */
import type { FunctionSummary } from '@stormglass/contract';
import { useMemo } from 'react';
import { useFunctions } from '../../base/document/function-store.ts';

/** `undefined` until the published ones have loaded. */
export function useListedFunctions(): readonly FunctionSummary[] | undefined {
  const functions = useFunctions((state) => state.functions);
  const drafts = useFunctions((state) => state.drafts);
  return useMemo(() => {
    if (functions === undefined) return undefined;
    const listed = new Map(functions);
    for (const [name, { unpublished, signature }] of drafts) {
      const summary = functions.get(name) ?? unpublished;
      if (summary === undefined) continue;
      const { parameters } = signature ?? summary;
      listed.set(name, { ...summary, parameters: [...parameters] });
    }
    return [...listed.values()];
  }, [functions, drafts]);
}
