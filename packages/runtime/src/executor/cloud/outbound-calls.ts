/**
 * Forwards a call's `fetch`, `cloud.hmac` and stream chunks to its machine's server, since a worker has no
 * network access and holds no secrets. Also adds each request to the trace.
 */
import { PREVIEW_LENGTH_MAX, type RuntimeEvent } from '@stormglass/contract';
import {
  copyOfText,
  type Delivery,
  type Dependencies,
  type Failure,
  isWaitPath,
  type Key,
  withRequirement,
} from '@stormglass/core';
import { FETCH_GRACE_MS, FETCHES_PER_CALL_MAX, runLimitsOf } from '../../limits.ts';
import { Requests } from '../../messaging/requests.ts';
import type { CloudReply, CloudRequest } from '../../ports/function-host.ts';
import type { Ports } from '../../ports/ports.ts';
import type { Address } from '../../ports/transport.ts';
import { SCHEDULER } from '../../protocol/address.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import {
  fetchFailed,
  type FetchRequest,
  type HmacOutcome,
  type HmacRequest,
  isSafeRequest,
  type OutboundAsk,
  tracedPartsOf,
} from '../../protocol/values/outbound.ts';
import type { Call } from '../attempt/local-attempt.ts';
import { basisOf } from '../attempt/request-basis.ts';
import { keyOfRequest } from '../attempt/request-keys.ts';
import { noteItemsReported, sentItemsOf, warningOfHiddenKey } from '../attempt/call-keys.ts';
import { TryResponses } from '../attempt/try-responses.ts';
import { SignatureCache } from './signature-cache.ts';

type Answer = MessageOf<
  | 'executor.fetched'
  | 'executor.streamed'
  | 'executor.signed'
  | 'executor.linked'
  | 'executor.locked'
>;
type Fetched = Omit<MessageOf<'executor.fetched'>, 'type' | 'request'>;
type FetchEvent = Extract<RuntimeEvent, { kind: 'fetch.finished' }>;
type Ending = Pick<
  FetchEvent,
  | 'status'
  | 'error'
  | 'bytes'
  | 'replayed'
  | 'request'
  | 'notSent'
  | 'sendAs'
  | 'delivery'
  | 'idempotencyKey'
>;

interface Fetch {
  readonly id: number;
  readonly request: FetchRequest;
  readonly number: number;
  readonly startedUs: number;
  readonly reply: (reply: CloudReply) => void;
  readonly streams: true | undefined;
  readonly hasReadKey: boolean | undefined;
  readonly line: number | undefined;
  /** Set when the function has received the head of a response that streams. */
  body?: StreamedBody;
  /** The gateway is holding the request back because it conflicts with an earlier request. */
  isKeptBack?: boolean;
}

interface StreamedBody {
  readonly status: number;
  readonly delivery: Delivery;
  readonly isReplayed: boolean;
  /** The size of the parts so far. Absent until the function asks for one. */
  bytes?: number;
  isReading: boolean;
}

/** A call's fetches. Each map is keyed by the bridge's id, oldest first. */
interface Fetches {
  readonly sent: Map<number, Fetch>;
  readonly waiting: Map<number, Fetch>;
  /**
   * The fetches whose streamed body has not been read to the end. They also stay in `sent` until the host
   * ends the body.
   */
  readonly open: Map<number, Fetch>;
}

type SentWith = Pick<Extract<OutboundAsk, { type: 'fetch' }>, 'items' | 'key' | 'clocks'>;

const NO_KEYS: SentWith = {};
const INTERRUPTED = {
  error: 'interrupted',
  delivery: 'unknown',
  bytes: 0,
  durationUs: 0,
  replayed: false,
} as const;

/**
 * A call that has run longer than this does not use cached signatures, so that it notices when a secret is
 * rotated.
 */
const STAMP_TRUSTED_MS = 1_000;
const MEGABYTE = 1024 * 1024;
/** More than HTTP servers commonly accept. */
const HEAD_LENGTH_MAX = 128 * 1024;

function isLarger({ body = '', isBase64Encoded }: FetchRequest, bytesMax: number): boolean {
  if (isBase64Encoded) {
    const padding = body.endsWith('==') ? 2 : Number(body.endsWith('='));
    return (body.length / 4) * 3 - padding > bytesMax;
  }
  if (body.length * 3 <= bytesMax) return false;
  let bytes = body.length;
  for (let index = 0; index < body.length && bytes <= bytesMax; index += 1) {
    // Each half of a surrogate pair takes two bytes.
    const unit = body.charCodeAt(index);
    if (unit >= 0x80) bytes += unit < 0x8_00 || (unit >= 0xd8_00 && unit < 0xe0_00) ? 1 : 2;
  }
  return bytes > bytesMax;
}

