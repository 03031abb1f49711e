/**
 * Records a play: its events, its costs, and the whole values that pass between executors and caches.
 */
import {
  dropsWrite,
  type EventKind,
  type EventRecord,
  publicEventOf,
  type RuntimeEvent,
  toVersionVector,
} from '@stormglass/contract';
import {
  type BlindSpot,
  CALL_DRAWS_MAX,
  isSameDraw,
  type LabAccess,
  type LabKey,
  type LabList,
  type Observation,
  type RandomDraw,
} from '@stormglass/contract/lab';
import {
  type Capsule,
  type CapsuleOrAbsent,
  compareTexts,
  type EncodedValue,
  isDeleted,
  type Key,
  type NamedIndex,
  segmentOfId,
  siblingsOf,
  valueFor,
  valueOf,
  versionOf,
} from '@stormglass/core';
import type {
  Clock,
  CloudReply,
  CloudRequest,
  EventSink,
  MessageOf,
  WriteOperation,
} from '@stormglass/runtime';
import type { Envelope } from '@stormglass/simulator';
import type { Calls } from './ancestors.ts';
import { type GatedCall, isRead } from './gated-call.ts';
import { listOfQuery } from './query-list.ts';
import type { Run } from './run.ts';

type Missing = 'missingCallees' | 'missingResponses';

interface OpenRequest {
  readonly message: MessageOf<'cache.get' | 'cache.write'>;
  readonly operation: LabAccess['operation'];
}

/** A new method of `cloud` does not compile until it is known whether the rules see what it shares. */
function blindSpotOf(request: CloudRequest): BlindSpot | undefined {
  switch (request.type) {
    case 'send':
    case 'recv':
      return 'mail';
    case 'fetch':
      return 'fetch';
    case 'put':
      return request.ttlMs === undefined ? undefined : 'expiry';
    case 'get':
    case 'siblings':
    case 'list':
    case 'query':
    case 'count':
    case 'merge':
    case 'delete':
    case 'flush':
    case 'commit':
    case 'invoke':
    case 'start':
    case 'resume':
    case 'cancel':
    case 'sleep':
    case 'hmac':
    case 'resumeUrl':
    case 'watch':
    case 'abort':
    case 'chunk':
    case 'read':
      return undefined;
  }
}

const FLOW_KINDS: ReadonlySet<EventKind> = new Set<EventKind>([
  'function.started',
  'function.finished',
  'function.skipped',
  'function.retried',
]);

export class Recorder {
  readonly records: EventRecord[] = [];
  readonly accesses: LabAccess[] = [];
  /** Replaced at each change, so that the observations of an interleaving can share it. */
  besidesAccesses: Pick<Observation, 'lists' | 'blindSpots' | Missing | 'readsDate' | 'draws'> = {};
  readonly costs = { messages: 0, carriedBytes: 0 };
  readonly sink: EventSink;
  isTraced = false;
  /** The number of the step in progress. */
  step = 0;
  readonly #indexes: readonly NamedIndex[];
  readonly #requests = new Map<string, OpenRequest>();
  /** The newest record of each node's reads and writes of each key. */
  readonly #seqs = new Map<string, number>();
  readonly #values = new Map<EncodedValue, unknown>();
  readonly #keys = new WeakMap<ReadonlyMap<Key, Capsule>, LabKey[]>();

  /** @param onFlowEvent gets the events that steer a flow, whether they are recorded or not */
  constructor(
    clock: Clock,
    indexes: readonly NamedIndex[],
    onFlowEvent: ((event: RuntimeEvent) => void) | undefined,
  ) {
    this.#indexes = indexes;
    const isFollowed = (kind: EventKind): boolean =>
      onFlowEvent !== undefined && FLOW_KINDS.has(kind);
    this.sink = {
      isListening: (kind) => this.isTraced || isFollowed(kind),
      emit: (emitted, at = clock.nowUs()) => {
        if (!this.sink.isListening(emitted.kind)) return;
        const event = publicEventOf(emitted);
        if (this.isTraced) this.#record({ ...event, seq: this.records.length + 1, at });
        if (isFollowed(event.kind)) onFlowEvent?.(event);
        if (event.kind === 'function.finished' && event.dropped === true) this.#onDropped(event);
      },
    };
  }

