/**
 * Keeps the definitions that waiting runs began with, whatever happens to the catalog. The runs of one
 * program share a copy, which goes some time after the last of them has ended.
 */
import { type InvocationId, must } from '@stormglass/core';
import {
  type BroughtDefinitions,
  type Codec,
  ignoreRefusal,
  type StoreEntry,
} from '@stormglass/runtime';
import type { ControlCluster } from '../ports/cluster.ts';
import { storedDefinitions } from '../protocol/accepted-records.ts';
import type { Program } from '../protocol/program.ts';
import { type Scope, sleep } from '../service/repeat.ts';
import { RECORDS } from '../tables/all-tables.ts';

const PREFIX = RECORDS.programs.prefix;
const USER_PREFIX = RECORDS.programUsers.prefix;
const SWEEP_MS = 10 * 60_000;
/** Copies that stay decoded. The scheduler plans each of them once. */
const LOADED_MAX = 16;

/** Marks the copy as used, from a run's first checkpoint until its record goes. */
export const userKeyOf = (key: string, run: InvocationId): string => `${USER_PREFIX}${key}/${run}`;

export interface KeptProgram {
  readonly key: string;
  readonly definitions: BroughtDefinitions;
  /** Empty once {@link KeptPrograms.onSaved} has been called. Until then each new run saves them. */
  readonly unsaved: readonly StoreEntry[];
}

export class KeptPrograms {
  readonly #cluster: ControlCluster;
  readonly #codec: Codec<BroughtDefinitions>;
  readonly #scope: () => Scope;
  readonly #keysInMemory: () => ReadonlySet<string | undefined>;
  /** The copies that new runs get, until the next sweep. */
  readonly #current = new Map<Program, KeptProgram>();
  /** By key; the one that was used last comes last. */
  readonly #loaded = new Map<string, BroughtDefinitions>();
  #isSweepDue = false;

  /** @param keysInMemory the keys of the runs that are queued or running, which may have no mark yet */
  constructor(
    cluster: ControlCluster,
    scope: () => Scope,
    keysInMemory: () => ReadonlySet<string | undefined>,
  ) {
    this.#cluster = cluster;
    this.#scope = scope;
    this.#keysInMemory = keysInMemory;
    this.#codec = cluster.ports.codecOf((value) => storedDefinitions.parse(value));
  }

  /**
   * The definitions with versions that no registered function has: executors know code by name and version,
   * and a name may come to stand for another function. A draft has such a version already.
   */
  unregistered({ dags, functions }: BroughtDefinitions): BroughtDefinitions {
    const renumbered = functions.map((one) =>
      one.version < 0 ? one : { ...one, version: -1 - this.#draw() },
    );
    return { dags, functions: renumbered };
  }

  of(program: Program, definitionsOf: () => BroughtDefinitions): KeptProgram {
    const known = this.#current.get(program);
    if (known !== undefined) return known;
    const key = [this.#draw(), this.#draw()].map((part) => part.toString(36)).join('-');
    const definitions = this.unregistered(definitionsOf());
    const kept = {
      key,
      definitions,
      unsaved: [{ key: PREFIX + key, bytes: this.#codec.encode(definitions) }],
    };
    this.#current.set(program, kept);
    this.#remember(key, definitions);
    this.sweepLater();
    return kept;
  }

  onSaved(program: Program, { key }: KeptProgram): void {
    const kept = this.#current.get(program);
    if (kept?.key === key) this.#current.set(program, { ...kept, unsaved: [] });
  }

  async load(key: string): Promise<BroughtDefinitions> {
    const bytes = this.#loaded.has(key)
      ? undefined
      : await this.#cluster.ownStore.load(PREFIX + key);
    const definitions =
      this.#loaded.get(key) ?? this.#codec.decode(must(bytes, 'a run keeps its program'));
    this.#remember(key, definitions);
    return definitions;
  }

  /** Call when a run has ended, and at the start. */
  sweepLater(): void {
    if (this.#isSweepDue) return;
    this.#isSweepDue = true;
    const scope = this.#scope();
    void sleep(scope, SWEEP_MS).then(() => {
      this.#isSweepDue = false;
      return scope.signal.aborted
        ? undefined
        : this.#sweep().catch(ignoreRefusal).catch(this.#cluster.ports.onBug);
    });
  }

  /** Call at the start. Resolves with whether there is a copy. */
  async open(): Promise<boolean> {
    const hasCopies = (await this.#cluster.ownStore.count(PREFIX)) > 0;
    if (hasCopies) this.sweepLater();
    return hasCopies;
  }

  async #sweep(): Promise<void> {
    const { ownStore: store } = this.#cluster;
    const range = { prefix: PREFIX, limit: Number.MAX_SAFE_INTEGER, isKnown: () => true };
    const keys = (await store.scan(range)).map(({ key }) => key.slice(PREFIX.length));
    // None of these gets a new run from now on. A run leaves the memory only once it has its mark.
    this.#current.clear();
    for (const key of new Set(keys).difference(this.#keysInMemory())) {
      const users = await store.scan({ prefix: userKeyOf(key, ''), limit: 1 });
      if (users.length > 0 || this.#keysInMemory().has(key)) continue;
      this.#loaded.delete(key);
      await store.remove([PREFIX + key]);
    }
  }

  #remember(key: string, definitions: BroughtDefinitions): void {
    this.#loaded.delete(key);
    this.#loaded.set(key, definitions);
    for (const old of this.#loaded.keys())
      if (this.#loaded.size > LOADED_MAX) this.#loaded.delete(old);
  }

  /** 48 bits, from two draws. */
  #draw(): number {
    const { random } = this.#cluster.ports;
    return Math.floor(random.next() * 2 ** 24) * 2 ** 24 + Math.floor(random.next() * 2 ** 24);
  }
}
