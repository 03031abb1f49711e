/**
 * The `cache.read` event of a read that was served.
 */
import {
  type EmittedEvent,
  type ReadCandidate,
  siblingCountOf,
  siblingPreviewsOf,
  toVersionVector,
  valuePreviewOf,
} from '@stormglass/contract';
import { type Capsule, etagOf, invocationOf, valueOf } from '@stormglass/core';
import type { CacheState } from './cache-state.ts';
import { outcomeOf, versionVectorOf, type Read, type Served } from './read-request.ts';

type ReadEvent = Extract<EmittedEvent, { kind: 'cache.read' }>;
type Summary = Pick<ReadEvent, 'version' | 'siblings' | 'bytes' | 'etag' | 'preview' | 'values'>;

const ABSENT: Summary = { version: {}, siblings: 0, bytes: 0 };
/** Summaries are outside the cache's memory budget, so they are all dropped after this many. */
const SUMMARIES_MAX = 4_096;

export class ReadEvents {
  readonly #state: CacheState;
  /** Memoised, because a hot key is read many times in one version. */
  #summaries = new WeakMap<Capsule, Summary>();
  #summaryCount = 0;

  constructor(state: CacheState) {
    this.#state = state;
  }

  emit(read: Read, decision: Served, held: ReadCandidate[] | undefined): void {
    const { message } = read.request;
    // A pin ahead of the attempt is not a read by any function.
    if (message.type === 'cache.pin') return;
    const { id, ports } = this.#state;
    const { capsule, required } = decision;
    const summary = capsule === 'absent' ? ABSENT : this.#summaryOf(capsule);
    const outcome = outcomeOf(read, decision);
    ports.events.emit({
      kind: 'cache.read',
      invocation: message.session.invocation,
      attempt: message.session.attempt,
      node: message.node,
      worker: id,
      executor: message.executor,
      key: read.key,
      outcome,
      version: summary.version,
      siblings: summary.siblings,
      etag: summary.etag,
      preview: summary.preview,
      values: summary.values,
      rule: decision.rule,
      required: required && toVersionVector(required),
      found:
        capsule === read.localBefore
          ? summary.version
          : read.clockBefore && toVersionVector(read.clockBefore),
      held,
      together: message.together,
      arrival: read.arrival,
      from: this.#servedBy(read, outcome),
      bytes: summary.bytes,
      durationUs: ports.clock.nowUs() - read.startedUs,
      commitsAfter: read.speculative?.last.map(invocationOf),
    });
  }

  #summaryOf(capsule: Capsule): Summary {
    const known = this.#summaries.get(capsule);
    if (known !== undefined) return known;
    const withPreviews = this.#state.ports.events.omitsPreviews !== true;
    const summary: Summary = {
      version: versionVectorOf(capsule),
      siblings: siblingCountOf(capsule),
      bytes: valueOf(capsule)?.length ?? 0,
      etag: etagOf(capsule),
      preview: withPreviews ? valuePreviewOf(capsule) : undefined,
      values: siblingPreviewsOf(capsule, withPreviews),
    };
    this.#summaryCount += 1;
    if (this.#summaryCount % SUMMARIES_MAX === 0) this.#summaries = new WeakMap();
    this.#summaries.set(capsule, summary);
    return summary;
  }

  #servedBy(read: Read, outcome: ReadEvent['outcome']): string {
    if (outcome === 'hit') return this.#state.id;
    if (outcome === 'miss') return this.#state.ring.ownerOf('user', read.key);
    return read.upstreamFrom ?? this.#state.id;
  }
}
