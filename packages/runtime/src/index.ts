/**
 * The runtime's public exports: the roles, and the ports that they depend on.
 */
export { type InvokedVersion, invokedVersions, joinInvoked } from './schemas/invoked-versions.ts';
export { Cache, type CacheStatistics } from './cache/cache.ts';
export type { WriteClocks } from './cache/writer.ts';
export { compactedEvent } from './cluster/compaction.ts';
export { createMachine } from './cluster/create-machine.ts';
export type {
  Bootstrap,
  Machine,
  MachineOptions,
  MachineWaits,
  ReadyMachine,
} from './cluster/machine.ts';
export {
  createServerRoles,
  type ServerRoles,
  type ServerRolesOptions,
} from './cluster/server-roles.ts';
export { recordCheckOf } from './storage/records/record-codecs.ts';
export { createWorkerRoles, type WorkerSetup } from './cluster/worker-roles.ts';
export { FLUSH_NOT_SERIALIZABLE } from './executor/cloud/flushes.ts';
export { tooDeep } from './executor/nested/invokes.ts';
export { stillSideBySide, updatedAfterFlush } from './scheduler/life-cycle/lost-validations.ts';
export { Executor } from './executor/executor.ts';
export { Gateway, type SpaceUsage } from './gateway/gateway.ts';
export {
  type InvocationRequest,
  pathOfTarget,
  runOptionsOf,
} from './gateway/invocation-request.ts';
export {
  type ActedNode,
  keptFamily,
  parseFamilyKeys,
  type SentKeys,
} from './protocol/values/family-keys.ts';
export { SentLists } from './gateway/sent-lists.ts';
export { SentRequests } from './gateway/sent-requests.ts';
export { KeyedRequests } from './gateway/judge/keyed-requests.ts';
export { RequestAccount } from './gateway/judge/request-account.ts';
export {
  isMarkOfRepeat,
  marksOfFindings,
  textOfMark,
  withRemedyOfEnd,
} from './protocol/values/request-findings.ts';
export {
  attemptTagOf,
  keyedRequest,
  maskKeyedRequests,
  NO_KEYED_REQUESTS,
  parseKeyedRequests,
  requestClaim,
  tryNumberOf,
  UNKNOWN_KEYED_REQUESTS,
  joinKeyedRequests,
  withDryRunRequests,
  type RequestMark,
} from './protocol/values/keyed-requests.ts';
export {
  EMPTY_REQUEST_LOG,
  keptRequestLog,
  keyKindOf,
  listOfRequests,
  type SegmentRequests,
  withSegmentRequests,
} from './protocol/values/request-log.ts';
export { indexesToAdd, type IndexState } from './gateway/space-indexes.ts';
export type { SpaceGateway } from './gateway/space-gateway.ts';
export type { KeyWrite } from './gateway/key-writer.ts';
export {
  acceptedIdentity,
  identityAfterTimeOut,
  INCLUDING_EXPIRED,
  isKeyOfEndpoint,
  isSuccessfulAnswer,
  keyAfterFailure,
  isOpenTimeOut,
  mayBeOfCall,
  differingParts,
  ENDPOINT_KEY_PREFIX,
  identifyRequest,
  isFact,
  keyReused,
  CONTENT_PART,
  DELIVERY_PART,
  hasDeclaredId,
  hasOtherContent,
  OF_DECLARED_ID,
  responseStatusOf,
  READER_PART,
} from './idempotency/request-identity.ts';
export {
  ANSWER_TTL_MS,
  CLOCK_JUMP_WAIT_MS,
  CLOCK_OFF_MS_MIN,
  ATTEMPT_LEASE_MS,
  BUSY_REPORT_TTL_MS,
  BYTES_PER_TURN_MAX,
  DECODED_LENGTH_MIN,
  ATTEMPTS_MAX,
  ENDED_ATTEMPTS_MAX,
  LOST_VALIDATIONS_MAX,
  ENGINE_STORE_TIMEOUT_MS,
  INVOCATION_TIMEOUT_MS_DEFAULT,
  INVOCATION_TIMEOUT_MS_MAX,
  QUEUE_MS_DEFAULT,
  INVOCATIONS_MAX,
  KEY_BYTES_MAX,
  LEASE_SWEEP_MS,
  MEMBERS_PER_TURN_MAX,
  RECEIPT_TIMEOUT_MS,
  REGISTRATION_PACE,
  type AnswerBudgets,
  type DeltaSizes,
  type RegistrationPace,
  RESULTS_LENGTH_MAX,
  RUN_SWEEP_MS,
  EXPIRY_WAIT_MS_MAX,
  LOCK_EXTENSION_MS,
  REQUEST_RETRY_MS,
  STORAGE_NODES_DEFAULT,
  runLimitsOf,
  UTILISATION_PERIOD_MS,
  COMPACTION_GRACE_MS,
  hasRoomForMail,
  MAIL_BACKLOG_BYTES_MAX,
  PUSH_BACKLOG_BYTES_MAX,
  STORE_TIMEOUT_MS,
  ATTEMPT_TIMEOUT_MS_DEFAULT,
  PROCESS_PAUSE_MS_MIN,
  LOST_VALIDATIONS_WITH_REQUESTS_MAX,
  WATCH_RENEW_MS,
  MARKED_CASES_MAX,
} from './limits.ts';
export { sequenceOf } from './executor/attempt/neighbours.ts';
export { linkCodec, LinkDecoder, LinkEncoder, type LinkSide } from './link/link-codec.ts';
export { LINK_LIMITS, type LinkLimits } from './link/link-limits.ts';
export { LinkTransport, workerOfAddress } from './link/link-transport.ts';
export { FrameParts } from './link/session-parts.ts';
export type { ClusterView, Holder, MachineView } from './membership/cluster-view.ts';
export {
  type ClusterState,
  memberlessState,
  readClusterState,
  stateText,
  storageIdsOf,
} from './membership/cluster-state.ts';
export type { MachineEnd } from './membership/machine-end.ts';
export type { EngineMeter } from './membership/engine-stores.ts';
export { diskCodecs, type DiskCodecs } from './memory/disk-codecs.ts';
export { type MemoryEngine, memoryEngine } from './memory/memory-engine.ts';
export { memoryStore } from './memory/memory-store.ts';
export { plainDataCodec } from './memory/plain-data-codec.ts';
export { referenceCodec } from './memory/reference-codec.ts';
export { canonicalText, isPlainObject } from './memory/plain-data.ts';
export {
  CausalKnowledge,
  type Causes,
  SERVER_SOURCE,
  type Source,
  SentCauses,
  workerSource,
} from './messaging/causal-knowledge.ts';
export { CausalMerge } from './messaging/causal-merge.ts';
export {
  type ClusterPlan,
  type ObjectiveState,
  PEAK_WINDOW_MS,
  PLAN_PERIOD_MS,
  planCluster,
  waitingChance,
} from './policy/plan-cluster.ts';
export { CALM_MS, planReplicas, WRITE_COST_MS } from './policy/plan-replicas.ts';
export { type Clock, latestMsOf } from './ports/clock.ts';
export { ServerClock } from './time/server-clock.ts';
export { type SavedTime, Timekeeper, WALL_MS_MAX } from './time/timekeeper.ts';
export type { Codec } from './ports/codec.ts';
export {
  type Batch,
  CONTROLLER,
  type Engine,
  EngineFailure,
  type EngineRange,
  type EngineView,
  type StoreName,
  type StorePosition,
} from './ports/engine.ts';
export type { EventSink } from './ports/event-sink.ts';
export type {
  CallListener,
  EarlierClock,
  Repeatable,
  FunctionCall,
  NextCall,
  FunctionHost,
  Chunk,
  CloudReply,
  CloudRequest,
  Outcome,
  WarmOutcome,
  WarmRequest,
} from './ports/function-host.ts';
export type {
  MachineNetwork,
  MachineNetworkListener,
  MachinePeer,
} from './ports/machine-network.ts';
export type {
  FetchErrorCode,
  HeaderList,
  Outbound,
  OutboundLimits,
  OutboundRequest,
  OutboundResponse,
  OutboundResult,
} from './ports/outbound.ts';
export type { Ownership } from './ports/ownership.ts';
export type { Ports } from './ports/ports.ts';
export type { Random } from './ports/random.ts';
export {
  failureOfRefusal,
  ignoreRefusal,
  skipDamaged,
  type Store,
  type StoreEntry,
  type StoreRange,
  StoreRefusal,
  scanPages,
  type StoreGroup,
  type StorePart,
} from './ports/store.ts';
export type { Cancel, Timers } from './ports/timers.ts';
export type { Address, Role, Transport } from './ports/transport.ts';
export type { DecodedValue, DecodedValues, ValueDecoder } from './ports/value-decoder.ts';
export {
  cacheAddress,
  CLIENT,
  executorAddress,
  parseAddress,
  SCHEDULER,
  storageAddress,
} from './protocol/address.ts';
export type { LinkFrame, LinkFrameOf, Peer, WorkerStats } from './protocol/link-frame.ts';
export {
  type LeaseNotice,
  leaseNotice,
  type LeaseRequest,
  leaseRequest,
  leaseUsage,
} from './protocol/python-lease.ts';
export {
  helloAnswer,
  logBatch,
  logSummary,
  MACHINE_LINK_VERSION,
  type MachineFrame,
  type MachineHello,
  machineHello,
  machineMismatch,
  ownMachineFrame,
  type PeerFrame,
  type ReplacedValue,
} from './protocol/machine-frame.ts';
export type { RegistryView } from './gateway/registry-copy.ts';
export { answersOfGet, keysOfGet } from './protocol/get-keys.ts';
export { type MessageOf, type RoleMessage, roleMessage } from './protocol/role-message.ts';
export {
  PROTOCOL_VERSION,
  PROTOCOL_VERSION_MIN,
  protocolMismatch,
} from './protocol/protocol-version.ts';
export { threadReport, type ThreadReport } from './protocol/thread-report.ts';
export type { WriteOperation } from './protocol/to-cache.ts';
export { type Argument, type ArgumentMap } from './protocol/to-executor.ts';
export { workerStatusMessage } from './protocol/to-scheduler.ts';
export { capsule } from './protocol/values/capsule.ts';
export { resultsOfCalls } from './protocol/values/item-results.ts';
export { isPlatformFault } from './protocol/values/failure.ts';
export { isTransient } from './scheduler/state/external-effects.ts';
export { earlierAttempts } from './protocol/values/restart-reason.ts';
export type { RegistryChange } from './protocol/values/registry-change.ts';
export { type InvocationAnswer, type RequestIdentity } from './protocol/values/request-identity.ts';
export type { PlaceAttempt } from './scheduler/placement/placer.ts';
export { Scheduler } from './scheduler/scheduler.ts';
export { poolBy } from './scheduler/workers/worker-pool.ts';
export { Journal } from './storage/journal/journal.ts';
export { outdatedChanges } from './storage/journal/outdated-changes.ts';
export { replayJournal } from './storage/journal/replay-journal.ts';
export {
  APPLIED_KEY,
  decodeJournalRecord,
  JOURNAL_PREFIX,
} from './storage/records/journal-record.ts';
export { TALLY_KEY } from './storage/records/tally-record.ts';
export { HashRing } from './storage/hash-ring.ts';
export { readStart, startEntry } from './storage/records/last-start.ts';
export { StorageNode } from './storage/storage-node.ts';
export {
  DELETED_PREFIX,
  describeStoreKey,
  isLeftOver,
  isUserStoreKey,
  parseReplicaKey,
  parseStoreKey,
  REPLICA_PREFIX,
  replicaValueKeyOf,
  storeKeyOf,
  NOTE_PREFIX,
  USER_PREFIX,
  withoutLayer,
} from './storage/records/store-key.ts';
export { joinLayers, layerKeysOf } from './storage/values/value-layers.ts';
export { parseStoredCapsule, type StoredCapsule } from './storage/records/stored-capsule.ts';
export { collectionText, isLargeCollection } from './turns/collection-texts.ts';
export { runningTimers, processPauseMeter } from './turns/running-time.ts';
export { runsOf } from './turns/pieces.ts';
export { Lane, TurnQueue } from './turns/turn-queue.ts';
export { storedDag, storedFunction } from './storage/records/definitions.ts';
export {
  storedAnswer,
  storedIdentity,
  storedOutcomes,
} from './storage/records/idempotency-record.ts';
export { STORAGE_VERSION, STORAGE_VERSION_UNMARKED } from './storage/records/storage-version.ts';
export {
  readLastStart,
  type ReadableStore,
  repartitionRecords,
} from './storage/terms/repartition.ts';
export type {
  FetchOrigin,
  FetchService,
  ResponseRecord,
  ResponseKeeper,
  SentRequest,
} from './ports/fetch-service.ts';
export { readableSecrets, isConnectionHeader, isSafeRequest } from './protocol/values/outbound.ts';
export { type Hold, hold } from './protocol/values/hold.ts';
export { mocksFor, outcomeOfMock } from './gateway/mock-responses.ts';
export type {
  FetchOutcome,
  FetchRequest,
  HmacRequest,
  ReadableSecrets,
} from './protocol/values/outbound.ts';
export type { ReplicaFor } from './scheduler/commit/replica-routes.ts';
export type { BroughtDefinitions } from './protocol/values/dag.ts';
export {
  endOfWait,
  type Given,
  type GivenOutcomes,
  lengthOfGiven,
  parseKeptGiven,
  STATE,
} from './protocol/values/given.ts';
export {
  begunIn,
  keptGiven,
  type LoadedParts,
  loadedParts,
  PARTS_UNAVAILABLE,
  partsOf,
  spillResults,
} from './protocol/values/item-results.ts';
export {
  alreadyResumed,
  atCheckpoint,
  dueMsOf,
  nextSegment,
  type Progress,
  type Resume,
  waitsIn,
  type EarlyRule,
  withResume,
  withResumeOfRound,
} from './idempotency/next-segment.ts';
export { isNoteId, noteIdOf } from './messaging/note-id.ts';
export type { Note, NoteCursor } from './protocol/values/note.ts';
export type { ChangeNote, SignalNote, StartNote, Watch } from './schemas/notes.ts';
export type { KeyState } from './gateway/watched-keys.ts';
export type { ChunkListener, OpenResponse } from './ports/fetch-service.ts';
export type { SentChunk } from './protocol/values/outbound.ts';
export { NOT_THE_SINK } from './executor/cloud/call-commits.ts';
export { isWithin, type KeyBounds, keysWithin, leastKeyOf, orderOf } from './ports/store.ts';
export { replyOfQuery, replyOfQueryFailure } from './executor/cloud/call-queries.ts';
export { responseRules } from './schemas/response-rules.ts';
export { expiryText } from './executor/cloud/kept-expiry.ts';
export { type Addition, speaks } from './protocol/additions.ts';
export { hostOfUrl } from './protocol/values/outbound.ts';
export { earlyPathsIn, sentPathOf } from './idempotency/early-values.ts';
export { functionUse, type FunctionUse } from './protocol/values/function-use.ts';
export { ENDED_BEFORE_INTENT } from './ports/fetch-service.ts';
export { isUnknownOutcome } from './messaging/repeated-write.ts';
export { UNCONFIRMED_COMMIT } from './scheduler/state/external-effects.ts';
export {
  addClocks,
  type CallClocks,
  callClocks,
  clockReadings,
  type ClockReadings,
} from './protocol/values/clock-readings.ts';
export { taggedDigits } from './protocol/values/drawn-uuids.ts';
export { answeredIn, lostWorkIn } from './protocol/values/receipts.ts';
export { idOfRequest } from './gateway/judge/earlier-request.ts';
export { textOfKeyedRequests } from './protocol/values/keyed-requests.ts';
export {
  type ReplayAnswer,
  type ReplayedSettings,
  replayedSettings,
  type ReplayStep,
} from './protocol/values/replay.ts';
