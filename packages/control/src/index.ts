/**
 * The control plane: the controller's services, and their counterparts on every machine.
 */
export { type EventHead, EventLog, type LogFollower, recordOf } from './log/event-log.ts';
export { ReplacedBudget } from './log/replaced-budget.ts';
export type { RunSummary } from './log/run-summaries.ts';
export { Calls } from './ports/calls.ts';
export type { ControlCluster } from './ports/cluster.ts';
export {
  type EngineStatus,
  ignoreUnreachable,
  MachineEnded,
  type Machines,
} from './ports/machines.ts';
export type { RunMasking, Unrecorded } from './ports/masking.ts';
export { type Peers, PeerUnreachable } from './ports/peers.ts';
export type { ControlPorts } from './ports/ports.ts';
export {
  type Boundaries,
  type FilterMark,
  isAboutNodes,
  marksOf,
  newestFirst,
  type RunFilter,
  type TargetFilter,
} from './ports/run-filter.ts';
export {
  type HistoryPort,
  keepIfLater,
  type LatestRuns,
  type RunPage,
  type TraceText,
} from './ports/run-history.ts';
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
  runPieces,
  type RunRecord,
  runText,
} from './protocol/run-record.ts';
export { LIST_ASSIGNED } from './protocol/run-topics.ts';
export type { Topic } from './protocol/topic.ts';
export { AssignedRuns } from './runs/assigned-runs.ts';
export { Assigner } from './runs/assigner.ts';
export { DurableQueue } from './runs/durable-queue.ts';
export {
  type InvocationRecord,
  lengthOfArguments,
  mapArguments,
  outputOf,
  resultsBeside,
  statusOf,
} from './runs/invocation-record.ts';
export {
  type BoundRequest,
  InvocationService,
  type Submission,
} from './runs/invocation-service.ts';
export { KeptResponses } from './runs/kept-responses.ts';
export { RemoteResponses, serveResponses } from './runs/remote-responses.ts';
export { RemoteRuns } from './runs/remote-runs.ts';
export { RunDirectory } from './runs/run-directory.ts';
export { RunReporter } from './runs/run-reporter.ts';
export { mapInSlices } from './service/map-in-slices.ts';
export { boundReached, boundsOf, SPACE_BOUNDS } from './service/space-bounds.ts';
export { refusalDuringUpgrade, refusalOfLevel, upgradeOf } from './service/upgrade.ts';
export { TABLES } from './tables/all-tables.ts';
export type {
  Invitation,
  LeadRecord,
  Question,
  SignIn,
  StoredLesson,
  StoredSolution,
  Votes,
} from './tables/class-records.ts';
export { WRITE_RETRY_MS } from './tables/late-writes.ts';
export type { ApiKey, Mark, Misses, SecretRecord, Wanted } from './tables/records.ts';
export { hasRecordsOf, Table, type TableChanges, type TableCluster } from './tables/table.ts';
export { type Trigger, triggerRecord } from './tables/trigger-record.ts';
