/**
 * Scripted schedules, for lessons. This entry loads neither the checkers nor the Lab's functions.
 */
export { replicaOfWorker } from '../cluster/steered-replicas.ts';
export { playScripted, type ScriptedPlay } from './play-scripted.ts';
export { seenIn } from './scripted-scenario.ts';
export {
  isStep,
  isWorkerName,
  keysOf,
  type Line,
  parseLine,
  type RunLine,
  ScheduleError,
  scheduleOf,
  type ScriptedRun,
  type ScriptedSchedule,
  type SourceLine,
  sourceLines,
  type StageLine,
} from './scripted-schedule.ts';
export { ringOf, ringSharesOf } from './stage-steps.ts';
export type { Access, Turn } from './turn-recorder.ts';
