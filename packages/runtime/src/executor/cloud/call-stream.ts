/**
 * The response that one call streams to the caller of an HTTP endpoint (docs/guides/streams.md).
 */
import {
  type EncodedValue,
  errorResponseOf,
  type Failure,
  type FunctionDefinition,
  hasChanges,
  isEmptySession,
  isValidating,
  utf8BytesOf,
} from '@stormglass/core';
import { CHUNK_BYTES_MAX } from '../../limits.ts';
import type { Chunk, CloudReply } from '../../ports/function-host.ts';
import { isLive, type OutboundAsk, type SentChunk } from '../../protocol/values/outbound.ts';
import type { Call, Streaming } from '../attempt/local-attempt.ts';
import { ChunkQueue, type Part } from './chunk-queue.ts';

type Reply = (reply: CloudReply) => void;

interface Ways {
  /** Sends a request to the gateway. `isOpen` is false once the caller has disconnected. */
  readonly ask: (ask: OutboundAsk, then: (isOpen: boolean) => void) => void;
  readonly flush: (reply: Reply) => void;
  readonly commit: (reply: Reply) => void;
  readonly nowUs: () => number;
}

/** `data: ` and the empty line. */
const EVENT_FRAME_BYTES = 8;

const TOO_LARGE: Failure = {
  type: 'value-too-large',
  detail: `A chunk may have at most ${CHUNK_BYTES_MAX / 2 ** 20} MB.`,
};

const NO_EVENT = { kind: 'event', value: 'null' } as const;
const NO_BYTES = { kind: 'bytes', base64: '' } as const;
const AHEAD: CloudReply = { status: 'values', values: ['true', 'ahead'] };
const NOT_WANTED: CloudReply = { status: 'values', values: ['null'] };

const answer = (reply: Reply, yes: boolean): void =>
  reply({ status: 'values', values: [String(yes)] });

const bytesOfBase64 = (text: string): number =>
  (text.length / 4) * 3 - (text.endsWith('==') ? 2 : Number(text.endsWith('=')));

/** The bytes that events add to their text. It has a line for each value that a host has gathered. */
function frameBytesOf(text: string): number {
  let bytes = EVENT_FRAME_BYTES;
  for (let at = text.indexOf('\n'); at !== -1; at = text.indexOf('\n', at + 1))
    bytes += EVENT_FRAME_BYTES - 1;
  return bytes;
}

const VALIDATED_WRITE = /cloud\s*\??\.\s*(?:update|putIfAbsent)\b/u;

/**
 * Whether the function's source mentions an update. Its callers may rely on those updates being committed by
 * the time they get the response.
 */
const mayUpdate = ({ source, files = {} }: FunctionDefinition): boolean =>
  [source, ...Object.values(files)].some((text) => VALIDATED_WRITE.test(text));

const modeOf = ({ local, node, nesting }: Call) =>
  nesting === undefined && local.outgoing(node).isSink ? local.start.stream : undefined;

/**
 * A call that may stream listens for a disconnect from the start, so that the first read of `cloud.signal` is
 * accurate.
 */
export const listensFromStart = (call: Call): boolean =>
  isLive(call.local.start.stream) && isLive(modeOf(call));

export class CallStream implements Streaming {
  hasSent = false;
  bytes: number | undefined;
  readonly #call: Call;
  readonly #ways: Ways;
  readonly #queue: ChunkQueue;
  #format: 'event' | 'bytes' | undefined;
  /**
   * The response head. It is sent with the first chunk, so that an earlier failure can still become an error
   * response.
   */
  #head: EncodedValue | undefined;
  /** A whole response is under way. */
  #isResponding = false;
  #isListening = false;
  #hasHungUp = false;
  #replyAtHangUp: Reply | undefined;

  constructor(call: Call, ways: Ways) {
    this.#call = call;
    this.#ways = ways;
    this.#queue = new ChunkQueue(ways.nowUs, (parts, then) => this.#sendParts(parts, then));
  }

