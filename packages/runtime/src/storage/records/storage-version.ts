/**
 * How data on disk is versioned.
 *
 * `STORAGE_VERSION` numbers the format of a data folder or a cluster's database. Nothing is migrated in bulk.
 * Records carry their field names, and a version only adds optional fields or new kinds of record, so the
 * schemas in this folder can read records of all supported versions side by side.
 *
 * A release refuses a newer format. A data folder keeps its format number in the mark of each store, and a
 * database keeps it in the cluster state. A database's number is raised when its cluster's upgrade ends, so a
 * new format needs a new `PROTOCOL_VERSION`.
 *
 * The format byte of a value (`storedCodec` in `@stormglass/node`) is separate. It identifies the encoding,
 * MessagePack with field names. A record that older code would misread must have a different byte, because
 * older code refuses a byte that it does not know. So far, the byte is 2 for the head of a set or map, and 1
 * for everything else.
 *
 * To change a schema: raise the version, add a line below and a fingerprint in each test that names
 * `STORAGE_VERSION`, and record a data folder for `e2e/contract/recorded-data`.
 *
 * 1: capsules, commit records, idempotency records, definitions, accepted invocations.
 * 2: commit records in parts.
 * 3: the history; ids, archived versions and former names of definitions.
 * 4: checksums on records; marks that tie the stores of a folder together. The history may also have
 *    a table of replaced values, which no reader requires.
 * 5: spaces beside `main`, whose records keep their names; the class.
 * 6: the eras of the folder; a nonce on each saved definition; a set says which entity tag it has.
 * 7: an era may be a cluster's, whose session tokens have a time. A database has the history as records.
 * 8: a definition may be a Lambda handler, and have files, packages, an environment and an artifact.
 *    A definition may have an objective; scaling keeps its settings and error budgets in tables.
 *    A write may expire, and a store has an index of the keys that do.
 *    An accepted invocation has the responses to its requests beside it, until it ends.
 *    The server's own store has shared tables, and a data folder may have `secrets.key`.
 *    A large set or map may be a head with layers; a commit record may have deltas.
 *    The intent of a copy may be that of a bundle, with what it replaces.
 *    Triggers and API keys are shared tables, and each schedule has a mark of its last due time.
 *    A key may have a list of replicas, and a store the values of those that it holds.
 *    A function may need labels.
 * 9: a DAG may be a flow, which is stored so that earlier releases cannot read it; a run names its sub-DAGs.
 *    A level may be `serializable`.
 * 10: a function may name its `export` and `form`, and say which form it `runsAs`.
 * 11: a DAG may wait, and an answer may be a checkpoint. The server's own store has the suspended runs, their
 *    indexes, and the definitions that they began with.
 *    A store may have notes and watches. A trigger may watch keys; a run may have a `depth` and `startedBy`.
 * 12: a line of the history may have several reads.
 *    The first storage node's store may have a journal, and the others say what they have of it.
 *    A block of the history may have parts that machines have closed.
 * 13: a folder and a database store their format.
 *    The server's own store has the ends of waits, and the results of items that have left a checkpoint.
 *    A run of a note has its lineage, and the index of due times names each run's line in the queue.
 *    The server's own store has the rounds in which a class buys.
 *    A deploy may name its project, and the server's own store has the project of each deployed name.
 *    A function may have `warnings`.
 *    The request and the commit record of a key trigger's run name it as `watch`.
 *    An edge may be `required`, and its DAG is then stored so that earlier releases cannot read it.
 *    A definition may have `onFailure`. A run names its family and its handler, and each retry has a record.
 *    The request of a retry names the `firstRun` of its family, and a failed run leaves it its unused values.
 *    A note may be a signal, and a value that a run keeps for a wait may name its `caller`.
 *    An endpoint may say `rollbackOn5xx`, and the request of its run `on5xx`.
 *    An endpoint may say `stream`.
 *    A wait may have `cors`.
 *    A definition may have `limits`.
 *    A function may be Python, in the forms `openlambda` and `cloudburst` too.
 *    A saved response may name its `unsafe` request, an answer its `lostValidations`, a waiting run its
 *    `restarts`.
 *    The server's own store has a mark for each dismissed run.
 * 14: a line of the history may be a run line, whose hits have numbers within their block.
 * 15: a read or a write in a run line may have its `line`.
 *    An endpoint may say `async` and `rollbackOn4xx`, and the request of its run `on4xx`.
 *    A wait may have an `answer`, even while it is open, and its outcome may say `isTimedOut`.
 *    A list may have an `eachKey`, an intent its `items`, and the request of a retry its `family`.
 *    An accepted run has its `times`, and its record in the history those of its queue and its waits.
 *    A saved response may be the `intent` of a request. An answer may have `commit`, and be provisional.
 *    A failure may say `hasCommitted`.
 *    A signal may say `takesFailed`. A failed run that is cancelled has a mark, and a link without a retry.
 *    The run of a handler may keep the `slot` of its failed run.
 *    A function may have `streamFetch`.
 * 16: an idempotency record may be a fact, with the failure `answer-not-kept`. A storage node's store has two
 *    indexes of those records, and a tally. It makes them in the background for what it had before.
 *    The server's own store has an index of the suspended runs by cohort, and a mark once that has them all.
 *    A dry run's request may have a `hold`. A family has a record of the dry runs that use its keys.
 *    The history keeps the `digest` of an unsafe request with its response.
 *    A space has a table of its holds. A run may have `moves` and `unsaved`, and its family `renames`.
 *    A trigger may be for a `failure`. Untold failures have records, and a run's note may say `isOfAlert`.
 *    The note of a handler's run names the function or DAG that it has `handled`.
 *    A layout may have an entry for each mark that is intended.
 *    A node may have a `shield`. A saved response may name that, or have what a call has `returned`.
 *    The request of an accepted run may have a `requestLog`, and say `isOfEndpoint`.
 *    A checkpoint has the outline of each unfinished list. An answer may say `isVoid`.
 *    A function may have `hashes`, `blobs` and `keepWarm`.
 *    A folder has `blobs/`, and a database their records.
 *    A storage node's store may have indexes: a record for each space, and an entry for each index and key.
 *    A key trigger and its watch may have `on`. Each of its notes has a `cause`, and a store key of its own.
 *    Such a note has the key's `value` and the one `before`, or says `isTooLarge`.
 *    Named tokens, whose sign-ins name them. A version and a kept value may have an `actor`, and a run a
 *    record of what tokens have done to it.
 *    A space may have a record of its exclusive projects.
 *    A fact may have the failure `forgotten`. A space may have the record of a forgetting that is in
 *    progress.
 * 17: a function, a DAG and a trigger may have an `edition`, a function `annotations` and `locked`, and a
 *    trigger `open`, `publicAddress` and `decodeCharset`. A function's warning may have an `id`.
 *    An index may say `readsBrackets`, and a deploy names its `indexes` and those before it.
 *    The request of an accepted run may have `warnings`.
 *    An accepted run may say `isCancelled`, a failure `cancellationPending` or `mayHaveSucceeded`, and an
 *    answer `repeatedRequest`. A run may have a record of its concerns, and a deploy one of its moves.
 *    In the history, a failed run says whether it lacks arguments.
 *    A tap of a class may have `worker`, `isHit`, `conflicts` and `isAlone`, and a round its `code`.
 *    A store may note a jump of the clock that has not lasted yet.
 *    A function and a DAG may have `onMismatch`. So may the request of an accepted run, and `keyedRequests`.
 *    An intent may be `keyed`, a saved response `isUnheard` or a `claim`, and an answer have a `tryNumber`.
 *    An accepted run that has failed may have `forRetry`.
 * 18: a function and a DAG may have `runName`, and a run a `name`, an entry under it, and `leftValues`.
 *    A signal may have an `address`, `sentAtMs` and `committedAtMs`, and a note its `order`. The runs that a
 *    signal has chosen.
 *    A schedule's mark may have `sinceMs` and `earlier`, a hold `isWithFunction`, and a deploy its `folder`.
 *    An answer may have `receipts`, `marks`, `withdrawn` and `openMarks`, a saved response its `delivery`, and
 *    a claim `otherKey`. A function may have `idempotencyKeys`, and the hosts a list of the harmless ones.
 *    A concern may have `host`, `cases` and `isDismissed`.
 *    A DAG may have `respondWith`, and the answer of its run a `responder`.
 *     The history has `cache.refused`, and a read in a run line may have `raised`.
 *     Uploaded lectures, under `lectures/`. A run may have `nominalStartMs`.
 * 19: an endpoint may say `stableKeys`, and its run have a `deliveryKey` and a `keySource`. An answer may say
 *    `leavesKeyFree`, and a fact `wasSuccess`. A failed run may have a record under `superseded/`, and a retry
 *    one under `retry-request/`. The end of a wait may have a `valueTag`. A mark or a concern may say
 *    `isAbandoned`. A run may say `wasAwaited`.
 */
export const STORAGE_VERSION = 19;

/** The oldest version whose data folders can still be opened without losing anything. */
export const STORAGE_VERSION_MIN = 1;

/** The newest version that a data folder or a database can have if it does not store its version. */
export const STORAGE_VERSION_UNMARKED = 12;
