/**
 * Applies the quick test for credentials to log entries. Every event of every run passes it, and most of
 * their text consists of cache hits that many runs share, so each hit is searched only once.
 */
import type { LogEntry } from '@stormglass/contract';
import { copyOfText, mayHaveCredential } from '@stormglass/core';

/** These bound the memory of the remembered hits. */
const HITS_MAX = 16_384;
const HIT_LENGTH_MAX = 1_024;
/** An ETag is random text, which sometimes looks like a credential's name. */
const ETAG = /"etag":"\w+"/u;

export class SuspectEntries {
  readonly #hits = new Map<string, boolean>();

  /** False only if the entry has no credential. */
  has(entry: LogEntry): boolean {
    const { line } = entry;
    if (line === undefined) return mayHaveCredential(entry.rawText());
    return mayHaveCredential(line.head) || line.hits.some((hit) => this.#hasHit(hit));
  }

  #hasHit(hit: string): boolean {
    const known = this.#hits.get(hit);
    if (known !== undefined) return known;
    const isSuspect = mayHaveCredential(hit.replace(ETAG, ''));
    if (this.#hits.size === HITS_MAX) this.#hits.clear();
    // A slice would keep its whole batch of events alive.
    if (hit.length <= HIT_LENGTH_MAX) this.#hits.set(copyOfText(hit), isSuspect);
    return isSuspect;
  }
}
