import { isMachineChange } from '../events/other-events.ts';
import type { EventKind, RuntimeEvent } from '../events/runtime-event.ts';

/**
 * The version of the public contract, which the live stream announces as `protocol` in its `hello`.
 * HTTP routes carry their major version in the path, `/api/v1`.
 *
 * 1: first version.
 * 2: read rules for `causal-cut`, and for a version that storage still has.
 * 3: a write reports `dependencyCount` when its dependencies are truncated.
 * 4: `events.omitted` counts the reads, writes and messages that a trace leaves out.
 * 5: `plan.made` explains why workers are added or drained.
 * 6: a read reports `commitsAfter`.
 * 7: events show values, siblings, the candidates of a read, and the order of requests.
 * 8: a new attempt and a failure report `heardFrom`.
 * 9: a viewer can request an image, the server's time and an invocation's end; a problem has `help`.
 * 10: `hello` names the oldest version still served.
 * 11: `subscribe` takes a space; the frames of a class.
 * 12: `subscribe` names the viewer's version, and a `gap` stands for events of newer kinds.
 * 13: a merge names its `lattice`, and what it added; a lead can be in the Lab, and tied to its stream.
 * 14: `cluster.changed` tells of machines, and of what moves between them.
 * 15: a run names its trigger, and `invocation.started` its `traceparent`.
 *     `fetch.finished`.
 *     `keys.listed`; a write names its `ttlMs`, and a merge its expiry.
 *     `storage.replicated`; a gossip names its `versions`; `plan.made` has the action `replicas`
 *     and `machines`.
 *     `cluster.changed` has the change `compacted`.
 * 16: a gossip names its `key`, its `replicas` and the value after it.
 * 17: `watch-traffic` and `traffic`; `unsubscribe`.
 *     A read may say `allSiblings`, and a merge names its `incomingEtag`.
 * 18: flows. `function.skipped` and `function.retried`; a trigger says `taken`, a call its `retry`,
 *     and a failed one that its writes are `dropped`.
 *     The level `serializable`; `commit.refused`; a read or write may say `validated`.
 *     Nested calls: `node` may be a path; a start may have `items` or `dag`; `events.omitted` counts `calls`.
 * 19: waits. `invocation.suspended` and `invocation.resumed`; events name their `segment`.
 *     A call may be `given`, and a failed run tells what it was `given`.
 * 20: a watch of traffic may name a `draft` or `newest`; `traffic` has levels, restarts and keys' `versions`.
 *     The condition `trigger-loop`.
 *     `follow` may ask for `rounds` frames.
 *     `keys.listed` names its `limit`.
 *     A `log` line may tell of a `repeatedRequest`, and `traffic` counts `repeatedRequests`.
 *     An edge may be `required`, and a skip names the node that such an edge comes `from`.
 *     `invocation.resumed` may name its `caller`.
 *     The error of a call has its `code`.
 *     A definition may have `limits`, and `traffic` counts the runs that are `held` by them.
 *     `fetch.finished` has the `idempotencyKey` of an unsafe request.
 *     `invocation.finished` names the keys that were `watched`.
 *     A function may be Python.
 * 21: the release 1.1.0.
 *     A read, a write, a list, a sent message and a request may have their `line`.
 *     A crash names the run that its worker was `endedFor`.
 *     An endpoint may say `async` and `rollbackOn4xx`, and the end of its run that its writes are `dropped`.
 *     `traffic` counts the failed runs that are `settled`, and a function's `settledErrors`.
 *     `traffic` has `refused` calls, the reads of its `caches`, and a `sample` of runs.
 *     A wait may declare its `answer`, an edge may be for its `timeout`, and its end then says `timedOut`.
 *     A list may have an `eachKey`, a retry `renamed`, and the end of a failed run the keys of its `family`.
 *     `invocation.committed`. A request may be `interrupted`.
 *     A function may have `streamFetch`.
 *     A dry run may hold its requests, whose events then say `notSent`, `sendAs` and `body`.
 *     The conditions `nearly-full` and `work-late`; the cluster's `budgets`, `work` and `lastBackupAt`.
 *     A node may have a `shield`, and the end of a failed run the `requestLog` for its handler.
 *     The failed run of a function may say `isAccepted`.
 *     A run may be `onHold`, and have `moves`.
 *     A trigger may be for a `failure`. Groups of runs take `needsPerson`, and count the `hidden` ones.
 *     A DAG's warning may have `plain` and `isOfEdges`, and its layout the marks that are intended.
 *     A function may have `hashes`, `blobs` and `keepWarm`.
 *     Indexes; `keys.queried`; `commit.refused` may say `isPhantom`.
 *     A key trigger may have `on`. Summaries and prefixes of keys.
 *     Named tokens: `tokenRole` of a person, and `actor` of a version, a resume and a run.
 *     Exclusive projects, the list of projects, the usage of a prefix, and forgetting.
 * 22: the release 1.2.0.
 *     A watch of traffic may ask for the `lastTraffic`, and then learns when that `stoppedAt`.
 *     A function, a DAG and a trigger may have an `edition`, a function `annotations` and `locked`, and a
 *     trigger `open`, `publicAddress` and `decodeCharset`. A warning may have an `id`. An index may say
 *     `readsBrackets`.
 *     Groups `with=succeeded`, and a run's `needsPerson`. A failure may say `cancellationPending`.
 *     A deploy may `move` runs.
 *     The condition `clock-off`; the cluster's `files`.
 *     Forgetting takes `own`, and tells what is `gone` and `kept`.
 *     A round has `code`, and its taps `worker`, `isHit`, `conflicts` and `isAlone`.
 *     A function, a DAG and a request to run may have `onMismatch`. The end of a failed run has its
 *     `keyedRequests`, and its effects the `mismatch` at which it has stopped.
 * 23: a function and a DAG may have `runName`, and a run a `name`. `POST /dags/{name}/resume`.
 *     A deploy may name its `folder`, and a time its offset without a colon.
 *     A request's event has its `delivery`, and its effects `deliveries`. A host may be `harmless`, and a
 *     function have `idempotencyKeys`. Groups `with=concerns`; an entry of `needsPerson` has its `host`, and
 *     is dismissed by its `group`. The end of a failed run may say `mayLackRequests`.
 *     A DAG may have `respondWith`, and its layout the corners of frames.
 *     `cache.refused`; a read names the requirements that it has `raised`.
 *     `traffic` counts the trips that hits have `spared`.
 *     Lectures; a lead may be at an item of a `lecture`.
 *     A run may say that it `lacksArguments`.
 * 24: the release 1.4.0.
 *     An endpoint may say `stableKeys`, a failed run `supersededBy` and `mayBeSuperseded`, and a retry
 *     `unlessSuperseded`.
 *     A key of `traffic` has a `join`, and its copies have `siblings` and `shares`.
 *     A watch of traffic may have the `kind` "function".
 *     The summary of a run may have `items` and `stoppedAt`.
 *     An endpoint's run may say `wasAwaited`.
 */
