/**
 * The version of everything that the processes of a cluster exchange: link frames, the role messages
 * inside them, and thread reports. The public contract and the records on disk have their own versions.
 *
 * A release speaks every version from that of the last release on, and its additions wait while `isUpgrading`.
 * After a release, delete the branches for older versions, and raise both numbers.
 *
 * 25: the last release.
 * 26: a start has no `others`, and `scheduler.results` is gone. Neither had left its machine.
 *     A get and a write may have a `line`, and so may their events in a run line.
 *     A failure may name the `recipient` of an unanswered message.
 *     An invocation may say `on4xx`, and its start `rollsBack4xx`.
 *     `machine.refused` may ask for the calls of one DAG, by second.
 *     A wait may have an `answer`, and an outcome that is given may say `isTimedOut`.
 *     A list may have an `eachKey`, a request names the `items` whose key it sends, and a retry has its `family`.
 *     `executor.sent-list`.
 *     A flush may say `isCommit`, and an answer then has `commit`; `cache.committed`, `scheduler.find-run`.
 *     A chunk has its `basis`. A call may ask for a `lock`, whose renewals name the `waiters`.
 *     The controller saves intents, and a response may name the `interrupted` requests of its call.
 *     An abort may say `ifUnsent`. A session and a basis may have `writtenBy`.
 *     A past run may name its `function`, and a signal may say `takesFailed`.
 *     The `stream` of an invocation may be `head`.
 *     A function may have `streamFetch`, and its requests then say `streamsAnyType`.
 *     A request may say `isVerbatim`.
 *     The machines have copies of the table `holds`. A call may fail with `on-hold`.
 *     `runs.failures` reports failed calls, and the request for a handler names what it has `handled`.
 *     A scan of names may say `omitsEpochs`.
 *     A dry run may have a `hold`, its start says `holds`, and a response `notSent` and `sendAs`.
 *     An invocation may name the runs that it is `startedWith`.
 *     An answer may be a fact, a commit may say `isAwaited` of its answer; `storage.release-answer`.
 *     A machine's status has its `budgets` and `work`.
 *     A node may have a `shield`, for which its executor asks. An invocation may name it, and have a `requestLog`.
 *     A start may say `tellsResults`, and a call then tells what it has `returned`; `executor.noted`.
 *     A checkpoint has the outline of each unfinished list. An answer may say `isVoid`, and a cancel `isCancelled`.
 *     A member reports the nodes that it is `takingOver`, and `controller.closing` may say `isCalledOff`.
 *     A function may have `hashes`, `blobs` and `keepWarm`. The messages and the topic of warming.
 *     `storage.indexes`; a scan may ask for `positions`, and a get be `isOfQuery`.
 *     A session may have `ranges`, which are validated and locked by names like keys.
 *     A watch may have `on`, and its notes a `cause` with the values. A put may keep an `expiresAtMs`.
 *     The table of tokens, and `tokens.used`. A definition and a retry may have an `actor`.
 *     `storage.forget-answers` and its result.
 *     An invocation and its start may say `isOfEndpoint`.
 *     The controller may move from a machine that drains; `limits.placed`, `limits.left` and `runs.starts`.
 *     A refusal may say `fullForMs`, and the next invocation how many were `refusedBefore`.
 *     `executor.saving`. A start may say `controllerAheadMs`. The topic `machine.probe`.
 *     A ping may say `jumpedMs`.
 */
export const PROTOCOL_VERSION = 26;

/** The version of the last release: the oldest that is accepted from a peer. */
export const PROTOCOL_VERSION_MIN = 25;

/** Whether a cluster that speaks this version may have a machine of the last release. */
export const admitsLastRelease = (version: number): boolean => version <= PROTOCOL_VERSION_MIN;

/** The reason to refuse a peer that announces this version, or `undefined` if the peer is accepted. */
export function protocolMismatch(version: number): string | undefined {
  if (version >= PROTOCOL_VERSION_MIN && version <= PROTOCOL_VERSION) return undefined;
  return `Expected protocol ${PROTOCOL_VERSION}, not ${version}`;
}
