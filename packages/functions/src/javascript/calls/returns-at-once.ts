/**
 * Tells from its code whether a function can neither wait nor leave work behind (ADR 43).
 */
import type { FunctionDefinition } from '@stormglass/core';
import { codeOf } from './form-settings.ts';
import { CONSOLE, webModulesFor } from './web-globals.ts';

/** Their globals make no request and no promise. A realm lacks the globals that its code does not name. */
const SYNCHRONOUS_MODULES: ReadonlySet<string> = new Set([
  CONSOLE,
  './web-bytes.ts',
  './web-clone.ts',
  './web-crypto.ts',
  './web-exception.ts',
  './web-performance.ts',
  './web-text.ts',
  './web-url.ts',
]);

/** Microtasks run when an entry ends, so a later call would be blamed for those of an earlier one. */
const MAY_WAIT = /[aA]sync|\b(?:Promise|await|yield|import|subtle|nextTick|eval)\b|\bFunction\(/u;

const known = new WeakMap<FunctionDefinition, boolean>();

export function returnsAtOnce(definition: FunctionDefinition): boolean {
  const before = known.get(definition);
  if (before !== undefined) return before;
  const code = codeOf(definition);
  const isAtOnce =
    definition.language !== 'python' &&
    definition.cloudPosition === undefined &&
    !MAY_WAIT.test(code) &&
    webModulesFor(code).every((specifier) => SYNCHRONOUS_MODULES.has(specifier));
  known.set(definition, isAtOnce);
  return isAtOnce;
}
