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
 * 1: Stores hold capsules, commit records, idempotency records, definitions and accepted invocations.
 * 2: A commit record may be stored in several parts.
 * 3: The history of runs is stored. Definitions have ids, archived versions and former names.
 * 4: Records have checksums, and each store has a mark that ties it to the other stores of its folder.
 *    The history may also have a table of replaced values, which no reader requires.
 * 5: There may be spaces other than `main`, whose own records keep their names.
 *    The state of a class (the teaching feature) is stored.
 * 6: A folder records its eras, and each saved definition has a nonce.
 *    A set records whether it uses the old or the new entity tag.
 * 7: An era may belong to a cluster, and its session tokens then contain a time.
 *    A cluster's database stores the history as records.
 * 8: A function may be a Lambda handler, and may have files, packages, an environment and an artifact.
 *    A definition may have a latency objective. The autoscaler keeps its settings and error budgets in
 *    tables.
 *    A write may expire, and each store has an index of its expiring keys.
 *    The responses to an accepted invocation's requests are stored with it until it ends.
 *    The server's own store has shared tables, and a data folder may contain `secrets.key`.
 *    A large set or map may be stored as a head record with layers. A commit record may contain deltas.
 *    The intent record of a copy may describe a bundle, including what the bundle replaces.
 *    Triggers and API keys are stored in shared tables, and each schedule records its last due time.
 *    A key may have a list of replicas, and a store may contain the values of the replicas that it hosts.
 *    A function may require machine labels.
 * 9: A DAG may be a flow, which is stored in a form that earlier releases cannot read.
 *    A run records its sub-DAGs. The consistency level may be `serializable`.
 * 10: A function may specify its `export` and `form`. `runsAs` records the form in which it is called.
 * 11: A DAG may contain waits, and a recorded result may be a checkpoint.
 *    The server's own store holds the suspended runs, their indexes, and the definitions they started with.
 *    A store may contain outbox notes and watches, and a trigger may watch keys.
 *    A run may have `depth` and `startedBy`.
 * 12: One line of the history may describe several reads.
 *    The first storage node's store may contain a journal. The other stores record how much of it they have.
 *    A block of the history may contain batches of events that other machines have already compressed.
 * 13: A data folder and a database store their format number.
 *    The server's own store holds the outcomes of ended waits, and the results of list items that were moved
 *    out of a checkpoint.
 *    A run started by an outbox note records its lineage (the runs that led to it).
 *    The index of due times records which line of the queue each run belongs to.
 *    The server's own store holds the rounds of a class's buying exercise.
 *    A deploy may name its project, and the server's own store records the project of each deployed name.
 *    A function may have `warnings`.
 *    The request and the commit record of a key trigger's run name that trigger in `watch`.
 *    An edge may be `required`. Its DAG is then stored in a form that earlier releases cannot read.
 *    A definition may have `onFailure`. A run names its family (the first run and its retries) and its
 *    failure handler, and each retry has its own record.
 *    A retry's request names the `firstRun` of its family. A failed run passes its unused resume values on to
 *    its retry.
 *    An outbox note may be a signal (a resume or a cancellation). A value that a run keeps for a later wait
 *    may name its `caller`.
 *    An endpoint may have `rollbackOn5xx`, and the request of its run may have `on5xx`.
 *    An endpoint may have `stream`, a wait may have `cors`, and a definition may have `limits`.
 *    A function may be written in Python, including the forms `openlambda` and `cloudburst`.
 *    A saved response may describe its `unsafe` request. A recorded result may count its `lostValidations`,
 *    and a waiting run may count its `restarts`.
 *    The server's own store has a marker for each dismissed run.
 * 14: A line of the history may be a run line: several events of one run, as one string. Its cache hits are
 *    numbered within their block.
 * 15: A read or a write in a run line may record its source `line`.
 *    An endpoint may have `async` and `rollbackOn4xx`, and the request of its run may have `on4xx`.
 *    A wait may have an `answer`, even while it is open, and its outcome may have `isTimedOut`.
 *    A list may have an `eachKey`, a request's intent may have `items`, and a retry's request may have
 *    `family`.
 *    An accepted run has `times`, and its record in the history has the time it spent queued and waiting.
 *    A saved response record may hold only the `intent` to send a request.
 *    A recorded result may have `commit`, and may be provisional. A failure may have `hasCommitted`.
 *    A signal may have `takesFailed`. A failed run that is then cancelled has a marker, and a link record
 *    that names no retry.
 *    A failure handler's run may keep the `slot` that the failed run held under a limit.
 *    A function may have `streamFetch`.
 * 16: An idempotency record may be reduced to a fact, which holds the failure `answer-not-kept` instead of
 *    the result. A storage node's store has two indexes of idempotency records, and a tally. For existing
 *    records, these are built in the background.
 *    The server's own store has an index of the suspended runs by cohort, and a marker once it is complete.
 *    A dry run's request may have a `hold`. A family has a record of the dry runs that use its idempotency
 *    keys.
 *    The history stores the `digest` of an unsafe request together with its response.
 *    A space has a table of its holds. A run may have `moves` and `unsaved`, and its family may have
 *    `renames`.
 *    A trigger may have `failure`. Failures that it has not been notified of yet have their own records, and
 *    a run's note may have `isOfAlert`.
 *    In the note of a failure handler's run, `handled` names the function or DAG that failed.
 *    A DAG's layout may have an entry for each warning mark that its author accepted as intended.
 *    A node may have a `shield`. A saved response record may name the shielded node, or hold the value that a
 *    call `returned`.
 *    The request of an accepted run may have `requestLog` and `isOfEndpoint`.
 *    A checkpoint stores the item digests of each unfinished list. A recorded result may have `isVoid`.
 *    A function may have `hashes`, `blobs` and `keepWarm`.
 *    A data folder stores blobs in `blobs/`, and a database stores them as records.
 *    A storage node's store may contain indexes, with one record per space and one entry per index and key.
 *    A key trigger and its watch may have `on`. Each of its notes then has a `cause` and its own store key.
 *    Such a note contains the key's new `value` and its value `before`, or else has `isTooLarge`.
 *    Named tokens are stored, and each sign-in records the token that it used. A definition's version and a
 *    kept resume value may have an `actor`, and a run may have a record of what tokens did to it.
 *    A space may have a record of its exclusive projects.
 *    A fact may hold the failure `forgotten`. A space may have a record of a forget operation in progress.
 * 17: A function, a DAG and a trigger may have an `edition`. A function may have `annotations` and `locked`,
 *    and a trigger may have `open`, `publicAddress` and `decodeCharset`.
 *    A function's warning may have an `id`.
 *    An index may have `readsBrackets`. A deploy records its `indexes`, and the indexes declared before it.
 *    The request of an accepted run may have `warnings`.
 *    An accepted run may have `isCancelled`, a failure may have `cancellationPending` or `mayHaveSucceeded`,
 *    and a recorded result may have `repeatedRequest`.
 *    A run may have a record of its concerns (the reasons why it needs attention), and a deploy may have a
 *    record of the runs that it moved.
 *    In the history, a failed run records whether its arguments are missing.
 *    A tap (one purchase in a class's round) may have `worker`, `isHit`, `conflicts` and `isAlone`, and a
 *    round may have its `code`.
 *    A store may record a jump of the clock that has not yet lasted long enough to count.
 *    A function and a DAG may have `onMismatch`. The request of an accepted run may have `onMismatch` and
 *    `keyedRequests`.
 *    A request's intent may have `keyed`, a saved response may have `isUnheard` or a `claim`, and a recorded
 *    result may have a `tryNumber`.
 *    An accepted run that has failed may have `forRetry`.
 * 18: A function and a DAG may have `runName`. A run may have a `name`, an index entry under that name, and
 *    `leftValues`.
 *    A signal may have `address`, `sentAtMs` and `committedAtMs`, and an outbox note may have `order`. The
 *    runs that a signal has selected as its targets are stored.
 *    A schedule's record of its last due time may have `sinceMs` and `earlier`. A hold may have
 *    `isWithFunction`, and a deploy may have `folder`.
 *    A recorded result may have `receipts`, `marks`, `withdrawn` and `openMarks`. A saved response may have
 *    `delivery`, and a claim may have `otherKey`.
 *    A function may have `idempotencyKeys`, and the outbound hosts may include a list of harmless hosts.
 *    A concern may have `host`, `cases` and `isDismissed`.
 *    A DAG may have `respondWith`, and the recorded result of its run may have a `responder`.
 *    The history may contain `cache.refused` events, and a read in a run line may have `raised`.
 *    Uploaded lectures are stored under `lectures/`. A run may have `nominalStartMs`.
 * 19: an endpoint may say `stableKeys`, and its run have a `deliveryKey` and a `keySource`. An answer may say
 *    `leavesKeyFree`, and a fact `wasSuccess`. A failed run may have a record under `superseded/`, and a retry
 *    one under `retry-request/`. The end of a wait may have a `valueTag`. A mark or a concern may say
 *    `isAbandoned`. A run may say `wasAwaited`.
 * 20: A record states the fields that `@stormglass/migrations` supplies for older records.
 */
export const STORAGE_VERSION = 20;

/** The oldest version whose data folders can still be opened without losing anything. */
export const STORAGE_VERSION_MIN = 1;

/** The newest version that a data folder or a database can have if it does not store its version. */
export const STORAGE_VERSION_UNMARKED = 12;
