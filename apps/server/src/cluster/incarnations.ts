/**
 * Numbers that are never given twice to one name, over all starts of the cluster: writer ids are
 * made of them, so no dot is ever used again (protocols.md decision 7).
 */
import { ignoreRefusal, type Store } from '@stormglass/runtime';

export class Incarnations {
  readonly #store: Store;
  readonly #given = new Map<string, number>();

  constructor(store: Store) {
    this.#store = store;
  }

  /**
   * Durable before it resolves, unless the disk refuses: workers have to be replaced then too. A worker whose
   * number does come twice counts on from the dots that it finds in a key.
   * @param used a number that is known to have been given, should the record be lost
   */
  async next(name: string, used = 0): Promise<number> {
    const key = `incarnation/${name}`;
    const bytes = await this.#store.load(key).catch(ignoreRefusal);
    const stored = Number(new TextDecoder().decode(bytes)) || 0;
    const next = Math.max(stored, used, this.#given.get(name) ?? 0) + 1;
    this.#given.set(name, next);
    await this.#store
      .save([{ key, bytes: new TextEncoder().encode(String(next)) }])
      .catch(ignoreRefusal);
    return next;
  }
}
