/**
 * Source analysis for a page.
 */
import type { FunctionDefinition, Result } from '@stormglass/core';
import { analyzeSource, type FunctionSource } from '../source/analyze-source.ts';
import { createMemo } from './create-memo.ts';
import { stripTypes } from './strip-types.ts';

const memo = createMemo<Result<FunctionDefinition>>();

/** Fails like {@link analyzeSource}. The same input is analysed only once. */
export const defineFunction = (input: FunctionSource): Result<FunctionDefinition> =>
  memo(JSON.stringify(input), () => analyzeSource(input, stripTypes));
