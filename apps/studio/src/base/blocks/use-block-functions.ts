/** Tells the blocks' functions from those that a user has written or changed, in the editor's store. */
import type { FunctionName } from '@stormglass/core';
import { useEffect, useMemo } from 'react';
import { useBackend } from '../backend/backend.ts';
import { blockOfSource } from '../document/block-versions.ts';
import {
  type FunctionState,
  functionStoreOf,
  loadSource,
  useFunctions,
} from '../document/function-store.ts';
import { hasBlockName } from '../document/block-functions.ts';
import { oncePerObject } from '../ui/once-per-object.ts';
import { unlessChanged } from '../ui/unchanged.ts';

type BlockSources = readonly { readonly name: FunctionName; readonly source: string }[];

let lastSources: BlockSources | undefined;

/**
 * The known sources of the functions that have a block's name, drafts first. It is the same list while
 * somebody types the code of any other function.
 */
export const blockSourcesOf = oncePerObject(({ drafts, details }: FunctionState): BlockSources => {
  const sources = [...new Map([...details, ...drafts])].flatMap(([name, { source }]) =>
    hasBlockName(name) ? { name, source } : [],
  );
  return (lastSources = unlessChanged(lastSources, sources));
});

export const useBlockSources = (): BlockSources => useFunctions(blockSourcesOf);

function useSourcesOf(functions: Iterable<string>): void {
  const backend = useBackend();
  const names = [...functions].filter(hasBlockName).join(' ');
  useEffect(() => {
    const { details } = functionStoreOf(backend).getState();
    for (const name of names.split(' '))
      if (name !== '' && !details.has(name)) void loadSource(backend, name);
  }, [backend, names]);
}

/** Loads the sources that {@link useBlockSources} lacks. One component of a screen calls it. */
export function useLoadedBlockSources(): void {
  useSourcesOf(useFunctions((state) => state.functions)?.keys() ?? []);
}

/** The functions that a user has written or changed. The API also lists those of the blocks. */
export function useOwnFunctions<Listed extends { readonly name: string }>(
  functions: readonly Listed[] | undefined,
): readonly Listed[] | undefined {
  const sources = useBlockSources();
  useSourcesOf(functions?.map(({ name }) => name) ?? []);
  return useMemo(
    () => functions?.filter(({ name }) => !isBlockFunction(name, sources)),
    [functions, sources],
  );
}

/** Until its source has loaded, a function with a block's name counts as the block's. */
export function isBlockFunction(name: FunctionName, sources: BlockSources): boolean {
  const source = sources.find((candidate) => candidate.name === name)?.source;
  return hasBlockName(name) && (source === undefined || blockOfSource(source) !== undefined);
}