  onRequest(worker: string, request: OpenRequest): void {
    this.#requests.set(`${worker} ${request.message.request}`, request);
  }

  onMessage({ fromMachine: from, toMachine: to, message }: Envelope): void {
    if (message.type === 'executor.trigger' && this.isTraced) {
      // The trigger's event has counted its result too.
      this.costs.carriedBytes -= message.value?.length ?? 0;
    }
    if (message.type === 'executor.resolved' || message.type === 'executor.start-checked') {
      const { failure } = 'failure' in message.outcome ? message.outcome : {};
      if (failure?.type === 'function-not-found' && failure.function !== undefined)
        this.addMissing('missingCallees', failure.function);
    }
    if (from !== to) this.costs.messages += 1;
    else if (message.type === 'cache.get-result' || message.type === 'cache.write-result')
      this.#onReply(to, message);
  }

  addBlindSpot(spot: BlindSpot): void {
    const { blindSpots = [] } = this.besidesAccesses;
    if (!blindSpots.includes(spot))
      this.besidesAccesses = { ...this.besidesAccesses, blindSpots: [...blindSpots, spot] };
  }

  noteDateRead(): void {
    if (this.besidesAccesses.readsDate === undefined)
      this.besidesAccesses = { ...this.besidesAccesses, readsDate: true };
  }

  noteDraw(draw: RandomDraw): void {
    const { draws = [] } = this.besidesAccesses;
    if (draw.index < CALL_DRAWS_MAX && !draws.some((known) => isSameDraw(known, draw)))
      this.besidesAccesses = { ...this.besidesAccesses, draws: [...draws, draw] };
  }

  addMissing(list: Missing, name: string): void {
    const known = this.besidesAccesses[list] ?? [];
    if (!known.includes(name))
      this.besidesAccesses = { ...this.besidesAccesses, [list]: [...known, name] };
  }

  /** Records the requests that no cache takes part in. */
  onCloudReply(call: GatedCall, request: CloudRequest, reply: CloudReply): void {
    if (reply.status === 'refused') return;
    const { lists = [] } = this.besidesAccesses;
    const spot = blindSpotOf(request);
    if (spot !== undefined) this.addBlindSpot(spot);
    if (request.type === 'commit' && reply.status === 'done') this.#onCommit(call.run);
    if (request.type === 'flush') this.onCommitted(call.run, call.run.nodeAndAncestors(call.node));
    const found = reply.status === 'values' ? this.#listOf(request, reply.values) : undefined;
    if (found === undefined) return;
    const { run, attempt, node, worker } = call;
    const list: LabList = {
      step: this.step,
      run: run.name,
      ...(run.segment !== undefined && { segment: run.segment }),
      attempt,
      node,
      worker,
      operation: 'list',
      ...found,
      siblings: [],
      version: {},
      position: this.accesses.length,
    };
    this.besidesAccesses = { ...this.besidesAccesses, lists: [...lists, list] };
  }

  keysOf(stored: ReadonlyMap<Key, Capsule>): LabKey[] {
    const keys =
      this.#keys.get(stored) ??
      [...stored]
        .filter(([, capsule]) => !isDeleted(capsule))
        .toSorted(([a], [b]) => compareTexts(a, b))
        .map(([key, capsule]) => ({
          key,
          kind: capsule.kind,
          value: this.#decode(valueOf(capsule)),
          siblings: this.#siblingsOf(capsule),
          version: toVersionVector(versionOf(capsule)),
        }));
    this.#keys.set(stored, keys);
    return keys;
  }

  /** Notes the commit of an attempt's writes: all at a checkpoint, or those of some calls at a flush. */
  onCommitted(run: Run, nodes?: Calls): void {
    for (const [index, access] of this.accesses.entries()) {
      const isOwn = run.hasInAttempt(access) && (nodes?.has(access.node) ?? true);
      if (isOwn && !isRead(access.operation) && access.isDropped !== true)
        this.accesses[index] = { flushedStep: this.step, ...access };
    }
  }

