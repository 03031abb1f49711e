/**
 * The streamed responses to one run's `fetch` whose bodies have not been read to their end.
 */
import { UNREAD_BYTES_MAX } from '../limits.ts';
import type { OpenResponse } from '../ports/fetch-service.ts';
import { fetchFailed, type FetchOutcome } from '../protocol/values/outbound.ts';

interface StreamedBody {
  readonly ordinal: number;
  readonly open: OpenResponse;
  /** Resolves when the response has ended, and is recorded. */
  readonly outcome: Promise<FetchOutcome>;
  /** Call before taking a part of the body. No other attempt can get that part afterwards. */
  readonly onRead: () => void;
}

const DROPPED = fetchFailed(
  `The run left more than ${UNREAD_BYTES_MAX / 2 ** 20} MB of responses unread, so this ` +
    'response was dropped.',
);

const TOO_LARGE = fetchFailed('The response is too large to be read whole.');

const withoutBody = (outcome: FetchOutcome): FetchOutcome =>
  outcome.type === 'error' ? outcome : { ...outcome, body: '', isStreamed: undefined };

export class StreamedBodies {
  /** By the executor and the number of its fetch. */
  readonly #bodies = new Map<string, StreamedBody>();
  /** The sizes of the bodies that have fully arrived, oldest first. */
  readonly #ended = new Map<string, number>();
  #endedBytes = 0;

  add(id: string, body: StreamedBody): void {
    this.#bodies.set(id, body);
    void body.outcome.then((outcome) => this.#onEnded(id, outcome));
  }

  delete(id: string): void {
    this.#bodies.delete(id);
    this.#endedBytes -= this.#ended.get(id) ?? 0;
    this.#ended.delete(id);
  }

  async read(
    id: string,
    what: 'part' | 'whole' | 'end',
  ): Promise<{ readonly outcome: FetchOutcome; readonly ordinal?: number }> {
    const body = this.#bodies.get(id);
    if (body === undefined) return { outcome: DROPPED };
    const { ordinal, open } = body;
    if (what === 'end') return { ordinal, outcome: withoutBody(await body.outcome) };
    if (what === 'whole') open.drain();
    else {
      body.onRead();
      const part = await open.read();
      if (part !== undefined) return { outcome: part };
    }
    const outcome = await body.outcome;
    this.delete(id);
    if (what === 'part') return { ordinal, outcome: withoutBody(outcome) };
    return {
      ordinal,
      outcome: outcome.type === 'response' && outcome.isStreamed ? TOO_LARGE : outcome,
    };
  }

  #onEnded(id: string, outcome: FetchOutcome): void {
    if (outcome.type === 'error' || !this.#bodies.has(id)) return;
    this.#ended.set(id, outcome.body.length);
    this.#endedBytes += outcome.body.length;
    for (const oldest of this.#ended.keys()) {
      if (this.#endedBytes <= UNREAD_BYTES_MAX) return;
      this.delete(oldest);
    }
  }
}
