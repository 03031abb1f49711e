/**
 * Incarnation numbers, which rise per name across all starts of the cluster. A writer's counts begin at its
 * incarnation, so they rise too. A restore sets the numbers back; the era in writer ids makes up for that.
 */
import { ignoreRefusal, type Store } from '@stormglass/runtime';

export class Incarnations {
  readonly #store: Store;
  readonly #issued = new Map<string, number>();

  constructor(store: Store) {
    this.#store = store;
  }

  /**
   * The number is durable when this resolves, unless the disk refuses: workers must be replaceable on a
   * full disk too. A worker whose number does repeat continues from the dots that it finds in a key.
   * @param used a number known to have been issued, in case the record is lost
   */
  async next(name: string, used = 0): Promise<number> {
    const key = `incarnation/${name}`;
    const bytes = await this.#store.load(key).catch(ignoreRefusal);
    const stored = Number(new TextDecoder().decode(bytes)) || 0;
    const next = Math.max(stored, used, this.#issued.get(name) ?? 0) + 1;
    this.#issued.set(name, next);
    await this.#store
      .save([{ key, bytes: new TextEncoder().encode(String(next)) }])
      .catch(ignoreRefusal);
    return next;
  }
}
