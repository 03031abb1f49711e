/**
 * Sends a run's response while the run continues (docs/guides/streams.md). The response is complete only if
 * the run's writes are durable.
 */
import type { ServerResponse } from 'node:http';
import type { Failure, InvocationId } from '@stormglass/core';
import type { ChunkListener, SentChunk, Timers } from '@stormglass/runtime';
import { abortResponse } from '../../http/abort-response.ts';
import { onCloseOf } from '../../http/on-close.ts';
import { respondWithResult, setHeaders } from './respond.ts';
import { responseOfEvents, responseOfResult, type ResultResponse } from './result-response.ts';
import type { Route } from './route-table.ts';
import { COMMENT, END_EVENT, eventsText, eventText } from './server-sent-events.ts';
import { SilenceComments, takesComments } from './silence-comments.ts';

/** The function waits while so much is unsent. */
const UNSENT_BYTES_MAX = 1024 * 1024;
/** Each write takes about so much memory beside its bytes. */
const WRITE_BYTES = 256;
/** After the run, a caller who reads nothing for so long loses the rest. */
const LINGER_MS = 30_000;

function headOf(chunk: Exclude<SentChunk, { kind: 'response' }>): ResultResponse | undefined {
  const head =
    chunk.kind === 'event' ? responseOfEvents([]) : responseOfResult(chunk.response ?? '');
  if ('fault' in head) return undefined;
  const defaults = { 'content-type': 'application/octet-stream', 'x-accel-buffering': 'no' };
  return { ...head, headers: new Map([...Object.entries(defaults), ...head.headers]) };
}

function bytesOf({ more = [], ...chunk }: Exclude<SentChunk, { kind: 'response' }>): Buffer {
  return chunk.kind === 'event'
    ? Buffer.from(eventsText([chunk.value, ...more].join('\n')))
    : Buffer.concat([chunk.base64, ...more].map((base64) => Buffer.from(base64, 'base64')));
}

export class StreamedResponse implements ChunkListener {
  readonly hungUp: Promise<void>;
  readonly #invocation: InvocationId;
  readonly #response: ServerResponse;
  readonly #route: Route;
  readonly #timers: Pick<Timers, 'after'>;
  readonly #stopListening: () => void;
  /** Set at the first chunk. */
  #begun: { readonly head: ResultResponse; readonly hasEvents: boolean } | undefined;
  #comments: SilenceComments | undefined;
  #isOver = false;
  #hasHungUp = false;
  #unsentBytes = 0;
  #onRoom: (() => void) | undefined;

  constructor(
    invocation: InvocationId,
    route: Route,
    response: ServerResponse,
    timers: Pick<Timers, 'after'>,
  ) {
    this.#timers = timers;
    this.#invocation = invocation;
    this.#route = route;
    this.#response = response;
    const { promise, resolve } = Promise.withResolvers<void>();
    this.hungUp = promise;
    this.#stopListening = onCloseOf(response.req)(() => {
      this.#hasHungUp = true;
      this.#comments?.stop();
      this.#onRoom?.();
      resolve();
    });
  }

  get #isHead(): boolean {
    return this.#response.req.method === 'HEAD';
  }

  async write(chunk: SentChunk): Promise<boolean> {
    const response = this.#response;
    // A request that outlasted an outage of the engine has had its 503.
    if (this.#hasHungUp || this.#isOver || response.writableEnded) return false;
    if (chunk.kind === 'response') {
      if (!this.end(undefined))
        respondWithResult(response, this.#route, this.#invocation, chunk.response);
      return true;
    }
    if (this.#begun === undefined) {
      const head = headOf(chunk);
      if (head === undefined) return false;
      this.#begun = { head, hasEvents: chunk.kind === 'event' };
      // The head alone is a complete response, so it waits for the commit.
      if (!this.#isHead) this.#writeHead(head);
      if (takesComments(head))
        this.#comments = new SilenceComments(this.#timers, () => this.#comment());
    }
    if (this.#isHead) return false;
    const bytes = bytesOf(chunk);
    this.#comments?.onSent(bytes);
    await this.#send(bytes);
    return !this.#hasHungUp;
  }

  /** Returns false if nothing was sent, so that the response is still to be made. */
  end(failure: Failure | undefined): boolean {
    const [response, begun] = [this.#response, this.#begun];
    const wasOver = this.#isOver;
    this.#isOver = true;
    this.#stopListening();
    this.#comments?.stop();
    if (begun === undefined || (this.#isHead && failure !== undefined)) return false;
    if (wasOver || response.writableEnded) return true;
    if (this.#isHead) this.#writeHead(begun.head);
    response.setTimeout(LINGER_MS, () => response.destroy());
    if (failure === undefined) response.end(begun.hasEvents ? END_EVENT : undefined);
    else if (!begun.hasEvents) abortResponse(response);
    else
      response.end(
        eventText(JSON.stringify({ type: failure.type, invocation: this.#invocation }), 'error'),
      );
    return true;
  }

  #comment(): void {
    const response = this.#response;
    if (!response.writableEnded && !response.writableNeedDrain) response.write(COMMENT);
  }

  #writeHead(head: ResultResponse): void {
    this.#response.setHeader('x-invocation-id', this.#invocation);
    setHeaders(this.#response, this.#route, head.headers);
    this.#response.writeHead(head.status);
  }

  /** Resolves when there is room for more, or the caller has hung up. */
  async #send(bytes: Buffer): Promise<void> {
    const size = bytes.length + WRITE_BYTES;
    this.#unsentBytes += size;
    this.#response.write(bytes, (error) => {
      this.#hasHungUp ||= error instanceof Error;
      this.#unsentBytes -= size;
      if (this.#unsentBytes < UNSENT_BYTES_MAX) this.#onRoom?.();
    });
    if (this.#unsentBytes < UNSENT_BYTES_MAX) return;
    await new Promise<void>((resolve) => {
      this.#onRoom = resolve;
    });
  }
}