  #listOf(request: CloudRequest, values: readonly (EncodedValue | undefined)[]) {
    if (request.type === 'query' || request.type === 'count')
      return listOfQuery(request, values[0] ?? '', this.#indexes);
    if (request.type !== 'list') return undefined;
    const { prefix: key, after, limit } = request;
    return { key, value: values.map((name) => String(this.#decode(name))), after, limit };
  }

  #onCommit(run: Run): void {
    this.onCommitted(run);
    for (const [index, access] of this.accesses.entries())
      if (run.hasInAttempt(access)) this.accesses[index] = { commitStep: this.step, ...access };
  }

  #onDropped(finished: Extract<RuntimeEvent, { kind: 'function.finished' }>): void {
    const dropped = new Set<string>();
    for (const [index, access] of this.accesses.entries()) {
      const { run, segment, attempt, key, version } = access;
      if (segment !== finished.segment) continue;
      const state = JSON.stringify([run, attempt, key, version]);
      if (!isRead(access.operation) && dropsWrite(finished, { ...access, invocation: run }))
        dropped.add(state);
      if (dropped.has(state)) this.accesses[index] = { ...access, isDropped: true };
    }
  }

  #record(record: EventRecord): void {
    this.records.push(record);
    if (record.kind === 'function.triggered') this.costs.carriedBytes += record.bytes;
    if (record.kind === 'cache.read' || record.kind === 'cache.write') {
      this.#seqs.set(
        `${record.kind} ${record.invocation} ${record.node} ${record.key}`,
        record.seq,
      );
    }
  }

  #onReply(worker: string, reply: MessageOf<'cache.get-result' | 'cache.write-result'>): void {
    const request = this.#requests.get(`${worker} ${reply.request}`);
    this.#requests.delete(`${worker} ${reply.request}`);
    if (request === undefined || reply.failure !== undefined) return;
    const { message, operation } = request;
    const {
      node,
      session: { invocation, attempt },
    } = message;
    const { run, segment } = segmentOfId(invocation);
    const kind = message.type === 'cache.get' ? 'cache.read' : 'cache.write';
    const add = (
      key: Key,
      state: CapsuleOrAbsent | undefined,
      value: unknown,
      siblings: unknown[],
    ): void => {
      const version = toVersionVector(versionOf(state));
      const seq = this.isTraced ? this.#seqs.get(`${kind} ${run} ${node} ${key}`) : undefined;
      this.accesses.push({
        step: this.step,
        run,
        ...(segment > 1 && { segment }),
        attempt,
        node,
        worker,
        operation,
        key,
        value,
        siblings,
        version,
        seq,
        ...(message.type === 'cache.get' && message.isValidated === true && { isValidated: true }),
      });
    };
    if (message.type === 'cache.write') {
      add(message.key, reply.session.writes.get(message.key), this.#writtenBy(message.write), []);
    } else if (reply.type === 'cache.get-result' && reply.restart === undefined) {
      for (const [index, key] of message.keys.entries()) {
        const found = reply.found[index] ?? 'absent';
        add(key, found, this.#decode(valueFor(reply.session, key, found)), this.#siblingsOf(found));
      }
    }
  }

  #writtenBy(write: WriteOperation): unknown {
    if (write.type !== 'merge') return write.type === 'put' ? this.#decode(write.value) : undefined;
    const { operand } = write;
    switch (operand.kind) {
      case 'counter':
        return operand.add;
      case 'max':
        return operand.max;
      case 'set':
        return operand.elements.map((text) => this.#decode(text));
      case 'map':
        return Object.fromEntries(operand.fields.map(([name, text]) => [name, this.#decode(text)]));
      default:
        return operand satisfies never;
    }
  }

  #siblingsOf(found: CapsuleOrAbsent): unknown[] {
    if (found === 'absent' || isDeleted(found)) return [];
    if (found.kind !== 'register') return [this.#decode(valueOf(found))];
    return siblingsOf(found).map(({ value }) => this.#decode(value ?? undefined));
  }

  #decode(text: EncodedValue | undefined): unknown {
    if (text === undefined) return undefined;
    if (!this.#values.has(text)) this.#values.set(text, JSON.parse(text));
    return this.#values.get(text);
  }
}
