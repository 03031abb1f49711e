/**
 * Finds the author's code on the stack, while a function makes a request.
 */
import type { FunctionDefinition, ThrownError } from '@stormglass/core';
import { fileNameOf, thrownError } from '../calls/thrown-error.ts';

/** Enough to get through the host, the bridge and a package that makes the request. */
const FRAMES_MAX = 60;

/** The innermost place in the function's source or its `files`. The code must have no markers. */
export function callerOf(definition: FunctionDefinition): Pick<ThrownError, 'file' | 'line'> {
  const limit = Error.stackTraceLimit;
  Error.stackTraceLimit = FRAMES_MAX;
  const { name, message, stack = '' } = new Error('request');
  Error.stackTraceLimit = limit;
  return thrownError({ name, message, stack }, fileNameOf(definition), definition.artifact);
}
