/**
 * The typed client for the HTTP API and the live stream, for Node and browsers.
 */
export {
  type ApiRequest,
  type ApiResult,
  type Client,
  type ClientOptions,
  createClient,
  type IdempotentOptions,
  type Precondition,
  type RequestOptions,
  type WriteOptions,
} from './http/client.ts';
export { proxyProblem } from './http/proxy-problem.ts';
export { type PageQuery, type Query, queryText } from './http/query.ts';
export {
  ifUnchanged,
  isConflict,
  orAbsent,
  ProblemError,
  type Seen,
  unwrap,
} from './http/results.ts';
export { type RetryOptions, withRetries } from './http/retries.ts';
export { type Connection, type ConnectionStatus, isCurrent } from './live/connection.ts';
export { type ConnectionStore, LiveStream, type LiveStreamOptions } from './live/live-stream.ts';
export { createApiKey, deleteApiKey, listApiKeys } from './routes/api-keys.ts';
export { createToken, deleteToken, listTokens } from './routes/tokens.ts';
export { listProjects } from './routes/projects.ts';
export { getUsage } from './routes/usage.ts';
export { forget } from './routes/forget.ts';
export {
  deleteSecret,
  getOutboundHostList,
  getOutboundHosts,
  getSecret,
  listSecrets,
  putOutboundHosts,
  putSecret,
} from './routes/secrets.ts';
export { takeBackup } from './routes/backups.ts';
export { getBlob, lookUpBlobs, putBlob } from './routes/blobs.ts';
export {
  addWorker,
  drainWorker,
  compactCluster,
  dropDamagedRecords,
  getCluster,
  getClusterHistory,
  killMachine,
  killWorker,
  stopMachine,
  listCachedKeys,
} from './routes/cluster.ts';
export { getScaling, getScalingHistory, putScaling } from './routes/scaling.ts';
export {
  deleteDag,
  getDag,
  getDagTraffic,
  getDagVersion,
  getPublish,
  listDags,
  listDagVersions,
  listPublishes,
  putDag,
  renameDag,
  restorePublish,
} from './routes/dags.ts';
export {
  getBundle,
  getDagBundle,
  importBundle,
  previewBundle,
  rollBack,
} from './routes/bundles.ts';
export { installExample, listExamples } from './routes/examples.ts';
export {
  deleteFunction,
  getFunction,
  getFunctionArtifact,
  getFunctionVersion,
  listFunctions,
  listFunctionVersions,
  previewFunction,
  putFunction,
  renameFunction,
} from './routes/functions.ts';
export { deleteHold, type HoldTarget, listHolds, putHold } from './routes/holds.ts';
export { getHealth, getMetrics, getReadiness } from './routes/health.ts';
export {
  cancelInvocation,
  cancelInvocations,
  moveInvocations,
  getInvocation,
  getProgram,
  getRecordedRequest,
  getRecordedResponse,
  getEffects,
  getTrace,
  getWaits,
  type InvocationQuery,
  invokeDag,
  invokeDagConcurrently,
  invokeDagUntilWait,
  resumeByName,
  resumeInvocation,
  invokeFunction,
  listInvocations,
  listLatestInvocations,
  listRunGroups,
  listRunsOfGroup,
  dismissInvocation,
  pinInvocation,
  startDag,
  startFunction,
} from './routes/invocations.ts';
export {
  deleteKey,
  getKey,
  getKeyHistory,
  type KeyQuery,
  listKeyPrefixes,
  listKeys,
  putKey,
  summarizeKeys,
} from './routes/keys.ts';
export { listDeleted, type OfDeleted } from './routes/deleted.ts';
export { deleteKeyReplicas, getKeyReplicas, putKeyReplicas } from './routes/key-replicas.ts';
export {
  countKeys,
  deleteIndex,
  getIndex,
  listIndexes,
  putIndex,
  queryKeys,
} from './routes/queries.ts';
export { compareInvocations, getReach, replayRuns } from './routes/across-runs.ts';
export { lookUpKeys } from './routes/key-lookups.ts';
export {
  changeInvitation,
  createInvitation,
  endInvitation,
  getSignInOptions,
  listInvitations,
  previewSignIn,
} from './routes/invitations.ts';
export { changeMyName, changePerson, listPeople, removePerson } from './routes/people.ts';
export {
  answerQuestion,
  getQuestion,
  openQuestion,
  setQuestionStatus,
} from './routes/questions.ts';
export {
  closeClass,
  endLead,
  exportClass,
  getClass,
  getLead,
  pollClass,
  putLead,
} from './routes/class.ts';
export {
  closeRound,
  getRound,
  getShopRepairs,
  listRounds,
  openRound,
  tapRound,
} from './routes/rounds.ts';
export {
  getPerson,
  getPersonalLink,
  revokePersonalLink,
  signIn,
  signOut,
} from './routes/sign-in.ts';
export {
  deleteSpace,
  getSpace,
  listCandidates,
  listSpaces,
  previewCopy,
  putSpace,
  takeCopy,
} from './routes/spaces.ts';
export { getFunctionUsage } from './routes/function-usage.ts';
export { getFunctionTraffic, getTraffic } from './routes/traffic.ts';
export { deleteTrigger, getTrigger, listTriggers, putTrigger } from './routes/triggers.ts';
export { Session, type SessionOptions } from './session.ts';
export type {
  Method,
  AnswerBody,
  ApiKeyBody,
  ApiKeyCreated,
  ApiKeyDetail,
  ForgetBody,
  Forgotten,
  KeyUsage,
  TokenBody,
  TokenCreated,
  TokenDetail,
  SecretBody,
  SecretDetail,
  ClassDetail,
  ClassExport,
  ClusterStatus,
  CopyBody,
  CopyMade,
  DagBody,
  DagDetail,
  DagInvocationBody,
  Down,
  DroppedRecords,
  EventRecord,
  Example,
  ExampleInstalled,
  FunctionBody,
  FunctionDetail,
  FunctionInvocationBody,
  FunctionSaved,
  FunctionSummary,
  InvitationBody,
  InvitationDetail,
  InvitationPatch,
  InvocationPage,
  InvocationProgram,
  InvocationResult,
  InvocationStatus,
  InvocationTrace,
  KeyDetail,
  KeyHistory,
  KeyPage,
  KeyReplicas,
  KeyWritten,
  LeadPlace,
  LeadState,
  PersonDetail,
  PersonPatch,
  PersonSummary,
  Problem,
  QuestionBody,
  QuestionDetail,
  QuestionStatus,
  Readiness,
  SavedDag,
  SignInOptions,
  SignInPreview,
  SpaceBody,
  SpaceDetail,
  TriggerBody,
  PublishDetail,
  PublishList,
  TriggerDetail,
  VersionList,
  DeletedList,
  WorkerChanged,
} from '@stormglass/contract';
export {
  addLecture,
  deleteLecture,
  getLecture,
  listLectures,
  putLecture,
} from './routes/lectures.ts';
export {
  addLesson,
  deleteLesson,
  exportSolutions,
  getLesson,
  listLessons,
  listSolutions,
  putLesson,
  putSolution,
} from './routes/lessons.ts';
export { readingReferences, withReferences } from './references.ts';
