/**
 * Follows a version back to the run that wrote it, to the versions which that run read, and so on.
 */
import { coversVersion, type ReachRow } from '@stormglass/contract';
import type { InvocationId, Key } from '@stormglass/core';
import {
  hasMade,
  lastBlockOfMergeBefore,
  type Merge,
  mergesBackFrom,
} from '../../keys/key-merges.ts';
import type { BlockStore } from '../../store/block-store.ts';
import { namesOf } from '../../store/run-names.ts';
import type { RecordOf } from '../../store/stored-events.ts';
import { writeOf } from './forward.ts';
import {
  groupOfKey,
  type ReachedRun,
  type ReachedRuns,
  requestRows,
  runRow,
} from './reached-runs.ts';

/** A version whose writers are looked for. */
interface Wanted {
  readonly key: Key;
  readonly etag: string;
  /** The last block that can have its merge. */
  readonly last: number;
  readonly read?: RecordOf<'cache.read'>;
}

/** A run, if there is one, and what leads to it. */
interface Lead {
  readonly id: InvocationId | undefined;
  readonly via: Parameters<typeof runRow>[2];
}

export class BackwardSearch {
  /** The keys of the versions whose write the history lacks. */
  readonly unwritten = new Set<Key>();
  readonly #store: BlockStore;
  readonly #runs: ReachedRuns;
  readonly #rows: ReachRow[] = [];
  readonly #met = new Map<InvocationId, readonly [ReachedRun, number]>();
  /** Each as its tag and its key. */
  readonly #versions = new Set<string>();
  /** The merges of lattices that have been passed, with everything before them. */
  readonly #passed = new Set<string>();

  constructor(store: BlockStore, runs: ReachedRuns) {
    this.#store = store;
    this.#runs = runs;
  }

  get size(): number {
    return this.#met.size;
  }

  get reached(): readonly ReachedRun[] {
    return Array.from(this.#met.values(), ([reached]) => reached);
  }

  rows(): readonly ReachRow[] {
    return [...this.#rows, ...requestRows([...this.#met.values()], () => true)];
  }

  /** Yields after each block and each run. */
  *steps(key: Key, etag: string, made: Merge | undefined): Generator<undefined> {
    this.#versions.add(`${etag} ${key}`);
    const origin = { key, etag, last: made?.event.block ?? 0 };
    let leads: readonly Lead[] = (yield* this.#mergesOf(origin)).map(({ record }) => ({
      id: record.invocation,
      via: { key, etag },
    }));
    for (let step = 1; leads.length > 0; step += 1) {
      const next: Lead[] = [];
      for (const { id, via } of leads) {
        const reached = id === undefined || this.#met.has(id) ? undefined : this.#runs.get(id);
        if (reached === undefined) continue;
        const { run, resumers } = reached;
        this.#met.set(run.id, [reached, step]);
        this.#rows.push(runRow(run, step, via));
        yield;
        for (const wanted of this.#newVersionsOf(reached)) {
          const merges = yield* this.#mergesOf(wanted);
          const { read, last: _last, ...version } = wanted;
          const written = merges[0] && writeOf(merges[0]);
          this.#rows.push({
            step,
            kind: 'key',
            group: groupOfKey(version.key),
            ...version,
            ...written,
            preview: read?.preview,
          });
          next.push(...merges.map(({ record }) => ({ id: record.invocation, via: version })));
        }
        const { parent, changedKey } = namesOf(run);
        const starter =
          changedKey !== undefined && this.#runs.skipsKey(changedKey) ? undefined : parent;
        for (const earlier of [starter, run.related?.retryOf, run.related?.handles, ...resumers])
          if (earlier !== undefined) next.push({ id: earlier, via: { invocation: run.id } });
      }
      leads = next;
    }
  }

  #newVersionsOf({ reads, merges }: ReachedRun): readonly Wanted[] {
    return reads.flatMap(({ event, record: read }) => {
      const { key, etag } = read;
      const isOwn =
        read.lattice === undefined &&
        (read.rule === 'session/own-write' ||
          merges.some((merge) => merge.record.key === key && hasMade(merge, etag ?? '')));
      if (
        etag === undefined ||
        isOwn ||
        this.#runs.skipsKey(key) ||
        this.#versions.has(`${etag} ${key}`)
      )
        return [];
      this.#versions.add(`${etag} ${key}`);
      return { key, etag, read, last: lastBlockOfMergeBefore(this.#store, event.timeUs / 1_000) };
    });
  }

  /**
   * The merges whose writes the version has, newest first: one, those of its siblings, or all of a lattice.
   */
  *#mergesOf({ key, etag, last, read }: Wanted): Generator<undefined, readonly Merge[]> {
    const found: Merge[] = [];
    let siblings: NonNullable<Merge['record']['values']> = [];
    for (const merges of mergesBackFrom(this.#store, key, last)) {
      for (const merge of merges) {
        const { record } = merge;
        const isInRead = read?.lattice !== undefined && coversVersion(read.version, record.after);
        if (found.length === 0 && !hasMade(merge, etag) && !isInRead) continue;
        if (record.lattice !== undefined) {
          const name = `${record.etag} ${key}`;
          const isEnd = this.#passed.has(name) || record.siblings === 0;
          if (!isEnd || found.length === 0) found.push(merge);
          this.#passed.add(name);
          if (isEnd || record.relation === 'new') return found;
          continue;
        }
        if (found.length === 0 && record.etag === etag) siblings = record.values ?? [];
        const others = siblings.filter(({ version }) => !coversVersion(record.incoming, version));
        if (found.length === 0 || others.length < siblings.length) found.push(merge);
        siblings = others;
        if (siblings.length === 0) return found;
      }
      yield;
    }
    this.unwritten.add(key);
    return found;
  }
}