  onChunk(chunk: Chunk, reply: Reply): void {
    const mode = modeOf(this.#call);
    if (chunk.kind === 'hang-up') this.#awaitHangUp(reply);
    else if (mode === undefined || this.#isResponding) answer(reply, false);
    else if (chunk.kind === 'drain') this.#queue.whenSent((isOpen) => answer(reply, isOpen));
    else if (this.#queue.isSending && chunk.kind !== this.#format) answer(reply, false);
    else if (chunk.kind === 'open') {
      const { response } = chunk;
      // Do not stream a response that may roll the run back. The scheduler needs the whole response to decide
      // that before the commit.
      const isFit = response === undefined || !this.#mayRollBack(response);
      const opens = (isLive(mode) || mode === 'whole') && isFit && this.#format === undefined;
      if (opens)
        [this.#format, this.#head] = [response === undefined ? 'event' : 'bytes', response];
      // The gateway makes the head from the first chunk, and sends no body.
      if (opens && mode === 'head' && (response === undefined || chunk.isLazy === true))
        this.#sendPart(response === undefined ? NO_EVENT : NO_BYTES, () => reply(NOT_WANTED));
      else answer(reply, opens && isLive(mode));
    } else if (chunk.kind === 'response' && this.#call.commits?.isAllCommitted === true)
      this.#sendWhole(chunk, reply);
    else if (mode === 'whole' || mode === 'committed') answer(reply, false);
    else if (chunk.kind === 'response') this.#respond(chunk, reply);
    else if (chunk.kind === this.#format) this.#sendPart(chunk, reply);
    else answer(reply, false);
  }

  listen(): void {
    if (this.#isListening) return;
    this.#isListening = true;
    this.#ways.ask({ type: 'hang-up' }, () => this.#onHangUp());
  }

  resultOf(returned: EncodedValue | undefined): EncodedValue | undefined {
    if (this.bytes !== undefined) return `{"streamedBytes":${this.bytes}}`;
    if (this.#format !== 'event') return returned;
    return `{"streamedEvents":${returned?.startsWith('[') === true ? returned : '[]'}}`;
  }

  #awaitHangUp(reply: Reply): void {
    if (this.#hasHungUp || this.#replyAtHangUp !== undefined || !isLive(modeOf(this.#call)))
      answer(reply, this.#hasHungUp);
    else {
      this.#replyAtHangUp = reply;
      this.listen();
    }
  }

  #onHangUp(): void {
    const reply = this.#replyAtHangUp;
    this.#hasHungUp = true;
    this.#queue.stopRunningAhead();
    this.#replyAtHangUp = undefined;
    if (reply !== undefined) answer(reply, true);
  }

  #mayRollBack(response: EncodedValue): boolean {
    const range = errorResponseOf(response)?.range;
    return range === '5xx' || (range === '4xx' && this.#call.local.start.rollsBack4xx === true);
  }

  #sendPart(chunk: Extract<Chunk, { kind: 'event' | 'bytes' }>, reply: Reply): void {
    const isEvent = chunk.kind === 'event';
    const texts = [isEvent ? chunk.value : chunk.base64, ...(chunk.more ?? [])];
    const sizeOf = isEvent ? utf8BytesOf : bytesOfBase64;
    const size = texts.reduce((sum, text) => sum + sizeOf(text), 0);
    if (size > CHUNK_BYTES_MAX) {
      reply({ status: 'refused', failure: TOO_LARGE });
      return;
    }
    const bytes = size + (isEvent ? texts.reduce((sum, text) => sum + frameBytesOf(text), 0) : 0);
    this.#queue.add({ texts, bytes }, (isOpen, isAhead) =>
      isAhead === true ? reply(AHEAD) : answer(reply, isOpen),
    );
  }

  #sendParts(parts: readonly Part[], then: (isOpen: boolean) => void): void {
    const [text = '', ...rest] = parts.flatMap(({ texts }) => texts);
    const more = rest.length > 0 ? rest : undefined;
    const chunk: SentChunk =
      this.#format === 'event'
        ? { kind: 'event', value: text, ...(more && { more }) }
        : { kind: 'bytes', base64: text, response: this.#head, ...(more && { more }) };
    const before = (this.bytes ??= 0);
    this.#head = undefined;
    this.#noteSent();
    this.#ways.ask({ type: 'chunk', chunk }, (isOpen) => {
      if (isOpen) this.bytes = parts.reduce((sum, { bytes }) => sum + bytes, before);
      else this.#onHangUp();
      then(isOpen);
    });
  }

  #respond(chunk: Extract<SentChunk, { kind: 'response' }>, reply: Reply): void {
    const { session, updates, callings, writesWaiting, definition, local } = this.#call;
    if (local.locksReads && local.hasOneSink && !this.#mayRollBack(chunk.response)) {
      const hasNothing =
        isEmptySession(session) &&
        this.#call.unanswered === 0 &&
        writesWaiting === 0 &&
        callings === undefined;
      if (hasNothing) this.#sendWhole(chunk, reply);
      else
        this.#ways.commit(({ status }) =>
          status === 'done' ? this.#sendWhole(chunk, reply) : answer(reply, false),
        );
      return;
    }
    // Some responses must wait for the run's end: only a commit validates writes, and only the end can roll
    // back after a server error.
    const needsEnd =
      isValidating(session) ||
      (updates ?? session.starts) !== undefined ||
      this.#mayRollBack(chunk.response) ||
      mayUpdate(definition);
    const send = (): void => this.#sendWhole(chunk, reply);
    if (needsEnd) answer(reply, false);
    else if (!hasChanges(session) && writesWaiting === 0 && callings === undefined) send();
    else {
      // The function did not request this flush, and would not expect a new attempt to repeat it. So rule out
      // a restart.
      this.#noteSent();
      this.#ways.flush(({ status }) => (status === 'done' ? send() : answer(reply, false)));
    }
  }

  #noteSent(): void {
    this.hasSent = true;
    this.#call.local.lockedKeys ??= new Set();
    this.#call.local.isFinal = true;
  }

  #sendWhole(chunk: Extract<SentChunk, { kind: 'response' }>, reply: Reply): void {
    this.#noteSent();
    this.#isResponding = true;
    this.#ways.ask({ type: 'chunk', chunk }, () => {
      this.#isResponding = false;
      answer(reply, true);
    });
  }
}
