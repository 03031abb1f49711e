/** The user's functions, published or new, with the ports of their drafts. The blocks have their own list. */
import type { FunctionSummary } from '@stormglass/contract';
import { useMemo } from 'react';
import { useFunctions } from '../../base/document/function-store.ts';
import { isBlockFunction, useBlockSources } from '../../base/blocks/use-block-functions.ts';

/** `undefined` until the published ones have loaded. */
export function useListedFunctions(): readonly FunctionSummary[] | undefined {
  const functions = useFunctions((state) => state.functions);
  const drafts = useFunctions((state) => state.drafts);
  const sources = useBlockSources();
  return useMemo(() => {
    if (functions === undefined) return undefined;
    const listed = new Map(functions);
    for (const [name, { unpublished, signature }] of drafts) {
      const summary = functions.get(name) ?? unpublished;
      if (summary === undefined) continue;
      const { parameters } = signature ?? summary;
      listed.set(name, { ...summary, parameters: [...parameters] });
    }
    return [...listed.values()].filter(({ name }) => !isBlockFunction(name, sources));
  }, [functions, drafts, sources]);
}
