/**
 * The notation of scripted schedules. It is an entry of its own, without schemas.
 */
export { isRemark } from './grammar.ts';
export { parseScriptedLine, remedyFor } from './parse-scripted-line.ts';
export type { Operation, RunName, RunStep, ScriptedLine, StageStep } from './scripted-line.ts';
