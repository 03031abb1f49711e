/**
 * The public contract: HTTP, the live stream, events, and the views folded from events.
 */
export {
  type ClassAddress,
  classDetail,
  type ClassDetail,
  classExport,
  type ClassExport,
} from './class/class-detail.ts';
export { type ClassUp, type ClassDown } from './class/class-frames.ts';
export {
  classPoll,
  type ClassPoll,
  classPollBody,
  type ClassPollBody,
} from './class/class-poll.ts';
export {
  PEOPLE_MAX,
  invitationPatch,
  type InvitationPatch,
  invitationBody,
  type InvitationBody,
  invitationDetail,
  type InvitationDetail,
  invitationList,
  signInOptions,
  type SignInOptions,
  signInPreviewBody,
  signInPreview,
  type SignInPreview,
} from './class/invitations.ts';
export {
  leadPlace,
  type LeadPlace,
  leadState,
  type LeadState,
  PLACE_LENGTH_MAX,
} from './class/lead.ts';
export {
  lessonBody,
  lessonDetail,
  lessonList,
  lectureDetail,
  lectureList,
  type LectureSummary,
  lectureSummary,
  type LessonSummary,
  type SolutionBody,
  solutionBody,
  type SolutionDetail,
  solutionDetail,
  solutionList,
  solutionsQuery,
  type UploadedLesson,
  uploadedLesson,
} from './class/lessons.ts';
export {
  type InvitedRole,
  mePatch,
  personPatch,
  type PersonPatch,
  personSummary,
  type PersonSummary,
  personList,
} from './class/people.ts';
export { type QuestionStatus, type QuestionState } from './class/question-state.ts';
export {
  questionBody,
  type QuestionBody,
  questionPatch,
  answerBody,
  ANSWERS_MAX,
  type AnswerBody,
  questionDetail,
  type QuestionDetail,
} from './class/questions.ts';
export {
  type AccessRole,
  accessRoles,
  hasRole,
  hasTokenRole,
  type TokenRole,
  tokenRoles,
} from './class/roles.ts';
export { type RoundState, roundState, type RoundsState, type Tap } from './class/round-state.ts';
export {
  type RoundBody,
  roundBody,
  roundList,
  roundPatch,
  shopRepairs,
  type ShopRepairs,
  tapBody,
} from './class/rounds.ts';
export {
  signInBody,
  personalLinkDetail,
  type PersonalLinkDetail,
  personDetail,
  type PersonDetail,
} from './class/sign-in.ts';
export { PREVIEW_LENGTH_MAX } from './events/function-events.ts';
export {
  type CountedRead,
  type EmittedEvent,
  encodedEntry,
  type EncodedEntry,
  entriesOf,
  type EventEntry,
  logEntry,
  type LogEntry,
  publicEventOf,
} from './events/log-entry.ts';
export { mergeFactsOf, operandFactsOf } from './events/merge-facts.ts';
export { HitNumbers, NumberedHits } from './events/hit-numbers.ts';
export {
  type PlainHit,
  type PlainHits,
  readsOfHits,
  type ReadSummary,
} from './events/plain-hits.ts';
export {
  HIT_SEPARATOR,
  isHiddenInRunLines,
  lettersOf,
  lineEvents,
  PLAIN_HIT,
  readCountsOf,
  type ReadOutcome,
  RUN_LINE,
  textOfRunLine,
} from './events/run-line.ts';
export { type EventOfRun, fitsRunLine, RunLineWriter } from './events/run-line-writer.ts';
export type { ReadCandidate } from './events/read-candidate.ts';
export { candidatesOf, isPlainHit, restartCauseOf } from './events/read-facts.ts';
export {
  describeCandidates,
  explainRead,
  explainSiblings,
  isTaken,
  type ReadFacts,
} from './events/read-sentences.ts';
export {
  type EventKind,
  eventKinds,
  eventRecord,
  type EventRecord,
  type RuntimeEvent,
  type TimedEvent,
} from './events/runtime-event.ts';
export {
  counterShare,
  sharesOf,
  siblingCountOf,
  type SiblingPreview,
  siblingPreviewsOf,
  VALUE_PREVIEW_LENGTH_MAX,
  valuePreviewOf,
} from './events/value-preview.ts';
export { isMachineChange } from './events/other-events.ts';
export {
  clusterStatus,
  type ClusterStatus,
  type ComputingStatus,
  condition,
  type Condition,
  droppedRecords,
  type DroppedRecords,
  type FailedStarts,
  compaction,
  type Compaction,
  machineChanged,
  type MachineChanged,
  type MachineStatus,
  readiness,
  type Readiness,
  type SpareStatus,
  workerChanged,
  type WorkerChanged,
  workerStatus,
  type WorkerStatus,
  type CachedKey,
  cachedKey,
  cachedKeyList,
  type CachedKeyPage,
} from './http/cluster.ts';
export {
  type Backlog,
  budgetNamed,
  BUDGETS,
  type BudgetStatus,
  type Readings,
  type Usage,
  WORK,
  workNamed,
  type WorkStatus,
} from './http/budgets.ts';
export { fullestOf } from './http/fullest.ts';
export {
  type ClusterChange,
  clusterChange,
  type ClusterHistory,
  clusterHistory,
  type Outage,
} from './http/cluster-history.ts';
export {
  type Objective,
  objective,
  type ObjectiveStatus,
  type ScalingDecision,
  scalingDecision,
  type ScalingHistory,
  scalingHistory,
  type ScalingSample,
  scalingSample,
  type ScalingSettings,
  type ScalingSettingsBody,
  scalingSettingsBody,
  type ScalingStatus,
  scalingStatus,
  shownObjective,
} from './http/scaling.ts';
export {
  apiKeyBody,
  type ApiKeyBody,
  apiKeyCreated,
  type ApiKeyCreated,
  type ApiKeyDetail,
  apiKeyList,
} from './http/api-keys.ts';
export {
  tokenBody,
  type TokenBody,
  tokenCreated,
  type TokenCreated,
  type TokenDetail,
  tokenList,
} from './class/tokens.ts';
export { keyUsage, type KeyUsage } from './http/usage.ts';
export { forgetBody, type ForgetBody, forgotten, type Forgotten } from './http/forget.ts';
export {
  type OutboundHostList,
  outboundHostList,
  outboundHostsBody,
  secretBody,
  type SecretBody,
  secretDetail,
  type SecretDetail,
  secretList,
} from './http/secrets.ts';
export { dagEdge, dagNode, RUN_TIMEOUT_MS_MAX } from './http/dag-parts.ts';
export {
  dagBody,
  type DagBody,
  dagDetail,
  type DagDetail,
  dagList,
  type DagWarning,
  savedDag,
  type SavedDag,
} from './http/dags.ts';
export {
  type Example,
  exampleInstallBody,
  exampleInstalled,
  type ExampleInstalled,
  exampleList,
} from './http/examples.ts';
export {
  bundle,
  type Bundle,
  bundleBody,
  type BundleBody,
  bundleImported,
  type BundleImported,
  type ConflictChoice,
  conflictChoices,
} from './http/bundles.ts';
export {
  FUNCTION_MEMORY_MB_DEFAULT,
  JAVASCRIPT_MEMORY_MB_MAX,
  PYTHON_MEMORY_MB_MAX,
  PYTHON_MEMORY_MB_DEFAULT,
  FUNCTION_TIMEOUT_MS_DEFAULT,
  functionArtifact,
  type FunctionArtifact,
  functionBody,
  type FunctionBody,
  functionDetail,
  type FunctionDetail,
  functionList,
  functionSaved,
  type FunctionSaved,
  type FunctionSummary,
  SOURCE_LENGTH_MAX,
} from './http/functions.ts';
export {
  BLOB_BYTES_MAX,
  blobLookupsBody,
  type BlobReceived,
  blobReceived,
  BLOBS_MAX,
  blobTable,
  missingBlobs,
  sha256,
} from './http/blobs.ts';
export {
  dagInvocationBody,
  type DagInvocationBody,
  functionInvocationBody,
  type FunctionInvocationBody,
  type HeldBefore,
  type HistoryStatus,
  invocationAccepted,
  type HoldOptions,
  type Rerun,
  concurrentInvocations,
  concurrentInvocationsBody,
  type ConcurrentInvocationsBody,
  namedResumeBody,
  resumeBody,
  invocationList,
  type InvocationPage,
  invocationPatch,
  cancellationBody,
  type CancellationBody,
  cancelledInvocations,
  type Draft,
  invocationProgram,
  type InvocationProgram,
  invocationResult,
  type InvocationResult,
  invocationStatus,
  type InvocationStatus,
  invocationTrace,
  type InvocationTrace,
  type LatestInvocation,
  latestInvocations,
  type RunMarks,
  type RunTotal,
} from './http/invocations.ts';
export { type MoveBody, moveBody, type MovedInvocations, movedInvocations } from './http/moves.ts';
export { type ProjectDetail, projectList } from './http/projects.ts';
export { type HoldDetail, holdDetail, holdList } from './http/holds.ts';
export { groupNodeOf, type RunGroup, type RunGroupList, runGroupList } from './http/run-groups.ts';
export {
  type InputField,
  inputFieldsOf,
  openedFields,
  requestFieldsIn,
} from './values/input-fields.ts';
export {
  blockCallTest,
  CLAIMING_BLOCKS,
  claimKeysOf,
  returnedErrorOf,
} from './events/block-calls.ts';
export { parseBeginning } from './values/json-beginning.ts';
export {
  type RunSummary,
  SUMMARY_KINDS,
  summaryOf,
  type TraceSummary,
} from './events/run-summary.ts';
export { argumentsLine } from './values/arguments-line.ts';
export {
  COUNTED_VERSIONS_MAX,
  keyBody,
  keyDetail,
  type KeyDetail,
  keyHistory,
  type KeyHistory,
  keyList,
  type KeyPage,
  keyPrefixes,
  type KeyPrefixes,
  type KeyRead,
  keySummaries,
  keySummariesBody,
  type KeySummary,
  type KeyVersion,
  type KeyWrite,
  keyWritten,
  type KeyWritten,
} from './http/keys.ts';
export {
  dagTraffic,
  type DagTraffic,
  type SampledEvent,
  type SampledRun,
  draftIdOf,
  TRAFFIC_SECONDS_DEFAULT,
  TRAFFIC_SECONDS_MAX,
  type TrafficJoin,
  type TrafficKey,
  type TrafficNode,
  trafficSelection,
  type TrafficSelection,
  type TrafficVersion,
  trafficWatchName,
} from './http/traffic.ts';
export {
  refusals,
  type Refusals,
  trafficOverview,
  type TrafficOverview,
  type TrafficRow,
} from './http/traffic-overview.ts';
export { functionUsage, type FunctionUsage, type FunctionUsageRow } from './http/function-usage.ts';
export { type KeyReplicas, keyReplicas, keyReplicasBody } from './http/key-replicas.ts';
export { isPathSafeKey } from './http/key-path.ts';
export {
  KEY_LOOKUPS_MAX,
  type KeyLookup,
  keyLookupsBody,
  type KeyState,
  keyStates,
} from './http/key-lookups.ts';
export {
  type CountBody,
  countBody,
  type IndexBody,
  indexBody,
  type IndexDetail,
  indexDetail,
  indexList,
  type QueryBody,
  queryBody,
  queryCount,
  type QueryPage,
  queryPage,
} from './http/queries.ts';
export {
  HELP_PATH,
  problem,
  type Problem,
  problemFor,
  problemOf,
  problemTypes,
} from './http/problem.ts';
export {
  copyBody,
  type CopyBody,
  copyMade,
  type CopyMade,
  spaceBody,
  type SpaceBody,
  spaceDetail,
  type SpaceDetail,
  spaceList,
  candidateList,
  type CandidateList,
} from './http/spaces.ts';
export {
  type HttpTrigger,
  type ScheduleTrigger,
  triggerBody,
  type TriggerBody,
  triggerDetail,
  type TriggerDetail,
  triggerList,
  triggerMethods,
} from './http/triggers.ts';
export {
  deletedList,
  type DeletedList,
  publishDetail,
  type PublishDetail,
  publishList,
  type PublishList,
  renameBody,
  restoreBody,
  versionList,
  type VersionList,
} from './http/versions.ts';
export { unreleasedFieldOf } from './http/unreleased-fields.ts';
export { CONTRACT_VERSION } from './live/contract-version.ts';
export {
  type CommittedWrite,
  committedWriteOf,
  committedWritesOf,
  isRepeatedMerge,
} from './events/committed-write.ts';
export { isReadOf, lastReadsOf, missedKeyOf } from './events/read-skews.ts';
export { type RestingWrite, restingWritesOf, writeSkewBetween } from './events/write-skews.ts';
export {
  hasSeenWrite,
  isUpdate,
  judgeUpdates,
  type UpdateVerdicts,
} from './events/lost-updates.ts';
export { droppedWritesOf, dropsWrite } from './events/dropped-writes.ts';
export { isStaleRead, type ReportedState } from './events/stale-read.ts';
export { down, type Down } from './live/down.ts';
export { up, type Up } from './live/up.ts';
export { callOf, causesOf } from './step/causes.ts';
export { type Conflict, conflictKindsOf, conflictsOf, hasSiblings } from './step/conflicts.ts';
export { causalFutureOf, causalPastOf, chainOf } from './step/happened-before.ts';
export { foldedWaitsOf, waitedUsAt } from './step/folded-waits.ts';
export { heldAt, type Holding, THIS_RUN } from './step/held-at.ts';
export { type KeyThreads, keyThreadsOf } from './step/key-threads.ts';
export { type Staleness, stalenessOf, writesBehind } from './step/read-origin.ts';
export { savedBy } from './step/replicas.ts';
export type { Moment, Step } from './step/steps.ts';
export { type Call, headOf, placeOf, type Timeline, timelineOf } from './step/timeline.ts';
export { compiledOnUse, nested } from './values/compiled-schema.ts';
export { thrownError } from './values/thrown-error.ts';
export {
  compareVersions,
  coversVersion,
  fromVersionVector,
  joinVersions,
  toVersionVector,
  toVersionVectors,
  versionVector,
  type VersionVector,
  type VersionVectors,
} from './values/version-vector.ts';
export { type ClusterView, INVOCATIONS_IN_VIEW_MAX } from './views/cluster-view.ts';
export {
  countMerges,
  countOfOutcome,
  countReads,
  emptyClusterView,
  foldClusterView,
  reduceClusterView,
  RunCursor,
} from './views/fold.ts';
export {
  type InvocationSummary,
  type LogRecord,
  type CallRun,
  type NodeRun,
  nodesAfter,
  type NodeStatus,
  outcomeCountsOf,
  type ReadRecord,
  type RecordOf,
  type RunView,
  type TriggerRecord,
  type WriteRecord,
} from './views/run-view.ts';
export { expiryFactsOf } from './values/expiry.ts';
export {
  type MockResponse,
  mockResponse,
  type RecordedResponse,
  recordedResponse,
} from './http/recorded-response.ts';
export { type RecordedRequest, recordedRequest } from './http/recorded-request.ts';
export type { Project } from './http/project.ts';
export type { HeldBy } from './http/run-limits.ts';
export type { OpenWait } from './values/open-wait.ts';
export {
  invocationEffects,
  type InvocationEffects,
  isRiskyToRepeat,
  type RequestEffect,
  type RequestMismatch,
  retryAsksFirst,
  type WriteEffect,
} from './http/effects.ts';
export {
  type AnswerableWait,
  type EndedWait,
  invocationWaits,
  type InvocationWaits,
  type WaitAnswer,
  type WaitConsequence,
} from './http/waits.ts';
export { missingEvents } from './http/missing-events.ts';
export {
  factsOfQueried,
  isRowOf,
  isScan,
  positionsOfRange,
  prefixOfScan,
} from './events/query-facts.ts';
export {
  isDefinitionPath,
  type Reach,
  reach,
  type ReachQuery,
  reachQuery,
  type ReachRow,
  type ReplayBody,
  replayBody,
  type Replayed,
  replayed,
  REPLAYED_RUNS_DEFAULT,
  type ReplayedRun,
  type ReplayReason,
} from './http/across-runs.ts';
export {
  type ComparedRow,
  type ComparedSide,
  type RunComparison,
  runComparison,
} from './events/run-comparison.ts';
export { compareRuns } from './events/compare-runs.ts';
export { areEqualValues } from './events/incidental.ts';
export {
  factsOfTrace,
  failedResult,
  lastAttemptsIn,
  type RunFact,
  type RunFacts,
  valueOfArguments,
  valueOfKeyPreview,
  valueOfPreview,
  valueOfText,
} from './events/run-facts.ts';
