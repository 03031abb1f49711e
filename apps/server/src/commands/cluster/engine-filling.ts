/**
 * Fills an empty engine. Until that is finished its state says so, which keeps machines out, and the next
 * import takes the stores over in a new term and empties them.
 */
import type { MachineId } from '@stormglass/core';
import {
  type Batch,
  type ClusterState,
  CONTROLLER,
  type Engine,
  memberlessState,
  scanPages,
  stateText,
  type StoreEntry,
  type StoreName,
} from '@stormglass/runtime';
import { CommandFailed } from '../command-failed.ts';
import {
  isSamePosition,
  readableStore,
  readEngine,
  storesOf,
  untilAnswered,
} from './engine-access.ts';

/** A statement is sent when it has reached either. */
const STATEMENT = { bytes: 4 * 1024 * 1024, entries: 5_000 };

const overtaken = (): CommandFailed =>
  new CommandFailed(
    'Another import or a machine changed the database during the import, or the database ' +
      'lost writes in a failover. Run only one import at a time, and run this import again.',
  );

export interface FillingPlan {
  readonly storageNodes: number;
  /** The number of the data's last start. */
  readonly generation: number;
  /** The machines whose own stores get records. */
  readonly machines: readonly MachineId[];
}

/** Resolves with the state of an interrupted import, if there is one. */
export async function refuseFilledEngine(engine: Engine): Promise<ClusterState | undefined> {
  const { state } = await readEngine(engine);
  if (state === undefined || state.isImporting) return state;
  throw new CommandFailed(
    'The database in ENGINE already has a cluster, and an import needs an empty one. Create ' +
      'another database, or drop this one and create it again. Nothing was changed.',
  );
}

export class EngineFilling {
  readonly #engine: Engine;
  /** The number of each store's last batch in this term. */
  readonly #batches = new Map<StoreName, number>();
  #state: ClusterState | undefined;
  #term = 0;
  #unsent = new Map<StoreName, StoreEntry[]>();
  #unsentSize = { bytes: 0, entries: 0 };

  private constructor(engine: Engine, interrupted: ClusterState | undefined) {
    this.#engine = engine;
    this.#state = interrupted;
    this.#term = interrupted?.stores[CONTROLLER]?.term ?? 0;
  }

  static async begin(engine: Engine, plan: FillingPlan): Promise<EngineFilling> {
    const interrupted = await refuseFilledEngine(engine);
    const filling = new EngineFilling(engine, interrupted);
    if (interrupted !== undefined) {
      await filling.#beginTerm({ ...interrupted, machines: Object.keys(interrupted.incarnations) });
      await filling.#empty(storesOf(interrupted));
    }
    await filling.#beginTerm(plan);
    return filling;
  }

  /** A key may be added to a store once. */
  readonly add = (store: StoreName, entry: StoreEntry): void => {
    const entries = this.#unsent.get(store) ?? [];
    this.#unsent.set(store, entries);
    entries.push(entry);
    this.#unsentSize.bytes += entry.key.length + entry.bytes.length;
    this.#unsentSize.entries += 1;
  };

  /** Saves what was added, if that is enough for a statement. */
  async saveIfDue(): Promise<void> {
    const { bytes, entries } = this.#unsentSize;
    if (bytes >= STATEMENT.bytes || entries >= STATEMENT.entries) await this.#saveUnsent();
  }

  /** From then on the engine holds a cluster that machines may start. */
  async finish(): Promise<void> {
    await this.#saveUnsent();
    for (const [store, batch] of this.#batches) {
      const found = await untilAnswered(() => this.#engine.confirm(store));
      if (!isSamePosition(found, { term: this.#term, batch })) throw overtaken();
    }
    if (this.#state !== undefined) await this.#change({ ...this.#state, isImporting: false }, []);
  }

  async #beginTerm({ storageNodes, generation, machines }: FillingPlan): Promise<void> {
    const term = this.#term + 1;
    const state = {
      ...memberlessState({ storageNodes, generation, term, isImporting: true }),
      // The term of a machine's store is its incarnation.
      incarnations: Object.fromEntries(machines.map((machine) => [machine, term])),
    };
    await this.#change(
      state,
      storesOf(state).map((store) => ({ store, term })),
    );
    this.#term = term;
    this.#batches.clear();
  }

  async #change(
    next: ClusterState,
    moved: readonly { readonly store: StoreName; readonly term: number }[],
  ): Promise<void> {
    const epoch = this.#state?.epoch ?? 0;
    const change = { epoch, state: stateText(next), ended: [], joined: [], moved };
    let tries = 0;
    const isChanged = await untilAnswered(() => {
      tries += 1;
      return this.#engine.change(change);
    });
    if (!isChanged) {
      // A try that was not answered may have taken effect.
      const { view } = await readEngine(this.#engine);
      if (tries === 1 || view.epoch !== epoch + 1 || view.state !== change.state) throw overtaken();
    }
    this.#state = { ...next, epoch: epoch + 1 };
  }

  async #empty(stores: readonly StoreName[]): Promise<void> {
    for (const store of stores) {
      for await (const { entries } of scanPages(readableStore(this.#engine, store)))
        await this.#save([{ store, entries: [], removed: entries.map(({ key }) => key) }]);
    }
  }

  async #saveUnsent(): Promise<void> {
    const unsent = Array.from(this.#unsent, ([store, entries]) => ({
      store,
      entries,
      removed: [],
    }));
    this.#unsent = new Map();
    this.#unsentSize = { bytes: 0, entries: 0 };
    if (unsent.length > 0) await this.#save(unsent);
  }

  async #save(changes: readonly Omit<Batch, 'term' | 'batch'>[]): Promise<void> {
    const batches = changes.map((change) => {
      const batch = (this.#batches.get(change.store) ?? 0) + 1;
      this.#batches.set(change.store, batch);
      return { ...change, term: this.#term, batch };
    });
    const counted = await untilAnswered(() => this.#engine.save(batches));
    if (counted.includes(false)) throw overtaken();
  }
}
