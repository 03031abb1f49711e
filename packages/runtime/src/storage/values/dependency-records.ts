/**
 * Stores the dependencies of values separately from the values, so that dropping dependencies does not
 * rewrite any value. Values that share a dependency set share one record, which is removed when no value
 * needs it. After a crash, a value may have more dependencies than before, but never fewer.
 *
 * Values with the same set in later batches, such as the parts of a large commit, are listed in supplements
 * that do not repeat the set.
 */
import {
  type Capsule,
  type Dependencies,
  EMPTY_CLOCK,
  joinDependencies,
  NO_DEPENDENCIES,
  withDependencies,
} from '@stormglass/core';
import type { Codec } from '../../ports/codec.ts';
import type { Store, StoreEntry } from '../../ports/store.ts';
import { DEPENDENCIES_PREFIX } from '../records/store-key.ts';
import type { StoredCapsule } from '../records/stored-capsule.ts';

/** Separates a record's name from a supplement's number, so that supplements sort after their record. */
const SUPPLEMENT_MARK = '+';

export interface DependencyRecordsOptions {
  readonly store: Store;
  readonly codec: Codec<StoredCapsule>;
  readonly incarnation: number;
  readonly failed: (cause: unknown) => void;
}

interface DependencyRecord {
  /** The record's store key. */
  name: string;
  /** Store keys of the values that the record applies to. */
  sharers: Set<string>;
  /** The dependency set as it was saved. */
  saved: Dependencies;
  /** The store keys of its supplements. */
  supplements: string[];
  /** Reference count: live dependency sets derived from the record, plus unsaved batches that use it. */
  uses: number;
  /** Whether values saved from now on may use this record. */
  isReusable: boolean;
}

export class DependencyRecords {
  readonly #options: DependencyRecordsOptions;
  readonly #recordOf = new WeakMap<Dependencies, DependencyRecord>();
  /** Records referenced by the batch that is being saved. */
  #held: DependencyRecord[] = [];
  readonly #found = new Map<string, Dependencies>();
  /** Records of an earlier incarnation. */
  readonly #inherited = new Set<string>();
  /** The sets that came from those records. A value may have several records, so all are removed together. */
  readonly #inheritedSets = new WeakSet<Dependencies>();
  readonly #inheritedInUse = new Set<Dependencies>();
  /** Whether every value that the inherited records name has been loaded. */
  #isRestored = false;
  #last = 0;

  constructor(options: DependencyRecordsOptions) {
    this.#options = options;
  }

  /**
   * Encodes a batch lazily: first the values without their dependencies, then the dependency records. A
   * sibling that was saved before already has its record. Yields `undefined` in the middle of a large set, to
   * let the caller continue in a later event-loop turn.
   */
  *entriesOf(capsules: ReadonlyMap<string, Capsule>): Generator<StoreEntry | undefined> {
    const sharers = new Map<Dependencies, string[]>();
    const { codec } = this.#options;
    for (const [key, capsule] of capsules) {
      const bare = withDependencies(capsule, (dependencies) => {
        if (dependencies.size === 0) return dependencies;
        const keys = sharers.get(dependencies);
        if (keys === undefined) sharers.set(dependencies, [key]);
        else keys.push(key);
        return NO_DEPENDENCIES;
      });
      const steps = bare.kind === 'set' ? codec.encodeInSteps?.(bare) : undefined;
      yield { key, bytes: steps === undefined ? codec.encode(bare) : yield* steps };
    }
    for (const [dependencies, keys] of sharers) {
      const record = this.#recordFor(dependencies);
      record.uses += 1;
      this.#held.push(record);
      const elements = new Set(keys.filter((key) => !record.sharers.has(key)));
      if (elements.size === 0) continue;
      const isSupplement = record.sharers.size > 0;
      const name = isSupplement
        ? `${record.name}${SUPPLEMENT_MARK}${record.supplements.length}`
        : record.name;
      if (isSupplement) record.supplements.push(name);
      for (const key of elements) record.sharers.add(key);
      const saved: Capsule = {
        kind: 'set',
        epoch: 0,
        clock: EMPTY_CLOCK,
        dependencies:
          isSupplement && dependencies === record.saved ? NO_DEPENDENCIES : dependencies,
        elements,
      };
      yield { key: name, bytes: codec.encode(saved) };
    }
  }

