/**
 * Source analysis for a page, which cannot build: a source that imports must bring its artifact.
 */
import { type FunctionDefinition, isAdapted, type Result, succeed } from '@stormglass/core';
import { analyzeSource, type FunctionSource } from '../source/analyze-source.ts';
import { adaptedEntry } from '../source/found-entry.ts';
import { refuseImports } from '../source/unbuilt-imports.ts';
import { createMemo } from './create-memo.ts';
import { lowerFunction } from './lower-text.ts';
import { stripTypes } from './strip-types.ts';

/** A function behind an adapter brings its form and its ports, as the server has found them. */
interface Built extends Pick<FunctionDefinition, 'artifact'> {
  readonly runsAs?: string | undefined;
  readonly parameters?: readonly string[] | undefined;
}

const memo = createMemo<Result<FunctionDefinition>>();

/** Fails like {@link analyzeSource}, or with `unsupported-module`. The same source is analysed only once. */
export function defineFunction({
  artifact,
  ...input
}: FunctionSource & Built): Result<FunctionDefinition> {
  const isBuilt = artifact !== undefined;
  const defined = memo(JSON.stringify([input, isBuilt]), () => {
    const { runsAs: form, parameters: ports } = input;
    const analysis = analyzeSource(
      isBuilt ? lowerFunction(input) : input,
      stripTypes,
      isBuilt ? () => succeed(undefined) : refuseImports,
      isBuilt && isAdapted(form) ? () => succeed(adaptedEntry({ form, ports })) : undefined,
    );
    return analysis.ok ? succeed({ ...analysis.value.definition, source: input.source }) : analysis;
  });
  return defined.ok && isBuilt ? succeed({ ...defined.value, artifact }) : defined;
}
