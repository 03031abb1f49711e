/**
 * Runs users' functions and rules deterministically in the caller's own realm, without Node's API.
 * Nothing here confines them: the caller must itself run in a closed frame or in an isolate.
 */
export { callerOf } from './caller-of.ts';
export { defineFunction } from './define-function.ts';
export { loadRule } from './load-rule.ts';
export { failRunningCall, PageFunctions } from './page-functions.ts';
export { watchUserCode } from './watch-user-code.ts';
