/**
 * Keeps the definitions that waiting runs started with, regardless of later catalog changes. The runs of one
 * program share a copy, which is deleted some time after the last of them has ended.
 */
import {
  type ConsistencyLevel,
  type Dag,
  type InvocationId,
  must,
  type OnFailure,
} from '@stormglass/core';
import { type BroughtDefinitions, type Codec, ignoreRefusal } from '@stormglass/runtime';
import type { Lookup } from '../catalog/invoked-names.ts';
import type { ControlCluster } from '../ports/cluster.ts';
import type { Endpoints } from '../ports/endpoints.ts';
import { storedDefinitions } from '../protocol/accepted-records.ts';
import type { InvocationTarget, Limited, Program, VersionReference } from '../protocol/program.ts';
import { type Scope, sleep } from '../service/repeat.ts';
import { RECORDS } from '../tables/all-tables.ts';
import type { Run } from './run.ts';
import type { Pin } from './step.ts';

const PREFIX = RECORDS.programs.prefix;
const USER_PREFIX = RECORDS.programUsers.prefix;
const SWEEP_MS = 10 * 60_000;
/** How many decoded copies are cached. The scheduler plans each copy once. */
const LOADED_MAX = 16;

/** The key that marks a copy as used, from a run's first suspension until its record is removed. */
export const userKeyOf = (key: string, run: InvocationId): string => `${USER_PREFIX}${key}/${run}`;

export interface RunCatalog {
  readonly programOf: (target: InvocationTarget, drafts?: BroughtDefinitions) => Program;
  readonly targetOf: (program: Program) => InvocationTarget | undefined;
  readonly archiveUnversioned: (target: InvocationTarget) => Promise<Program>;
  readonly onFailureOf: (
    target: InvocationTarget,
    drafts?: BroughtDefinitions,
  ) => OnFailure | undefined;
  readonly levelOf: (target: InvocationTarget, requested?: ConsistencyLevel) => ConsistencyLevel;
  readonly handlerOf: (onFailure: OnFailure) => InvocationTarget;
  readonly takesRequests: (onFailure: OnFailure | undefined) => boolean;
  readonly limitedOf: (target: InvocationTarget) => Limited | undefined;
  readonly allLimited: () => readonly Limited[];
  readonly onChanged: (listener: () => void) => void;
  readonly hasWaitNodes: () => boolean;
  readonly mayWait: (target: InvocationTarget, drafts?: BroughtDefinitions) => boolean;
  /** The DAG with all that it runs; `undefined` unless it has a wait. */
  readonly waitingDefinitionsOf: (
    target: InvocationTarget,
    drafts?: BroughtDefinitions,
  ) => BroughtDefinitions | undefined;
  readonly lookup: (drafts?: BroughtDefinitions) => Lookup;
  readonly dags: {
    readonly newest: (reference: VersionReference) => Dag | undefined;
    readonly version: (reference: VersionReference) => Promise<Dag | undefined>;
  };
  readonly nameOf: (kind: Program['kind'], name: string) => string;
  /** The program with all that it ran at that time; `undefined` if a version is gone. */
  readonly earlierDefinitionsOf: (
    program: Program,
    atMs: number,
  ) => Promise<BroughtDefinitions | undefined>;
}

interface KeptProgramsDependencies {
  readonly cluster: ControlCluster;
  readonly scope: Scope;
  readonly catalog: RunCatalog;
  /** Opened for the links of runs that wait. */
  readonly endpoints?: Pick<Endpoints, 'reopen'> | undefined;
}

/** `entries` is empty once the copy is saved. Until then, each new run saves those entries. */
type Copy = Extract<Pin, { programKey: string }>;

export const versionsOf = ({ dags, functions }: BroughtDefinitions): string =>
  [...dags, ...functions]
    .map(({ id, name, version, nonce }) => `${id} ${name} ${version} ${nonce}`)
    .join(' ');

export class KeptPrograms {
  readonly #deps: KeptProgramsDependencies;
  readonly #cluster: ControlCluster;
  readonly #codec: Codec<BroughtDefinitions>;
  readonly #keysInMemory: () => ReadonlySet<string | undefined>;
  /** The copies that new runs get until the next sweep, keyed by the versions that they contain. */
  readonly #current = new Map<string, Copy>();
  /** By key, least recently used first. */
  readonly #loaded = new Map<string, BroughtDefinitions>();
  #isSweepDue = false;

  /** @param keysInMemory the keys of the runs that are queued or running, which may have no mark yet */
  constructor(deps: KeptProgramsDependencies, keysInMemory: () => ReadonlySet<string | undefined>) {
    this.#deps = deps;
    this.#cluster = deps.cluster;
    this.#keysInMemory = keysInMemory;
    this.#codec = deps.cluster.ports.codecOf((value) => storedDefinitions.parse(value));
  }

  /** Pins the current versions. A draft is stored in its run's own record, because no other run shares it. */
  pinOf(target: InvocationTarget, drafts: BroughtDefinitions | undefined): Pin {
    const { dags = [], functions = [] } =
      this.#deps.catalog.waitingDefinitionsOf(target, drafts) ?? {};
    return this.pinOfVersions({ dags, functions }, drafts !== undefined);
  }

  /** @param isOwn the definitions go into the run's own record */
  pinOfVersions({ dags, functions }: BroughtDefinitions, isOwn = false): Pin {
    const versions = versionsOf({ dags, functions });
    const known = isOwn ? undefined : this.#current.get(versions);
    if (known !== undefined) return known;
    const definitions = this.renumbered({ dags, functions });
    if (isOwn) return { draft: definitions };
    const programKey = [this.#draw(), this.#draw()].map((part) => part.toString(36)).join('-');
    const entries = [{ key: PREFIX + programKey, bytes: this.#codec.encode(definitions) }];
    this.#current.set(versions, { programKey, entries });
    this.#remember(programKey, definitions);
    this.sweepLater();
    return { programKey, entries };
  }

  /**
   * Gives the copied functions version numbers that no registered function has, as drafts already do.
   * Executors identify code by name and version, and a name may later refer to a different function.
   */
  renumbered({ dags, functions }: BroughtDefinitions): BroughtDefinitions {
    return {
      dags,
      functions: functions.map((fn) =>
        fn.version < 0 ? fn : { ...fn, version: -1 - this.#draw(), savedVersion: fn.version },
      ),
    };
  }

  /**
   * Call when a run and its pin are durable.
   * @param programKey absent for a draft
   */
  onSaved(programKey: string | undefined): void {
    const [versions] =
      this.#current
        .entries()
        .find(([, copy]) => copy.programKey === programKey && copy.entries.length > 0) ?? [];
    if (programKey !== undefined) {
      if (versions === undefined) return;
      this.#current.set(versions, { programKey, entries: [] });
    }
    // In a cluster, this makes every machine open its port for resume links.
    this.#deps.endpoints?.reopen().catch(this.#cluster.ports.onBug);
  }

  /** `undefined` unless the run is pinned. */
  async definitionsOf({ saved }: Run): Promise<BroughtDefinitions | undefined> {
    const key = saved.waiting?.programKey;
    if (key === undefined) return saved.request?.program;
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
    const { scope } = this.#deps;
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
    // From now on, no new run gets one of these copies. A run leaves memory only after it has marked its copy
    // as used.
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