  /** Drops the batch's references. Call when the batch is durable and its values have called `use`. */
  release(): void {
    const held = this.#held;
    this.#held = [];
    for (const record of held) this.#leave(record);
  }

  /**
   * Call when the batch was refused. Its additions to records are not on disk, so later values get new
   * records.
   */
  abandon(): void {
    for (const record of this.#held) record.isReusable = false;
    this.release();
  }

  /**
   * Loads the records of an earlier incarnation and returns the store keys of their values.
   * @param clusterStart records from any other cluster start are obsolete
   */
  async recover(clusterStart: number | undefined): Promise<readonly string[]> {
    const { store, codec } = this.#options;
    const onDamaged = (storeKey: string): void => void this.#inherited.add(storeKey);
    const range = { prefix: DEPENDENCIES_PREFIX, limit: Number.MAX_SAFE_INTEGER, onDamaged };
    const savedByName = new Map<string, Dependencies>();
    for (const { key: storeKey, bytes } of await store.scan(range)) {
      const capsule = codec.decode(bytes);
      if (capsule.kind !== 'set') continue;
      const { elements, start } = capsule;
      this.#inherited.add(storeKey);
      if (start !== clusterStart) continue;
      const [name = storeKey] = storeKey.split(SUPPLEMENT_MARK);
      const saved = savedByName.get(name) ?? capsule.dependencies;
      savedByName.set(name, saved);
      const dependencies = capsule.dependencies.size > 0 ? capsule.dependencies : saved;
      for (const key of elements) {
        const others = this.#found.get(key) ?? NO_DEPENDENCIES;
        const joined = joinDependencies(others, dependencies);
        this.#inheritedSets.add(joined);
        this.#found.set(key, joined);
      }
    }
    return [...this.#found.keys()];
  }

  /** Call when the values that {@link recover} returned have been loaded. */
  onRestored(): void {
    this.#isRestored = true;
    this.#forgetIfUnused();
  }

  #forgetIfUnused(): void {
    if (this.#isRestored && this.#inheritedInUse.size === 0) this.forget();
  }

  /** Removes the recovered records. Call on a cluster start, when all earlier versions are stable. */
  forget(): void {
    const records = [...this.#inherited];
    this.#inherited.clear();
    this.#found.clear();
    if (records.length > 0) this.#options.store.remove(records).catch(this.#options.failed);
  }

  /** Attaches the recovered dependencies to a value loaded from disk. */
  restored(key: string, capsule: Capsule): Capsule {
    const found = this.#found.get(key);
    this.#found.delete(key);
    return found === undefined ? capsule : withDependencies(capsule, () => found);
  }

  /** Links `rest`, the still unstable part of `dependencies`, to the same record. */
  noteRest(dependencies: Dependencies, rest: Dependencies): void {
    if (this.#inheritedSets.has(dependencies) && rest.size > 0) this.#inheritedSets.add(rest);
    const record = this.#recordOf.get(dependencies);
    if (record !== undefined && rest.size > 0) this.#recordOf.set(rest, record);
  }

  use(dependencies: Dependencies): void {
    if (this.#inheritedSets.has(dependencies)) this.#inheritedInUse.add(dependencies);
    const record = this.#recordOf.get(dependencies);
    if (record !== undefined) record.uses += 1;
  }

  leave(dependencies: Dependencies): void {
    if (this.#inheritedInUse.delete(dependencies)) this.#forgetIfUnused();
    const record = this.#recordOf.get(dependencies);
    if (record !== undefined) this.#leave(record);
  }

  #leave(record: DependencyRecord): void {
    record.uses -= 1;
    if (record.uses > 0) return;
    record.isReusable = false;
    this.#options.store.remove([record.name, ...record.supplements]).catch(this.#options.failed);
  }

  #recordFor(dependencies: Dependencies): DependencyRecord {
    const known = this.#recordOf.get(dependencies);
    if (known?.isReusable === true) return known;
    this.#last += 1;
    const name = `${DEPENDENCIES_PREFIX}${this.#options.incarnation}-${this.#last}`;
    const initial = {
      name,
      sharers: new Set<string>(),
      saved: dependencies,
      supplements: [],
      isReusable: true,
    };
    // Updated in place, so that existing references carry over to the new name.
    const uses = Number(this.#inheritedInUse.has(dependencies));
    const record = known === undefined ? { ...initial, uses } : Object.assign(known, initial);
    this.#recordOf.set(dependencies, record);
    return record;
  }
}
