/**
 * Source analysis for a page, which cannot build: a source that imports must bring its artifact.
 */
import { type FunctionDefinition, type Result, succeed } from '@stormglass/core';
import { analyzeSource, type FunctionSource } from '../source/analyze-source.ts';
import { refuseImports } from '../source/unbuilt-imports.ts';
import { createMemo } from './create-memo.ts';
import { stripTypes } from './strip-types.ts';

const memo = createMemo<Result<FunctionDefinition>>();

/** Fails like {@link analyzeSource}, or with `unsupported-module`. The same source is analysed only once. */
export function defineFunction({
  artifact,
  ...input
}: FunctionSource & Pick<FunctionDefinition, 'artifact'>): Result<FunctionDefinition> {
  const isBuilt = artifact !== undefined;
  const defined = memo(JSON.stringify([input, isBuilt]), () => {
    const analysis = analyzeSource(
      input,
      stripTypes,
      isBuilt ? () => succeed(undefined) : refuseImports,
    );
    return analysis.ok ? succeed(analysis.value.definition) : analysis;
  });
  return defined.ok && isBuilt ? succeed({ ...defined.value, artifact }) : defined;
}
