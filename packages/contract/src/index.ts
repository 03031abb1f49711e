/**
 * What others program against: HTTP, the live stream, events, and the views folded from events.
 */
export { type EmittedEvent, publicEventOf } from './events/emitted-event.ts';
export { PREVIEW_LENGTH_MAX } from './events/function-events.ts';
export type { ReadCandidate } from './events/read-candidate.ts';
export { candidatesOf, isPlainHit, restartCauseOf } from './events/read-facts.ts';
export {
  describeCandidate,
  isTaken,
  explainRead,
  explainSiblings,
} from './events/read-sentences.ts';
export {
  type EventKind,
  eventKinds,
  type EventRecord,
  eventRecord,
  type RuntimeEvent,
  type TimedEvent,
} from './events/runtime-event.ts';
export {
  type CountedRead,
  encodedEntry,
  type EncodedEntry,
  type ReadOutcome,
  type LogEntry,
  logEntry,
} from './events/log-entry.ts';
export {
  siblingCountOf,
  type SiblingPreview,
  siblingPreviewsOf,
  VALUE_PREVIEW_LENGTH_MAX,
  valuePreviewOf,
} from './events/value-preview.ts';
export {
  type ClusterView,
  INVOCATIONS_IN_VIEW_MAX,
  type InvocationView,
} from './events/views/cluster-view.ts';
export {
  countMerges,
  countOfOutcome,
  countReads,
  emptyClusterView,
  foldClusterView,
  reduceClusterView,
} from './events/views/reduce-cluster-view.ts';
export { RunCursor } from './events/views/run-fold.ts';
export {
  type InvocationSummary,
  type LogRecord,
  type NodeRun,
  nodesAfter,
  type NodeStatus,
  outcomeCountsOf,
  outcomeKinds,
  type ReadRecord,
  type RecordOf,
  type RunView,
  type TriggerRecord,
  type WriteRecord,
} from './events/views/run-view.ts';
export {
  cacheStatus,
  type ClusterStatus,
  clusterStatus,
  type ComputingStatus,
  type Condition,
  executorStatus,
  type FailedStarts,
  type SpareStatus,
  workerStatus,
  type WorkerStatus,
  type WorkerChanged,
  workerChanged,
  type DroppedRecords,
  droppedRecords,
  type Readiness,
  readiness,
} from './http/cluster.ts';
export { type DagBody, dagBody, dagDetail, type DagDetail, dagList } from './http/dags.ts';
export {
  type Example,
  exampleInstallBody,
  type ExampleInstalled,
  exampleInstalled,
  exampleList,
} from './http/examples.ts';
export {
  FUNCTION_MEMORY_MB_DEFAULT,
  FUNCTION_TIMEOUT_MS_DEFAULT,
  functionBody,
  type FunctionBody,
  functionDetail,
  type FunctionDetail,
  functionList,
  functionSaved,
  type FunctionSaved,
  type FunctionSummary,
  functionSummary,
} from './http/functions.ts';
export {
  dagInvocationBody,
  type DagInvocationBody,
  functionInvocationBody,
  type FunctionInvocationBody,
  type HeldBefore,
  type HistoryStatus,
  invocationAccepted,
  invocationList,
  type InvocationPage,
  invocationPatch,
  invocationProgram,
  type InvocationProgram,
  invocationResult,
  type InvocationResult,
  invocationStatus,
  type InvocationStatus,
  invocationTrace,
  type InvocationTrace,
} from './http/invocations.ts';
export {
  keyBody,
  keyDetail,
  type KeyDetail,
  type KeyHistory,
  keyHistory,
  keyList,
  type KeyPage,
  type KeyRead,
  type KeyVersion,
  keyWritten,
  type KeyWritten,
} from './http/keys.ts';
export { type Problem, problem, problemTypes } from './http/problem.ts';
export { personDetail, type PersonDetail, signInBody } from './http/sign-in.ts';
export { renameBody, versionList, type VersionList } from './http/versions.ts';
export { type Down, down } from './live/down.ts';
export { PROTOCOL_VERSION } from './live/protocol-version.ts';
export { up, type Up } from './live/up.ts';
export { callOf, causesOf } from './step/causes.ts';
export { chainOf, causalFutureOf, causalPastOf } from './step/happened-before.ts';
export { heldAt, type Holding, THIS_RUN } from './step/held-at.ts';
export { type KeyThreads, keyThreadsOf } from './step/key-threads.ts';
export { type Staleness, stalenessOf, writesBehind } from './step/read-origin.ts';
export type { Moment, Step } from './step/steps.ts';
export { type Call, headOf, type Timeline, timelineOf } from './step/timeline.ts';
export { compiledOnUse, nested } from './values/compiled-schema.ts';
export { thrownError } from './values/thrown-error.ts';
export {
  coversVersion,
  joinVersions,
  toVersionVector,
  toVersionVectors,
  type VersionVector,
  versionVector,
  type VersionVectors,
} from './values/version-vector.ts';
