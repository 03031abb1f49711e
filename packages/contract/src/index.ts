/**
 * The public contract: HTTP, the live stream, events, and the views folded from events.
 */
export {
  type ClassAddress,
  type ClassDetail,
  type ClassExport,
  closeClassRoute,
  exportClassRoute,
  getClassRoute,
} from './class/class-detail.ts';
export { type ClassUp, type ClassDown } from './class/class-frames.ts';
export {
  classPoll,
  type ClassPoll,
  type ClassPollBody,
  pollClassRoute,
} from './class/class-poll.ts';
export {
  changeInvitationRoute,
  createInvitationRoute,
  endInvitationRoute,
  getSignInOptionsRoute,
  type InvitationBody,
  invitationDetail,
  type InvitationDetail,
  type InvitationPatch,
  listInvitationsRoute,
  PEOPLE_MAX,
  previewSignInRoute,
  type SignInOptions,
  type SignInPreview,
} from './class/invitations.ts';
export {
  endLeadRoute,
  getLeadRoute,
  leadPlace,
  type LeadPlace,
  type LeadState,
  PLACE_LENGTH_MAX,
  putLeadRoute,
} from './class/lead.ts';
export {
  addLectureRoute,
  addLessonRoute,
  deleteLectureRoute,
  deleteLessonRoute,
  getLectureRoute,
  getLessonRoute,
  lectureDetail,
  type LectureSummary,
  lessonBody,
  lessonDetail,
  type LessonSummary,
  listLecturesRoute,
  listLessonsRoute,
  listSolutionsRoute,
  putLectureRoute,
  putLessonRoute,
  putSolutionRoute,
  type SolutionBody,
  type SolutionDetail,
  solutionDetail,
  solutionsQuery,
  type UploadedLesson,
} from './class/lessons.ts';
export {
  changePersonRoute,
  type InvitedRole,
  listPeopleRoute,
  type PersonPatch,
  type PersonSummary,
  removePersonRoute,
} from './class/people.ts';
export { type QuestionStatus, type QuestionState } from './class/question-state.ts';
export {
  type AnswerBody,
  answerQuestionRoute,
  ANSWERS_MAX,
  changeQuestionRoute,
  getQuestionRoute,
  openQuestionRoute,
  type QuestionBody,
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
export {
  getRoundRoute,
  type RoundsState,
  type RoundState,
  roundState,
  type Tap,
} from './class/round-state.ts';
export {
  changeRoundRoute,
  getShopRepairsRoute,
  listRoundsRoute,
  openRoundRoute,
  type RoundBody,
  roundBody,
  shopRepairs,
  type ShopRepairs,
  tapRoundRoute,
} from './class/rounds.ts';
export {
  changeMyNameRoute,
  getPersonalLinkRoute,
  getPersonRoute,
  type PersonalLinkDetail,
  personDetail,
  type PersonDetail,
  revokePersonalLinkRoute,
  signInRoute,
  signOutRoute,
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
  addWorkerRoute,
  type CachedKey,
  cachedKey,
  type CachedKeyPage,
  clusterStatus,
  type ClusterStatus,
  compactClusterRoute,
  type Compaction,
  type ComputingStatus,
  condition,
  type Condition,
  drainWorkerRoute,
  dropDamagedRecordsRoute,
  type DroppedRecords,
  type FailedStarts,
  getClusterRoute,
  getHealthRoute,
  getMetricsRoute,
  getReadinessRoute,
  killWorkerRoute,
  listCachedKeysRoute,
  type MachineChanged,
  type MachineStatus,
  type Readiness,
  type SpareStatus,
  stopMachineRoute,
  takeBackupRoute,
  type WorkerChanged,
  workerStatus,
  type WorkerStatus,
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
  getClusterHistoryRoute,
  type Outage,
} from './http/cluster-history.ts';
export type { BodyRoute, Method, Route } from './http/route.ts';
export {
  getScalingHistoryRoute,
  getScalingRoute,
  type Objective,
  objective,
  type ObjectiveStatus,
  putScalingRoute,
  type ScalingDecision,
  scalingDecision,
  type ScalingHistory,
  type ScalingSample,
  scalingSample,
  type ScalingSettings,
  type ScalingSettingsBody,
  type ScalingStatus,
  scalingStatus,
  shownObjective,
} from './http/scaling.ts';
export {
  type ApiKeyBody,
  apiKeyCreated,
  type ApiKeyCreated,
  type ApiKeyDetail,
  apiKeyList,
  createApiKeyRoute,
  deleteApiKeyRoute,
  listApiKeysRoute,
} from './http/api-keys.ts';
export {
  createTokenRoute,
  deleteTokenRoute,
  listTokensRoute,
  type TokenBody,
  tokenCreated,
  type TokenCreated,
  type TokenDetail,
} from './class/tokens.ts';
export { getUsageRoute, type KeyUsage } from './http/usage.ts';
export { type ForgetBody, forgetKeysRoute, type Forgotten } from './http/forget.ts';
export {
  deleteSecretRoute,
  getOutboundHostsRoute,
  getSecretRoute,
  listSecretsRoute,
  type OutboundHostList,
  putOutboundHostsRoute,
  putSecretRoute,
  type SecretBody,
  type SecretDetail,
} from './http/secrets.ts';
export { dagEdge, dagNode, RUN_TIMEOUT_MS_MAX } from './http/dag-parts.ts';
export {
  dagBody,
  type DagBody,
  dagDetail,
  type DagDetail,
  dagList,
  type DagWarning,
  deleteDagRoute,
  getDagRoute,
  getDagVersionRoute,
  listDagsRoute,
  putDagRoute,
  type SavedDag,
} from './http/dags.ts';
export {
  type Example,
  type ExampleInstalled,
  installExampleRoute,
  listExamplesRoute,
} from './http/examples.ts';
export {
  type Bundle,
  bundleBody,
  type BundleBody,
  type BundleImported,
  type ConflictChoice,
  conflictChoices,
  getBundleRoute,
  getDagBundleRoute,
  importBundleRoute,
  restorePublishRoute,
  rollBackRoute,
} from './http/bundles.ts';
export {
  deleteFunctionRoute,
  FUNCTION_MEMORY_MB_DEFAULT,
  FUNCTION_TIMEOUT_MS_DEFAULT,
  type FunctionArtifact,
  functionBody,
  type FunctionBody,
  functionDetail,
  type FunctionDetail,
  type FunctionSaved,
  type FunctionSummary,
  getFunctionArtifactRoute,
  getFunctionRoute,
  getFunctionVersionRoute,
  JAVASCRIPT_MEMORY_MB_MAX,
  listFunctionsRoute,
  putFunctionRoute,
  PYTHON_MEMORY_MB_DEFAULT,
  PYTHON_MEMORY_MB_MAX,
  SOURCE_LENGTH_MAX,
} from './http/functions.ts';
export {
  BLOB_BYTES_MAX,
  type BlobReceived,
  BLOBS_MAX,
  blobTable,
  getBlobRoute,
  lookUpBlobsRoute,
  putBlobRoute,
  sha256,
} from './http/blobs.ts';
export {
  cancelInvocationRoute,
  cancelInvocationsRoute,
  cancellationBody,
  type CancellationBody,
  changeInvocationRoute,
  type ConcurrentInvocationsBody,
  dagInvocationBody,
  type DagInvocationBody,
  type Draft,
  type FunctionInvocationBody,
  getInvocationRoute,
  getProgramRoute,
  getTraceRoute,
  type HeldBefore,
  type HistoryStatus,
  type HoldOptions,
  invocationAccepted,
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
  invokeConcurrentlyRoute,
  invokeDagRoute,
  invokeFunctionRoute,
  type LatestInvocation,
  listInvocationsRoute,
  listLatestInvocationsRoute,
  listRunsOfGroupRoute,
  type Rerun,
  resumeInvocationRoute,
  resumeNamedRoute,
  type RunMarks,
  type RunTotal,
} from './http/invocations.ts';
export { type MoveBody, type MovedInvocations, moveInvocationsRoute } from './http/moves.ts';
export { listProjectsRoute, type ProjectDetail } from './http/projects.ts';
export {
  holdAllRoute,
  holdDagRoute,
  type HoldDetail,
  holdFunctionRoute,
  listHoldsRoute,
  unholdAllRoute,
  unholdDagRoute,
  unholdFunctionRoute,
} from './http/holds.ts';
export {
  groupNodeOf,
  listRunGroupsRoute,
  type RunGroup,
  type RunGroupList,
  runGroupList,
} from './http/run-groups.ts';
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
  deleteKeyRoute,
  getKeyHistoryRoute,
  getKeyRoute,
  keyDetail,
  type KeyDetail,
  type KeyHistory,
  keyList,
  type KeyPage,
  type KeyPrefixes,
  type KeyRead,
  type KeySummary,
  type KeyVersion,
  type KeyWrite,
  type KeyWritten,
  listKeyPrefixesRoute,
  listKeysRoute,
  putKeyRoute,
  summarizeKeysRoute,
} from './http/keys.ts';
export {
  dagTraffic,
  type DagTraffic,
  draftIdOf,
  getDagTrafficRoute,
  getFunctionTrafficRoute,
  type SampledEvent,
  type SampledRun,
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
  getTrafficRoute,
  refusals,
  type Refusals,
  type TrafficOverview,
  type TrafficRow,
} from './http/traffic-overview.ts';
export {
  type FunctionUsage,
  type FunctionUsageRow,
  getFunctionUsageRoute,
} from './http/function-usage.ts';
export {
  deleteKeyReplicasRoute,
  getKeyReplicasRoute,
  type KeyReplicas,
  keyReplicas,
  putKeyReplicasRoute,
} from './http/key-replicas.ts';
export { isPathSafeKey, pathWithoutKey } from './http/key-path.ts';
export {
  KEY_LOOKUPS_MAX,
  type KeyLookup,
  type KeyState,
  keyStates,
  lookUpKeysRoute,
} from './http/key-lookups.ts';
export {
  type CountBody,
  countKeysRoute,
  deleteIndexRoute,
  getIndexRoute,
  type IndexBody,
  type IndexDetail,
  listIndexesRoute,
  putIndexRoute,
  type QueryBody,
  queryKeysRoute,
  type QueryPage,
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
  type CandidateList,
  type CopyBody,
  type CopyMade,
  deleteSpaceRoute,
  getSpaceRoute,
  listCandidatesRoute,
  listSpacesRoute,
  putSpaceRoute,
  type SpaceBody,
  type SpaceDetail,
  takeCopyRoute,
} from './http/spaces.ts';
export {
  deleteTriggerRoute,
  getTriggerRoute,
  type HttpTrigger,
  listTriggersRoute,
  putTriggerRoute,
  type ScheduleTrigger,
  triggerBody,
  type TriggerBody,
  triggerDetail,
  type TriggerDetail,
  triggerMethods,
} from './http/triggers.ts';
export {
  type DeletedList,
  getPublishRoute,
  listDagVersionsRoute,
  listDeletedRoute,
  listFunctionVersionsRoute,
  listPublishesRoute,
  type PublishDetail,
  type PublishList,
  renameDagRoute,
  renameFunctionRoute,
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
  getRecordedResponseRoute,
  type MockResponse,
  mockResponse,
  type RecordedResponse,
  recordedResponse,
} from './http/recorded-response.ts';
export {
  getRecordedRequestRoute,
  type RecordedRequest,
  recordedRequest,
} from './http/recorded-request.ts';
export type { Project } from './http/project.ts';
export type { HeldBy } from './http/run-limits.ts';
export type { OpenWait } from './values/open-wait.ts';
export {
  getEffectsRoute,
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
  getWaitsRoute,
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
  getReachRoute,
  isDefinitionPath,
  type Reach,
  type ReachQuery,
  reachQuery,
  type ReachRow,
  type ReplayBody,
  type Replayed,
  REPLAYED_RUNS_DEFAULT,
  type ReplayedRun,
  type ReplayReason,
  compareInvocationsRoute,
  replayRunsRoute,
} from './http/across-runs.ts';
export {
  type ComparedRow,
  type ComparedSide,
  type RunComparison,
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
