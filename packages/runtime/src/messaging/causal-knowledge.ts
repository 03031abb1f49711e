/**
 * A vector clock over events: for each process, how many of its events this process knows to have
 * happened.
 *
 * Messages carry the clock as their `causes`. The server uses it to restore causal order among events
 * that arrive over independent links (causal-merge.ts).
 */

/** A process that emits events: the server, or a worker and its incarnation. */
export type Source = string;
export type Causes = ReadonlyMap<Source, number>;

export const SERVER_SOURCE: Source = 'server';
export const workerSource = (worker: string, incarnation: number): Source =>
  `${worker}.${incarnation}`;

export class CausalKnowledge {
  readonly self: Source;
  readonly #counts = new Map<Source, number>();
  #revision = 0;

  constructor(self: Source) {
    this.self = self;
  }

  /** Grows with every change. */
  get revision(): number {
    return this.#revision;
  }

  get counts(): Causes {
    return this.#counts;
  }

  countEmitted(events: number): void {
    this.#raise(this.self, (this.#counts.get(this.self) ?? 0) + events);
  }

  learn(causes: Causes): void {
    for (const [source, count] of causes) {
      if (source !== this.self) this.#raise(source, count);
    }
  }

  /** Drops a source that has ended and whose events are all in the log. */
  forget(source: Source): void {
    this.#counts.delete(source);
  }

  #raise(source: Source, count: number): void {
    if (count <= (this.#counts.get(source) ?? 0)) return;
    this.#counts.set(source, count);
    this.#revision += 1;
  }
}

/**
 * Delta-encodes the vector clock for one link. On a worker's link to the server, the deltas are also
 * the causes that the log waits for before it admits the worker's next events.
 */
export class SentCauses {
  readonly #knowledge: CausalKnowledge;
  readonly #sent = new Map<Source, number>();
  #revision = 0;

  /** @param implied a source that the receiver counts itself, so that it is never sent */
  constructor(knowledge: CausalKnowledge, implied?: Source) {
    this.#knowledge = knowledge;
    if (implied !== undefined) this.#sent.set(implied, Infinity);
  }

  /**
   * Returns the entries that the receiver lacks, or `undefined` if there are none. The caller must send them
   * with the next frame.
   */
  next(): Map<Source, number> | undefined {
    if (this.#revision === this.#knowledge.revision) return undefined;
    this.#revision = this.#knowledge.revision;
    const delta = new Map<Source, number>();
    for (const [source, count] of this.#knowledge.counts) {
      if (count <= (this.#sent.get(source) ?? 0)) continue;
      delta.set(source, count);
      this.#sent.set(source, count);
    }
    return delta.size === 0 ? undefined : delta;
  }

  /** Undoes a result of `next` whose frame was not sent, so that the next frame carries it. */
  markUnsent(causes: Causes): void {
    for (const source of causes.keys()) this.#sent.delete(source);
    this.#revision = 0;
  }

  /**
   * Records entries that the peer sent, so that they are not echoed. A worker must not call this for
   * its link to the server, which needs every cause in order to sort the log.
   */
  markKnown(causes: Causes): void {
    for (const [source, count] of causes) {
      if (count > (this.#sent.get(source) ?? 0)) this.#sent.set(source, count);
    }
  }
}