function refusalOf(request: FetchRequest, bodyBytesMax: number): string | undefined {
  const { method, url, headers } = request;
  const head = headers.reduce((sum, [name, value]) => sum + name.length + value.length, 0);
  if (method.length + url.length + head > HEAD_LENGTH_MAX)
    return `URL and headers are larger than ${HEAD_LENGTH_MAX / 1024} KB.`;
  return isLarger(request, bodyBytesMax)
    ? `The body is larger than ${bodyBytesMax / MEGABYTE} MB.`
    : undefined;
}

const heldFailure = (request: FetchRequest): Failure => ({
  type: 'request-held',
  detail:
    `The dry run did not send ${request.method} ${tracedPartsOf(request).url}, and has no ` +
    'response for it.',
});

export class OutboundCalls {
  readonly #ports: Ports;
  readonly #from: Address;
  readonly #requests: Requests<Answer>;
  readonly #fetches = new Map<Call, Fetches>();
  /** The numbers of each call's unanswered requests other than `fetch`. */
  readonly #asks = new Map<Call, Set<number>>();
  readonly #signatures: SignatureCache;

  constructor(ports: Ports, from: Address, incarnation: number) {
    this.#ports = ports;
    this.#from = from;
    this.#requests = new Requests(ports, incarnation);
    this.#signatures = new SignatureCache(ports.timers);
  }

