/**
 * The control plane: the controller's services, and their counterparts on every machine.
 */
export { Calls } from './ports/calls.ts';
export type { ControlCluster } from './ports/cluster.ts';
export {
  type EngineStatus,
  ignoreUnreachable,
  MachineEnded,
  type Machines,
  PEER_RETRY_MS,
} from './ports/machines.ts';
export type { RunMasking, Unrecorded } from './ports/masking.ts';
export { type Peers, PeerUnreachable } from './ports/peers.ts';
export type { ControlPorts } from './ports/ports.ts';
export {
  type Boundaries,
  isAboutNodes,
  type Mark,
  marksOf,
  needsEvents,
  newestFirst,
  type RunFilter,
  type TargetFilter,
} from './ports/run-filter.ts';
export {
  type HistoryPort,
  keepIfLater,
  type LatestRuns,
  type RunPage,
  type RunRecorder,
  type TraceText,
} from './ports/run-history.ts';
export { within } from './ports/within.ts';
export {
  acceptedInvocation,
  type AcceptedInvocation,
  storedResponse,
} from './protocol/accepted-records.ts';
export {
  type Answered,
  ARE_ENDPOINTS_NEEDED,
  CONTROLLER_CLOSING,
  ENDPOINT_ANSWERED,
  machineTopics,
  OPEN_ENDPOINTS,
  type OwnStatus,
  PREPARE_WAIT_MS,
} from './protocol/machine-topics.ts';
export {
  type Definition,
  type DefinitionKind,
  type InvocationTarget,
  makeProgram,
  parseProgram,
  type Program,
  unpublishedId,
  type VersionReference,
} from './protocol/program.ts';
export {
  beginningOf,
  isTrial,
  listed,
  LISTED_LENGTH_MAX,
  parseRuns,
  RECORD_SEPARATOR,
  type RecordedDraft,
  type Retry,
  runPieces,
  type RunRecord,
  runText,
} from './protocol/run-record.ts';
export {
  ARCHIVE_RESPONSE,
  ASSIGN,
  type Assignment,
  AWAIT_RUN,
  CANCEL_ASSIGNED,
  CANCEL_RUN,
  LIST_ASSIGNED,
  LIST_RUNNING,
  LOAD_RESPONSES,
  type RunBatch,
  type RunningQuery,
  RUNS_ENDED,
  SAVE_RESPONSE,
} from './protocol/run-topics.ts';
export { QUESTION_TIMEOUT_MS, type Topic } from './protocol/topic.ts';
export { mapInSlices } from './service/map-in-slices.ts';
export { repeat, type Scope } from './service/repeat.ts';
export { boundReached, boundsOf, SPACE_BOUNDS } from './service/space-bounds.ts';
export { refusalDuringUpgrade, refusalOfLevel, upgradeOf } from './service/upgrade.ts';
