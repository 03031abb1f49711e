/**
 * The last safe request of one attempt to each host, by call and overall. A run that asks the same again in
 * place of repeating an unsafe request has asked its service first.
 */
import { hostOfUrl } from '../../protocol/values/outbound.ts';

export class PrecedingLookups {
  /** They are sorted only if a keyed request follows. */
  #unsorted: (readonly [node: string, url: string])[] = [];
  readonly #last = new Map<string, string>();

  note(node: string, url: string): void {
    this.#unsorted.push([node, url]);
  }

  /** The URL that the call at `node` has asked for last, or else any call. */
  before(node: string, host: string): string | undefined {
    for (const [requester, url] of this.#unsorted)
      this.#last.set(`${requester} ${hostOfUrl(url)}`, url).set(` ${hostOfUrl(url)}`, url);
    this.#unsorted = [];
    return this.#last.get(`${node} ${host}`) ?? this.#last.get(` ${host}`);
  }
}