  fetch(
    call: Call,
    { id, request, streams, hasReadKey }: Extract<CloudRequest, { type: 'fetch' }>,
    reply: Fetch['reply'],
    line?: number,
  ): void {
    const number = this.#requests.nextNumber();
    const fetch = {
      id,
      request,
      number,
      startedUs: this.#ports.clock.nowUs(),
      reply,
      streams,
      hasReadKey,
      line,
    };
    const { bodyBytes } = runLimitsOf(call.local.space);
    const refusal = refusalOf(request, bodyBytes);
    if (refusal !== undefined) {
      this.#answer(call, fetch, { outcome: fetchFailed(refusal, 'not-sent'), isReplayed: false });
      return;
    }
    const fetches = this.#fetches.get(call) ?? {
      sent: new Map(),
      waiting: new Map(),
      open: new Map(),
    };
    this.#fetches.set(call, fetches);
    fetches.waiting.set(id, fetch);
    this.#sendNext(call, fetches);
  }

  /** Call when the function has aborted the request. */
  abort(call: Call, id: number): void {
    const fetches = this.#fetches.get(call);
    const fetch = fetches?.sent.get(id) ?? fetches?.waiting.get(id) ?? fetches?.open.get(id);
    if (fetches === undefined || fetch === undefined) return;
    const isWaiting = fetches.waiting.delete(id);
    if (fetches.sent.delete(id) || isWaiting)
      this.#emit(call, fetch, {
        error: 'aborted',
        bytes: fetch.body?.bytes ?? 0,
        replayed: false,
        ...(isWaiting && { delivery: 'not-sent' }),
      });
    fetches.open.delete(id);
    if (!isWaiting) {
      this.#requests.cancel(fetch.number);
      this.#ports.transport.send(SCHEDULER, this.#message(call, fetch.number, { type: 'abort' }));
      this.#sendNext(call, fetches);
    }
    if (fetch.body === undefined) fetch.reply({ status: 'done' });
  }

  read(
    call: Call,
    { id, what }: Extract<CloudRequest, { type: 'read' }>,
    reply: Fetch['reply'],
  ): void {
    const open = this.#fetches.get(call)?.open;
    const { number = 0, body } = open?.get(id) ?? {};
    if (body === undefined || body.isReading) {
      reply({ status: 'fetched', outcome: fetchFailed('The body cannot be read any more.') });
      return;
    }
    body.isReading = true;
    if (what === 'part') body.bytes ??= 0;
    this.#ask(call, { type: 'read', fetch: number, what }, (answer) => {
      if (answer.type !== 'executor.fetched') return;
      const { outcome } = answer;
      body.isReading = false;
      if (outcome.type === 'response' && outcome.isStreamed)
        body.bytes = (body.bytes ?? 0) + outcome.bytes;
      else open?.delete(id);
      reply({ status: 'fetched', outcome });
    });
  }

  /**
   * Sends a chunk to the endpoint's caller, or waits for it to disconnect. `then` does not run once the call
   * has ended.
   */
  askCaller(call: Call, ask: OutboundAsk, then: (isOpen: boolean) => void): void {
    this.#ask(call, ask, (answer) => then(answer.type === 'executor.streamed' && answer.isOpen));
  }

  /**
   * Waits for the locks of keys or ranges, and makes the call's session require their newest versions. `then`
   * does not run once the call has ended.
   */
  lock(call: Call, keys: readonly Key[], isShared: boolean, then: () => void): void {
    const [key = '', ...moreKeys] = keys;
    const ask = {
      type: 'lock',
      key,
      ...(moreKeys.length > 0 && { moreKeys }),
      ...(isShared && { isShared }),
    } as const;
    this.#ask(call, ask, (answer) => {
      if (answer.type !== 'executor.locked') return;
      for (const one of keys) {
        const version = one === key ? answer.version : answer.moreVersions?.get(one);
        call.local.lockedKeys?.add(one);
        // A key that the session has read stays at that version, and is validated at the commit.
        if (version !== undefined && !(call.local.locksReads && call.session.reads.has(one)))
          call.session = withRequirement(call.session, one, version, true);
      }
      then();
    });
  }

  /** Ends a read-only transaction. `then` does not run once the call has ended. */
  endReads(call: Call, reads: Dependencies, then: () => void): void {
    this.#ask(call, { type: 'end-reads', reads }, then);
  }

  /** Asks the scheduler to restart the attempt if one of these versions has been replaced. */
  reportRereads(call: Call, reads: Dependencies): void {
    this.#ports.transport.send(SCHEDULER, this.#message(call, 0, { type: 'reread', reads }));
  }

  /** Tells the scheduler that the call waits for a change, which the run's own locks could prevent. */
  reportWaiting(call: Call): void {
    this.#ports.transport.send(SCHEDULER, this.#message(call, 0, { type: 'waiting' }));
  }

  /** `then` does not run once the call has ended. */
  hmac(call: Call, request: HmacRequest, then: (outcome: HmacOutcome) => void): void {
    const { secretsStamp } = call.local.start;
    const isFresh = this.#ports.clock.nowUs() - call.startedUs < STAMP_TRUSTED_MS * 1_000;
    const known =
      secretsStamp !== undefined && isFresh
        ? this.#signatures.get(secretsStamp, request)
        : undefined;
    if (known !== undefined) {
      then({ type: 'hmac', hex: known });
      return;
    }
    this.#ask(call, { ...request, type: 'hmac' }, (answer) => {
      if (answer.type !== 'executor.signed') return;
      const { outcome } = answer;
      if (outcome.type === 'hmac' && outcome.secretsStamp !== undefined)
        this.#signatures.set(outcome.secretsStamp, request, outcome.hex);
      then(outcome);
    });
  }

  close(): void {
    this.#signatures.clear();
  }

  /**
   * @param node a wait node in the DAG that contains the call
   * @param replay gives the link of the recorded run instead
   */
  resumeUrl(
    call: Call,
    node: string,
    reply: Fetch['reply'],
    replay?: { readonly link: (call: Call, path: string, reply: Fetch['reply']) => void },
  ): void {
    const { start } = call.local;
    const { prefix, nodes } = call.nesting?.scope ?? { prefix: '', nodes: start.nodes };
    if (!isWaitPath({ nodes }, node, (name) => start.subDags?.get(name))) {
      const message = `The DAG of ${call.path} has no wait ${JSON.stringify(node)}.`;
      reply({
        status: 'threw',
        error: { name: 'Error', message, stack: '', code: 'unknown-node' },
      });
      return;
    }
    if (replay !== undefined) {
      replay.link(call, prefix + node, reply);
      return;
    }
    this.#ask(call, { type: 'link', path: prefix + node }, (answer) => {
      if (answer.type !== 'executor.linked') return;
      const { outcome } = answer;
      if ('url' in outcome && outcome.warning !== undefined)
        call.traceBudget?.log('warn', outcome.warning);
      if ('url' in outcome) reply({ status: 'values', values: [JSON.stringify(outcome.url)] });
      else reply({ status: 'refused', failure: outcome.failure });
    });
  }

  #ask(call: Call, ask: OutboundAsk, then: (answer: Answer) => void): void {
    const number = this.#requests.nextNumber();
    const numbers = this.#asks.get(call) ?? new Set();
    this.#asks.set(call, numbers.add(number));
    const message = this.#message(call, number, ask);
    this.#requests.send(SCHEDULER, message, (answer) => {
      numbers.delete(number);
      then(answer);
    });
  }

  onSaving({ request }: MessageOf<'executor.saving'>): void {
    for (const [call, { sent }] of this.#fetches)
      if (sent.values().some(({ number }) => number === request)) call.timer.noteSaving();
  }

  onKeptBack({ request, isKeptBack }: MessageOf<'executor.kept-back'>): void {
    for (const { sent } of this.#fetches.values())
      for (const fetch of sent.values())
        if (fetch.number === request) fetch.isKeptBack = isKeptBack;
  }

  onAnswer(answer: Answer): void {
    this.#requests.onReply(answer.request, answer);
  }

  /**
   * Traces the requests whose function ended before their response arrived.
   * @param wasEnded whether the function was stopped from outside, and so did not abandon its streams by
   * choice
   */
  traceUnanswered(call: Call, wasEnded: boolean): void {
    const fetches = this.#fetches.get(call);
    fetches?.waiting.clear();
    for (const fetch of fetches?.sent.values() ?? []) {
      const { id, body } = fetch;
      if (wasEnded && body === undefined) this.#withdraw(call, fetch);
      if (fetch.isKeptBack === true)
        this.#emit(call, fetch, {
          error: 'unanswered',
          bytes: 0,
          replayed: false,
          notSent: 'held',
        });
      else if (body === undefined || (wasEnded && body.bytes !== undefined))
        this.#emit(call, fetch, { error: 'unanswered', bytes: body?.bytes ?? 0, replayed: false });
      // Nobody will read the rest, so the host can stop producing it.
      else if (body.bytes !== undefined) this.abort(call, id);
      else this.#emit(call, fetch, { status: body.status, bytes: 0, replayed: body.isReplayed });
    }
  }

  /**
   * Withdraws a request that is still held at the gate, so that it is not sent without the call's next try
   * knowing.
   */
  #withdraw(call: Call, { request, number }: Fetch): void {
    if (isSafeRequest(request)) return;
    const ask = { type: 'abort', ifUnsent: true } as const;
    this.#ports.transport.send(SCHEDULER, this.#message(call, number, ask));
  }

  /**
   * Forgets an ended call. The server lets the call's requests continue, since the next attempt may wait for
   * them.
   */
  forget(call: Call): void {
    if (this.#fetches.size + this.#asks.size === 0) return;
    for (const fetch of this.#fetches.get(call)?.sent.values() ?? []) {
      // Otherwise the request would be sent as soon as the call's next try repeated the request that it
      // conflicts with.
      if (fetch.isKeptBack === true) this.#withdraw(call, fetch);
      this.#requests.cancel(fetch.number);
    }
    for (const number of this.#asks.get(call) ?? []) this.#requests.cancel(number);
    this.#fetches.delete(call);
    this.#asks.delete(call);
  }

  #sendNext(call: Call, fetches: Fetches): void {
    const [fetch] = fetches.waiting.values();
    if (fetch === undefined || fetches.sent.size >= FETCHES_PER_CALL_MAX) return;
    fetches.waiting.delete(fetch.id);
    fetches.sent.set(fetch.id, fetch);
    const timeoutMs = call.definition.timeoutMs + FETCH_GRACE_MS;
    const { request, streams } = fetch;
    const { items, key, clocks } = isSafeRequest(request) ? NO_KEYS : this.#keysOf(call, fetch);
    const ask = {
      type: 'fetch',
      fetch: request,
      timeoutMs,
      streams,
      ...(call.definition.streamFetch === true && { streamsAnyType: true as const }),
      ...(items && { items }),
      ...(key && { key }),
      ...(clocks && { clocks }),
    } as const;
    this.#requests.send(SCHEDULER, this.#message(call, fetch.number, ask), (answer) => {
      if (answer.type !== 'executor.fetched') return;
      const { outcome, isReplayed, interrupted = [], receipts } = answer;
      // A dry run's recorded responses have a number, and stand for requests that it would have sent.
      const isReused = answer.notSent === 'recorded' && answer.ordinal === undefined;
      if (call.retriedIn !== undefined)
        (call.local.tryResponses ??= new TryResponses()).note(call.name, isReused);
      if (receipts !== undefined) (call.receipts ??= []).push(...receipts);
      if (items !== undefined && answer.ordinal !== undefined) noteItemsReported(call);
      for (const { ordinal, ...parts } of interrupted)
        this.#emitEvent(call, { ...parts, ...INTERRUPTED, request: ordinal });
      if (outcome.type === 'response' && outcome.isStreamed) {
        fetch.body = {
          status: outcome.status,
          delivery: outcome.delivery,
          isReplayed,
          isReading: false,
        };
        this.#awaitEnd(call, fetches, fetch);
        fetch.reply({ status: 'fetched', outcome });
        return;
      }
      fetches.sent.delete(fetch.id);
      this.#sendNext(call, fetches);
      this.#answer(call, fetch, answer);
    });
  }

  /** Call for an unsafe request that is about to be sent. */
  #keysOf(call: Call, { request, hasReadKey = false }: Fetch): SentWith {
    const { start } = call.local;
    call.hasSent = true;
    const { key, showsCallKey } = keyOfRequest(start, call, request);
    call.local.hasUnsafeRequests = true;
    const warning = hasReadKey && key.text === '' ? warningOfHiddenKey(start, call) : undefined;
    if (warning !== undefined) call.traceBudget?.log('warn', warning);
    const items = sentItemsOf(start, call, { hasReadKey, showsCallKey });
    return { key, items, clocks: call.local.clocks.take() };
  }

  #awaitEnd(call: Call, fetches: Fetches, fetch: Fetch): void {
    fetches.open.set(fetch.id, fetch);
    this.#ask(call, { type: 'read', fetch: fetch.number, what: 'end' }, (answer) => {
      if (answer.type !== 'executor.fetched' || !fetches.sent.delete(fetch.id)) return;
      this.#sendNext(call, fetches);
      this.#trace(call, fetch, { ...answer, isReplayed: fetch.body?.isReplayed === true });
    });
  }

  #message(call: Call, request: number, ask: OutboundAsk): MessageOf<'scheduler.outbound'> {
    const { local, path: node, session } = call;
    const isExternalEffect =
      ask.type === 'chunk' || (ask.type === 'fetch' && !isSafeRequest(ask.fetch));
    const needsBasis = isExternalEffect && call.transactions?.isStreaming !== true;
    const basis = needsBasis ? basisOf(local, session) : undefined;
    return {
      type: 'scheduler.outbound',
      request,
      from: this.#from,
      invocation: local.invocation,
      attempt: local.attempt,
      node,
      ask,
      commitsAfter: session.commitsAfter && [...session.commitsAfter],
      ...(basis && { basis }),
    };
  }

  #answer(call: Call, fetch: Fetch, fetched: Fetched): void {
    this.#trace(call, fetch, fetched);
    if (fetched.notSent === 'held')
      fetch.reply({ status: 'refused', failure: fetched.failure ?? heldFailure(fetch.request) });
    else fetch.reply({ status: 'fetched', outcome: fetched.outcome });
  }

  #trace(
    call: Call,
    fetch: Fetch,
    { outcome, ordinal, isReplayed, notSent, sendAs, idempotencyKey }: Fetched,
  ): void {
    this.#emit(call, fetch, {
      ...(outcome.type === 'error'
        ? { error: outcome.code, bytes: 0 }
        : { status: outcome.status, bytes: outcome.bytes }),
      delivery: fetch.body?.delivery ?? outcome.delivery,
      replayed: isReplayed,
      request: ordinal,
      ...(notSent && { notSent }),
      ...(sendAs !== undefined && { sendAs }),
      ...(idempotencyKey !== undefined && { idempotencyKey }),
    });
  }

  #emit(call: Call, { request, startedUs, line, body: streamed }: Fetch, ending: Ending): void {
    if (call.traceBudget === undefined) return;
    const { idempotencyKey, ...parts } = tracedPartsOf(request);
    const durationUs = this.#ports.clock.nowUs() - startedUs;
    const holds = isSafeRequest(request) ? undefined : call.local.start.holds;
    const { body, isBase64Encoded } = request;
    this.#emitEvent(call, {
      ...parts,
      ...(!isSafeRequest(request) && { idempotencyKey }),
      // The function may have ended before the gateway could report that the request was held.
      ...(holds === 'all' && { notSent: 'held' }),
      ...(holds &&
        body !== undefined &&
        !isBase64Encoded && { body: copyOfText(body.slice(0, PREVIEW_LENGTH_MAX)) }),
      durationUs,
      ...ending,
      delivery:
        holds === 'all' || ending.notSent !== undefined
          ? undefined
          : (ending.delivery ?? streamed?.delivery ?? 'unknown'),
      line,
    });
  }

  #emitEvent(
    call: Call,
    fields: Ending &
      Pick<FetchEvent, 'method' | 'url' | 'idempotencyKey' | 'durationUs' | 'line' | 'body'>,
  ): void {
    if (call.traceBudget?.take('fetch.finished') !== true) return;
    const { space, invocation, attempt } = call.local;
    const { path: node, worker, executor } = call;
    this.#ports.events.emit({
      kind: 'fetch.finished',
      space,
      invocation,
      attempt,
      node,
      worker,
      executor,
      ...fields,
    });
  }
}
