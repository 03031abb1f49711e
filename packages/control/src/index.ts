/**
 * The control plane: the controller's services, and their counterparts on every machine.
 */
export type { Batch } from './batches/batch-writer.ts';
export { BundleImporter } from './batches/bundle-importer.ts';
export {
  differencesOf,
  findPublish,
  loadFunctionsOf,
  type Publish,
  publishesOf,
} from './batches/publishes.ts';
export { noSuchPublish } from './batches/restore-publish.ts';
export { bundledDag, bundledFunction, bundledTrigger, byName } from './batches/bundled-bodies.ts';
export { Copies, type Original } from './batches/copies.ts';
export { blobsOfNewest, findNeededBlobs } from './batches/needed-blobs.ts';
export { changeAdding } from './batches/deploy-history.ts';
export { withinLimits } from './batches/deploy-notes.ts';
export { bytesOfKeys, type KeyValue, keyValueOf } from './batches/key-values.ts';
export { secretsNamedBy } from './batches/secret-names.ts';
export { bindDagArguments } from './catalog/bind-arguments.ts';
export { Catalog, emptyDag, invalidName, notFound, NOUNS } from './catalog/catalog.ts';
export { Definitions, etagOfDefinition, idOf, referenceTo } from './catalog/definitions.ts';
export {
  type DagDraft,
  draftOf,
  type FunctionDraft,
  withCallees,
  withHandler,
  haveOneRuntime,
  withLimitsOf,
} from './catalog/drafts.ts';
export { foldEqual, graphOf, haveEqualCode } from './catalog/equal-versions.ts';
export type {
  DraftOptions,
  FunctionDrafter,
  FunctionLoader,
  FunctionWarmer,
} from './catalog/function-ports.ts';
export { reachOf } from './catalog/invoked-names.ts';
export { projectOf, projectTextOf, withProject } from './catalog/function-project.ts';
export type { Skipped } from './log/closed-backlog.ts';
export {
  type ClosedGroup,
  closeEvents,
  type EventPacker,
  groupOf,
  openBatches,
} from './log/closed-group.ts';
export {
  type EventHead,
  EventLog,
  type LogFollower,
  recordOf,
  type TextRing,
} from './log/event-log.ts';
export { EventRouter } from './log/event-router.ts';
export { JointLog, type MarkedLinks } from './log/joint-log.ts';
export { ReplacedBudget } from './log/replaced-budget.ts';
export type { RunSummary } from './log/run-summaries.ts';
export { SharedLog } from './log/shared-log.ts';
export { Calls } from './ports/calls.ts';
export { type ControlCluster, type Disk, lastingMsOf, NO_DISK } from './ports/cluster.ts';
export type { Endpoints } from './ports/endpoints.ts';
export { type EngineStatus, MachineEnded, type Machines } from './ports/machines.ts';
export { soleMachine } from './ports/sole-machine.ts';
export type { RunMasking, Unrecorded } from './ports/masking.ts';
export { type Peers, PeerUnreachable } from './ports/peers.ts';
export type { ControlPorts } from './ports/ports.ts';
export {
  type Boundaries,
  type FilterMark,
  isAboutNodes,
  isOfOrigin,
  isOfPeriod,
  isOneOf,
  marksOf,
  newestFirst,
  partsAmong,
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
export type { ScalingClock } from './ports/scaling-clock.ts';
export type { QueueBudgets } from './runs/dispatch.ts';
export { within } from './ports/within.ts';
export type { ClosedRuns, RunBounds } from './protocol/closed-batches.ts';
export { machineOfInvocation, periodOfInvocation } from './protocol/invocation-id.ts';
export type { LogItem } from './protocol/log-items.ts';
export {
  type Answered,
  ARE_ENDPOINTS_NEEDED,
  CONTROLLER_CLOSING,
  ENDPOINT_ANSWERED,
  machineTopics,
  OPEN_ENDPOINTS,
  type OwnStatus,
  PREPARE_WAIT_MS,
  TOKEN_USED,
  WARM_FUNCTIONS,
} from './protocol/machine-topics.ts';
export {
  type Definition,
  type DefinitionKind,
  type InvocationTarget,
  makeProgram,
  parseProgram,
  partsOf,
  type Program,
  unpublishedId,
  type VersionReference,
  withoutInvoked,
} from './protocol/program.ts';
export {
  beginningOf,
  hasRunEnded,
  hasRunFailed,
  lacksShownArguments,
  isTrial,
  listed,
  LISTED_LENGTH_MAX,
  SEARCHED_ARGUMENTS_LENGTH_MAX,
  parseRuns,
  RECORD_SEPARATOR,
  runPieces,
  NOT_KEPT,
  type RunRecord,
  runText,
} from './protocol/run-record.ts';
export type { Verdict } from './protocol/scaling-topics.ts';
export {
  CHANGE_TOPICS,
  OUTAGE_TOPICS,
  type OutageReport,
  type TimedCall,
} from './protocol/shared-log-topics.ts';
export type { Topic } from './protocol/topic.ts';
export type { BoundRequest } from './runs/bound-request.ts';
export type { Submission } from './runs/calls.ts';
export { Dispatch } from './runs/dispatch.ts';
export {
  type InvocationRecord,
  mapArguments,
  outputOf,
  resultsBeside,
  statusOf,
} from './runs/invocation-record.ts';
export { InvocationService } from './runs/invocation-service.ts';
export { isUnsettled } from './directory/cancel-failed.ts';
export { effectsOf } from './effects/effects.ts';
export { parseArchived } from './responses/kept-responses.ts';
export {
  type Family,
  jsonOrNothing,
  lacksCheckpoint,
  type TracedRun,
  withCountedAttempts,
  withMovedNodes,
} from './effects/traced-run.ts';
export { writesOf } from './effects/writes.ts';
export { hasWaitAt, type LateResume, unknownWait } from './runs/waits.ts';
export { Autoscaler } from './scaling/autoscaler.ts';
export { MachineScaling } from './scaling/machine-scaling.ts';
export { isoTimeOf, parseTime } from './service/calendar.ts';
export { hasSuccessor } from './service/hand-over.ts';
export { isRecord, isReference, shown } from './service/json-values.ts';
export { mapInSlices } from './service/map-in-slices.ts';
export { originOf } from './service/origin.ts';
export { repeat, sleep } from './service/repeat.ts';
export { listening, type Service, ServiceList } from './service/service.ts';
export { boundReached, boundsOf, SPACE_BOUNDS } from './service/space-bounds.ts';
export { termStore } from './service/term-store.ts';
export { namesInvokedBy } from './catalog/invoked-names.ts';
export { findDagWarnings } from './catalog/dag-warnings.ts';
export { refusalOfDeclarations } from './batches/ineffective-refusal.ts';
export { refusalUnlessSpoken, upgradeOf } from './service/upgrade.ts';
export { following, makeSpaceControl, type SpaceControl } from './spaces/space-control.ts';
export { SpaceDirectory } from './spaces/space-directory.ts';
export { type ManagedServices, SpaceLife } from './spaces/space-life.ts';
export {
  CLASS_SPACE,
  SPACE_DATA_PREFIX,
  spaceNotFound,
  type SpaceRecord,
  storeOfSpace,
  storePrefixOf,
} from './spaces/space-record.ts';
export { RECORDS, TABLES } from './tables/all-tables.ts';
export type {
  Invitation,
  LeadRecord,
  Question,
  Round,
  SignIn,
  StoredLesson,
  StoredSolution,
  TapRecord,
  Votes,
} from './tables/class-records.ts';
export { WRITE_RETRY_MS } from './tables/late-writes.ts';
export type { ApiKey, SecretRecord } from './tables/records.ts';
export { Table, type TableCluster } from './tables/table.ts';
export type { Trigger } from './tables/trigger-record.ts';
export { isApiKeySecret } from './triggers/api-keys.ts';
export type { NamedBody } from './triggers/check-trigger.ts';
export { deliverNotes, type InSpace } from './triggers/note-delivery.ts';
export {
  ARGUMENTS_BYTES_MAX,
  ARGUMENTS_TOO_LARGE,
  bindPorts,
  fillPorts,
  type OpenPorts,
  type Port,
  type PortValues,
} from './triggers/open-ports.ts';
export {
  decodeSegment,
  isReserved,
  LAMBDA_SEGMENT,
  parsePath,
  RESUME_SEGMENT,
  type Segment,
  SPACES_SEGMENT,
  splitPath,
} from './triggers/path-pattern.ts';
export { maskLinks } from './triggers/link-text.ts';
export { warningsOfIndex } from './batches/index-warnings.ts';
export { warningsOfIgnored } from './triggers/closed-ports.ts';
export { parseRequestPath } from './triggers/request-path.ts';
export { sweepDeliveries } from './triggers/sweep-deliveries.ts';
export { triggerNotFound } from './triggers/triggers.ts';
export type { CountedGroup } from './directory/run-groups.ts';
export type { FailedMember, FailurePage } from './ports/run-history.ts';
export { groupIdOf, memberOfConcern, membersOf } from './protocol/run-groups.ts';
export type { HoldScope } from './runs/holds.ts';
export { holdAllSpaces } from './spaces/hold-all-spaces.ts';
export { asRefusedValue, isRefusedValue } from './protocol/run-groups.ts';
export { needsPerson } from './runs/failure-notices.ts';
export type { NamedToken } from './tables/records.ts';
export type { ForgetIntent } from './tables/change-records.ts';
export { retryIdOf } from './runs/retry-links.ts';
export {
  bindRun,
  type BoundDraft,
  type Requested,
  requestRun,
  type RunBody,
  type RunCaller,
} from './requests/request-run.ts';
export { asDelivery } from './requests/as-delivery.ts';
export { responseRulesOf } from './requests/response-rules.ts';
export { OTHER_CONTENT } from './runs/inherited-requests.ts';
export { Replays } from './replay/replays.ts';
export type { Past, PastState } from './replay/past.ts';
export { codeDigestOf } from './replay/code-digest.ts';
export { textOfBody } from './replay/replayed-requests.ts';
export { shownRun } from './protocol/shown-records.ts';
export { argumentsText } from './runs/invocation-record.ts';
