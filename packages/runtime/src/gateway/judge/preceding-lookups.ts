/**
 * Tracks an attempt's last safe request to each host, per call and overall. If a run repeats that lookup
 * instead of repeating an unsafe request, it has checked with the service first.
 */
import { hostOfUrl } from '../../protocol/values/outbound.ts';

export class PrecedingLookups {
  /** New lookups. They are indexed by host only if an unsafe request follows. */
  #unsorted: (readonly [node: string, url: string])[] = [];
  readonly #last = new Map<string, string>();

  note(node: string, url: string): void {
    this.#unsorted.push([node, url]);
  }

  /** The last URL on this host that the call at `node` requested, or else that any call requested. */
  before(node: string, host: string): string | undefined {
    for (const [requester, url] of this.#unsorted)
      this.#last.set(`${requester} ${hostOfUrl(url)}`, url).set(` ${hostOfUrl(url)}`, url);
    this.#unsorted = [];
    return this.#last.get(`${node} ${host}`) ?? this.#last.get(` ${host}`);
  }
}
