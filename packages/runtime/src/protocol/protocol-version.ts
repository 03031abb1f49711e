/**
 * The version of everything that the processes of a cluster exchange: link frames, the role messages
 * inside them, and thread reports. The public contract and the records on disk have their own versions.
 *
 * 1 to 9: shared their number with the public contract.
 * 10: numbered separately; messages and fields use the terms of the glossary.
 * 11: spaces; the storage messages' `space` is now `keyspace`.
 * 12: `cache.registered` may postpone keys.
 * 13: a large set may travel as a delta.
 * 14: `executor.start` may have pins beside a token; a failed attempt's `cache.finish` repeats its flushes.
 * 15: `cache.list`.
 * 16: `welcome` may name an era; a definition may have a nonce, and a set its former tag.
 * 17: the frames `start` and `reset`; set deltas and interned dependencies are fields of their frame.
 *     The gateway gets registry, usage, status and writer families by messages, and discards answers by one.
 *     An executor asks with `scheduler.effect` before a call sends its first message.
 * 18: machines. `welcome` and `ping` may carry the time of the engine.
 *     A storage node takes over with `storage.reopen` and `cache.roll-call`; its messages name its term.
 *     The controller sends its registry with `scheduler.follow`, and names its term to storage.
 *     `machine.changed` and `storage.moved`.
 * 19: a definition may be a Lambda handler, and have files, packages, an environment and an artifact.
 *     A write to a limited space tells the room that its artifacts take.
 *     `welcome` and `ping` say whether the cluster is upgrading.
 *     A merge, a push or the reply to a renewal may carry a delta with its `base`; `setBases` is gone.
 *     `scheduler.outbound` takes a function's `fetch` or `cloud.hmac` to the gateway of its machine.
 *     A write may expire; a scan may ask for names only.
 *     Machines copy the controller's shared tables; `welcome` has the key of placeholders.
 *     `scheduler.register` may have several changes.
 *     A definition may have an objective; triggers, results and `invoked` carry the parts of a run's time.
 *     Replicas of keys, and their gossip; a commit may name replicas.
 *     A definition may need labels. Machines lend workers, with the frames `lent`, `thread` and `exit`.
 *     After a compaction, writes and pushes between machines name its generation.
 *     Added later, and ignored by the first release of 19: the times of a DAG's nodes.
 *     Likewise: an accepted invocation's earlier attempts, its id in `storage.recall`, a lost worker's `isCrash`,
 *     and `recordsOnlyWrites` with `isUnrecorded`.
 *     A `pong` counts cold starts.
 *     The run queue: `isAccepted`, `isAbandoned`, `reportsStart`, `stalledUs`, `waitsOutside`, `refusal`.
 *     A start no longer says `isUntried`. A get may say `allSiblings`.
 * 20: flows. An edge may have a condition; a node may retry, repeat, go through a list or run a DAG.
 *     `welcome` and `ping` name the cluster's protocol.
 *     A trigger names its `taken` edges and the `caught` failures; a sink may have no result; `cache.drop`.
 *     Validated commits: `serializable`, `storage.validate`, `storage.lock`, and `isSequential` in a start.
 *     Nested calls: a start's `subDags`, the shares of a list, `scheduler.resolve` and `scheduler.count-call`.
 * 21: an invocation may bring its `definitions`, be a dry run, and keep its results.
 *     A definition may name its `export` and `form`, and say which form it `runsAs`.
 *     An invocation and its starts carry the readable `secrets`; `cloud.hmac` takes bytes and options.
 * 22: waits. An invocation may bring its `program` and `given` outcomes, and its token may be binding.
 *     A trigger may be pending; triggers and sinks carry `outcomes`, and an answer may be a `checkpoint`.
 *     `cloud.resumeUrl` asks the gateway.
 *     Notes: a session has `starts` and may be fresh; `scheduler.check-start`; the messages of the outbox.
 *     Invocations, commits and merges may have a `depth`, and an argument may be a `change`.
 * 23: a get may name `moreKeys`, and a scan `moreNodes`. A line of events may have several hits.
 *     Machines send the controller closed batches of events and of run records. A mark names its round.
 * 24: all changes of a release share one number from here on.
 *     A checkpoint has a list's finished items in two entries, and the list asks for the `parts` of their results.
 *     An invocation may say `sharesTurn`.
 */
export const PROTOCOL_VERSION = 24;

/** The oldest version accepted from a peer. Raise it with any change that such a peer would misread. */
const PROTOCOL_VERSION_MIN = 18;

/** The reason to refuse a peer that announces this version, or `undefined` if the peer is accepted. */
export function protocolMismatch(version: number): string | undefined {
  if (version >= PROTOCOL_VERSION_MIN && version <= PROTOCOL_VERSION) return undefined;
  return `Expected protocol ${PROTOCOL_VERSION}, not ${version}`;
}