export const CONTRACT_VERSION = 24;

/** The oldest version still served: all its frames and fields still exist, with the same meaning. */
export const CONTRACT_VERSION_MIN = 4;

/** The version of a viewer that names none: the last one in which it could not. */
export const CONTRACT_VERSION_UNNAMED = 11;

/** Older viewers get neither the start of a serializable run, nor the run in an image. */
export const CONTRACT_VERSION_OF_SERIALIZABLE = 18;

/** The version that added each kind of event. Earlier ones count as 4, the oldest version served. */
export const versionOfKind: Readonly<Record<EventKind, number>> = {
  'invocation.started': 4,
  'invocation.finished': 4,
  'function.started': 4,
  'function.finished': 4,
  'function.triggered': 4,
  'cache.read': 4,
  'cache.write': 4,
  'cache.update': 4,
  'cache.evicted': 4,
  'cache.pinned': 4,
  'cache.released': 4,
  'storage.merged': 4,
  'storage.gossip': 4,
  'message.sent': 4,
  'message.received': 4,
  log: 4,
  'events.omitted': 4,
  'cluster.changed': 4,
  'plan.made': 5,
  'fetch.finished': 15,
  'keys.listed': 15,
  'storage.replicated': 15,
  'function.skipped': 18,
  'function.retried': 18,
  'commit.refused': 18,
  'invocation.suspended': 19,
  'invocation.resumed': 19,
  'invocation.committed': 21,
  'keys.queried': 21,
  'cache.refused': 23,
};

/** The version that added the event's kind, its `change`, its level, or the newest of its actions. */
export function versionOfEvent(event: RuntimeEvent): number {
  if (event.kind === 'invocation.started' && event.consistency === 'serializable')
    return CONTRACT_VERSION_OF_SERIALIZABLE;
  if (event.kind === 'cluster.changed' && isMachineChange(event.change)) return 14;
  if (event.kind === 'cluster.changed' && event.change === 'compacted') return 15;
  if (event.kind === 'plan.made' && event.actions.some(({ type }) => type !== 'workers')) return 15;
  return versionOfKind[event.kind];
}

/** Whether the server that sent this `hello` serves the version that this code was built with. */
export const isSupportedContract = ({
  protocol,
  protocolMin = protocol,
}: {
  readonly protocol: number;
  readonly protocolMin?: number | undefined;
}): boolean => protocolMin <= CONTRACT_VERSION && CONTRACT_VERSION <= protocol;
