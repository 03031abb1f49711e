/**
 * The ids of the runs that have a record under one prefix. They are read once, when somebody first asks for
 * all of them. Only the controller writes such records, so it can keep them up to date from then on.
 */
import { type InvocationId, oneAtATime } from '@stormglass/core';
import type { ControlCluster } from '../ports/cluster.ts';

const PAGE = 5_000;
/** A longer text is no id, and no key of the store either. */
const ID_LENGTH_MAX = 100;

export class StoredIds {
  readonly #cluster: Pick<ControlCluster, 'ownStore' | 'ports'>;
  readonly #prefix: string;
  readonly #inTurn = oneAtATime();
  /** Their records may have changed. */
  readonly #changed = new Set<InvocationId>();
  #ids: Set<InvocationId> | undefined;

  constructor(cluster: Pick<ControlCluster, 'ownStore' | 'ports'>, prefix: string) {
    this.#cluster = cluster;
    this.#prefix = prefix;
  }

  async load(id: InvocationId): Promise<Uint8Array | undefined> {
    return id.length > ID_LENGTH_MAX ? undefined : this.#cluster.ownStore.load(this.#prefix + id);
  }

  /** Call when a write of the run's record has ended, even with a refusal: it may have taken effect. */
  onWritten(id: InvocationId): void {
    if (this.#ids !== undefined) this.#changed.add(id);
  }

  async remove(ids: readonly InvocationId[]): Promise<void> {
    try {
      await this.#cluster.ownStore.remove(ids.map((id) => this.#prefix + id));
    } finally {
      for (const id of ids) this.onWritten(id);
    }
  }

  /** Later calls change the same set. */
  all(): Promise<ReadonlySet<InvocationId>> {
    return this.#inTurn(async () => {
      try {
        const ids = this.#ids ?? (await this.#loadAll());
        for (const id of Array.from(this.#changed)) {
          this.#changed.delete(id);
          if ((await this.load(id)) === undefined) ids.delete(id);
          else ids.add(id);
        }
        return ids;
      } catch (error) {
        this.#ids = undefined;
        this.#changed.clear();
        throw error;
      }
    });
  }

  /** Reads them anew, and keeps none. */
  async *pages(): AsyncGenerator<readonly InvocationId[]> {
    const { ownStore: store, ports } = this.#cluster;
    const prefix = this.#prefix;
    for (let after: string | undefined; ;) {
      const page = await store.scan({ prefix, after, limit: PAGE, isKnown: () => true });
      if (page.length === 0) return;
      yield page.map(({ key }) => key.slice(prefix.length));
      after = page.at(-1)?.key;
      if (ports.turns.isSliceOver()) await ports.turns.nextTurn();
    }
  }

  async #loadAll(): Promise<Set<InvocationId>> {
    const ids = new Set<InvocationId>();
    this.#ids = ids;
    for await (const page of this.pages()) for (const id of page) ids.add(id);
    return ids;
  }
}
