/**
 * The version of everything that the processes of a cluster exchange: link frames, the role messages
 * inside them, and thread reports. The public contract and the records on disk have their own versions.
 *
 * A release speaks every version from that of the last release on. The additions of 24 wait while
 * `isUpgrading`, which is true only at 23: a cluster of 24 already uses them, and keeps them during its
 * upgrade. After a release, delete the branches for older versions, and raise both numbers.
 *
 * 23: the last release.
 * 24: a request's identity may name who reads its answer.
 *     A checkpoint has a list's finished items in two entries, and the list asks for the `parts` of their
 *     results.
 *     An invocation may say `sharesTurn`.
 *     An executor asks with `scheduler.timed-out` before a time-out counts; its progress has `leftUs`.
 *     A machine may ask the controller for former names.
 *     A definition may have `warnings` and `limits`.
 *     An edge may be `required`.
 *     A failure may have `timedOutAfterMs`.
 *     A run of a key trigger names it as `watch`, and so do its commits.
 *     A definition may have `onFailure`, and a start then says `keepsOutcomes`.
 *     The controller starts handlers and retries, and may refuse the question for a past run.
 *     A retry names the `firstRun` of its family.
 *     A session and a commit may have signals; `storage.find-start`.
 *     An invocation may say `on5xx`, and fail as `rolled-back`.
 *     A wait may have `cors`, and a link a `warning`.
 *     An unsafe request has its `basis`, for which a lock may be asked `ifFree`; a start may name `senders`.
 *     `scheduler.outbound-ended`; an answer may count `lostValidations`.
 *     An invocation may say `hasResponses`.
 *     A session and an answer may have `watched`; a get may say `isWatch`; `storage.renew-watch`.
 *     A function may be Python, and a machine reports its `python`.
 *     An attempt with Python `reportsWait`.
 *     An invocation may say `stream`, send chunks, and fail as `stream-broken`. A fetch may be read in parts.
 *     A flush may say `isForResponse`.
 * 25: a batch of events may have run lines, once the cluster speaks this version.
 *     A start may have `others`, answered by `scheduler.results`. Both stay on their machine, since no lent
 *     worker gets a call group.
 */
export const PROTOCOL_VERSION = 25;

/** The version of the last release: the oldest that is accepted from a peer. */
export const PROTOCOL_VERSION_MIN = 23;

/** Whether a cluster that speaks this version may have a machine of the last release. */
export const admitsLastRelease = (version: number): boolean => version <= PROTOCOL_VERSION_MIN;

/** Whether every machine of a cluster that speaks this version can read run lines. */
export const allowsRunLines = (version: number): boolean => version >= 25;

/** The reason to refuse a peer that announces this version, or `undefined` if the peer is accepted. */
export function protocolMismatch(version: number): string | undefined {
  if (version >= PROTOCOL_VERSION_MIN && version <= PROTOCOL_VERSION) return undefined;
  return `Expected protocol ${PROTOCOL_VERSION}, not ${version}`;
}
