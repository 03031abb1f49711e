/**
 * All versions of the DAGs, or of the functions. The scheduler's registry has the newest version under each
 * name; earlier versions and former names are in the server's own store. Callers must serialize changes.
 */
import type { ControlCluster } from '../ports/cluster.ts';
import type { Definition, DefinitionKind, VersionReference } from '../protocol/program.ts';
import { randomBase64Url, randomHex } from '../service/random-ids.ts';
import { boundsOf } from '../service/space-bounds.ts';
import { fail, type Failure, type Result, succeed } from '@stormglass/core';
import {
  type Codec,
  ignoreRefusal,
  type Random,
  type RegistryChange,
  type Store,
  storeKeyOf,
  StoreRefusal,
} from '@stormglass/runtime';
import { RECORDS } from '../tables/all-tables.ts';
import { dropDamagedRecords } from './damaged-records.ts';
import { ChangeCounter } from './equal-versions.ts';

/** If a definition has no id, its name serves as the id. */
export const idOf = ({ id, name }: Definition): string => id ?? name;

/** Names cannot contain a dot, so an id never collides with a name. */
export const newId = (random: Random): string => `.${randomBase64Url(random, 8)}`;

export const newNonce = (random: Random): string => randomHex(random, 6);

/**
 * Adds a nonce to the version, because a version number can repeat after a restore or when a definition is
 * recreated. A stored definition without a nonce has its id in that place. A rename keeps the ETag.
 */
export const etagOfDefinition = (definition: Definition): string =>
  `${definition.version}-${definition.nonce ?? idOf(definition)}`;

export const referenceTo = (definition: Definition): VersionReference => ({
  id: idOf(definition),
  name: definition.name,
  version: definition.version,
});

/** The last version of a deleted definition. */
export type Deleted = VersionReference & Pick<Definition, 'savedAtMs'>;

export interface Registration {
  readonly version: number;
  /** False if a definition of the same name was replaced. */
  readonly created: boolean;
}

interface RegistryAccess<T> {
  readonly all: () => readonly T[];
  readonly find: (name: string) => T | undefined;
  /** The change that registers a definition. Version 0 means the next version. */
  readonly changeOf: (definition: T) => RegistryChange;
  readonly parse: (stored: unknown) => T;
}

/** Store keys contain this number minus the version, so that a scan finds the newest first. */
const VERSION_BOUND = 2_000_000_000;
const SCAN_BYTES_MAX = 1024 * 1024;
/** A full archive is trimmed to this share of its limit, so that most saves trim nothing. */
const TRIMMED_SHARE = 0.75;

export class Definitions<T extends Definition> {
  readonly kind: DefinitionKind;
  readonly changes: ChangeCounter<T>;
  readonly #registry: RegistryAccess<T>;
  readonly #cluster: ControlCluster;
  readonly #codec: Codec<T>;
  /** Former name → id. */
  readonly #aliases = new Map<string, string>();
  #isLoaded = false;
  /** An upper bound on the size of the archived versions. Unknown until the archive is first trimmed. */
  #archivedBytes = Infinity;
  /** The newest archived version of each id. Read when first asked for, and again after a delete. */
  #lastArchived: Promise<readonly Deleted[]> | undefined;

  constructor(kind: DefinitionKind, registry: RegistryAccess<T>, cluster: ControlCluster) {
    this.kind = kind;
    this.#registry = registry;
    this.changes = new ChangeCounter(cluster.ports.turns, (newest, below) =>
      this.versionsBelow(newest, below),
    );
    this.#cluster = cluster;
    this.#codec = cluster.ports.codecOf(registry.parse);
  }

  async load(): Promise<void> {
    const prefix = this.#aliasKey('');
    const stored = await this.#store.scan({ prefix, limit: Number.MAX_SAFE_INTEGER });
    this.#aliases.clear();
    this.#isLoaded = true;
    for (const { key, bytes } of stored)
      this.#aliases.set(key.slice(prefix.length), new TextDecoder().decode(bytes));
  }

  /** Only the controller has the earlier versions and the deleted definitions. */
  get hasArchive(): boolean {
    return this.#isLoaded;
  }

  all(): readonly T[] {
    return this.#registry.all();
  }

  /** Looks up by current name only. An unchanged definition is the same object at every call. */
  readonly named = (name: string): T | undefined => this.#registry.find(name);

  /** Looks up by current name, or by a former name that has not been reused. */
  find(name: string): T | undefined {
    const named = this.named(name);
    if (named !== undefined) return named;
    const id = this.#aliases.get(name);
    return id === undefined ? undefined : this.newest({ id, name });
  }

  /**
   * Whether a definition has this name now. On a machine that has not loaded the former names, also records
   * the name, so that {@link find} still resolves it if it is renamed while the request's body arrives.
   */
  follow(name: string): boolean {
    const named = this.named(name);
    if (named !== undefined && !this.#isLoaded) this.#aliases.set(name, idOf(named));
    return named !== undefined;
  }

  /** Records the controller's answer for a name, on a machine that has not loaded the former names. */
  learn(name: string, id: string | null): void {
    if (this.#isLoaded) return;
    if (id === null) this.#aliases.delete(name);
    else this.#aliases.set(name, id);
  }

  /** The ids of deleted definitions that had this name: when deleted, before a rename, or in `references`. */
  async deletedWithName(
    name: string,
    references: readonly VersionReference[],
  ): Promise<readonly string[]> {
    const named = [...references, ...(await this.deleted())].filter((one) => one.name === name);
    const ids = new Set(named.map(({ id }) => id));
    const renamed = this.#aliases.get(name);
    if (renamed !== undefined) ids.add(renamed);
    return [...ids.difference(new Set(this.all().map(idOf)))];
  }

  /** The failure to report if the record under this name is damaged. */
  damageOf(name: string): Failure | undefined {
    const storeKey = this.#registryKey(name);
    const { disk } = this.#cluster;
    if (!disk.damaged().includes(storeKey)) return undefined;
    return { type: 'damaged-record', detail: disk.describeDamage(storeKey), [this.kind]: name };
  }

  /** `undefined` if the definition has been deleted. */
  newest({ id, name }: Pick<VersionReference, 'id' | 'name'>): T | undefined {
    const named = this.named(name);
    if (named !== undefined && idOf(named) === id) return named;
    return this.#registry.all().find((one) => idOf(one) === id);
  }

  async version(reference: VersionReference): Promise<T | undefined> {
    const newest = this.newest(reference);
    if (newest?.version === reference.version) return newest;
    const bytes = await this.#store.load(this.#versionKey(reference.id, reference.version));
    return bytes && this.#codec.decode(bytes);
  }

  /** Newest first. */
  async *versionsBelow(newest: T, below: number): AsyncGenerator<T> {
    if (newest.version < below) yield newest;
    const id = idOf(newest);
    const range = { prefix: this.#versionPrefix(id), limit: 100, bytesMax: SCAN_BYTES_MAX };
    let after: string | undefined = this.#versionKey(id, Math.min(below, newest.version));
    while (after !== undefined) {
      const entries = await this.#store.scan({ ...range, after });
      for (const { bytes } of entries) yield this.#codec.decode(bytes);
      after = entries.at(-1)?.key;
    }
  }

  /** The deleted definitions that the archive still has, the last saved first. */
  async deleted(): Promise<readonly Deleted[]> {
    this.#lastArchived ??= this.#readLastArchived().catch((error: unknown) => {
      this.#lastArchived = undefined;
      throw error;
    });
    const archived = await this.#lastArchived;
    const live = new Set(this.all().map(idOf));
    return archived.filter(({ id }) => !live.has(id));
  }

  /**
   * The last version of the deleted definition with this id, or without `id`, of the last one with this name.
   */
  async findDeleted(name: string, id?: string): Promise<T | undefined> {
    const deleted = await this.deleted();
    const meant = id ?? this.#aliases.get(name) ?? deleted.find((one) => one.name === name)?.id;
    const last = deleted.find((one) => one.id === meant);
    return last && this.version(last);
  }

  /** The deleted definition of this name that has a version with this tag. */
  async deletedWith(name: string, etag: string): Promise<Deleted | undefined> {
    const version = Number(/^\d+/u.exec(etag)?.[0]);
    for (const last of await this.deleted()) {
      const old = last.name === name ? await this.version({ ...last, version }) : undefined;
      if (old !== undefined && etagOfDefinition(old) === etag) return last;
    }
    return undefined;
  }

  /** Archives the previous version first, so that a crash loses no version. */
  async put(definition: T): Promise<Result<Registration>> {
    const { name } = definition;
    await this.archive(this.named(name));
    const { failure, version, created } = await this.#cluster.gateway.register(
      this.#registry.changeOf(definition),
    );
    if (failure !== undefined) return fail(failure);
    await this.dropFormerName(name);
    return succeed({ version, created });
  }

  /** Call when a definition has taken the name. */
  async dropFormerName(name: string): Promise<void> {
    if (this.#aliases.delete(name))
      await this.#store.remove([this.#aliasKey(name)]).catch(ignoreRefusal);
  }

  /** Archived versions stay: past runs refer to them, and they can be restored. */
  async remove(name: string): Promise<Result<undefined>> {
    if (this.named(name) === undefined && this.damageOf(name) !== undefined) {
      await dropDamagedRecords(this.#cluster, [this.#registryKey(name)]);
      return { ok: true, value: undefined };
    }
    await this.archive(this.named(name));
    const { failure } = await this.#cluster.gateway.register({ type: `delete-${this.kind}`, name });
    this.#lastArchived = undefined;
    return failure === undefined ? succeed(undefined) : fail(failure);
  }

  /** Registers the definition under the new name as well, and makes the old name an alias. */
  async beginRename(from: string, to: string): Promise<void> {
    const definition = this.named(from);
    if (definition === undefined) return;
    const id = idOf(definition);
    const excess = this.#aliases.size + 1 - (boundsOf(this.#cluster)?.formerNames ?? Infinity);
    const dropped = [
      ...this.#aliases
        .keys()
        .filter((name) => name !== from)
        .take(Math.max(0, excess)),
    ];
    await this.#store.save(
      [{ key: this.#aliasKey(from), bytes: new TextEncoder().encode(id) }],
      dropped.map((name) => this.#aliasKey(name)),
    );
    for (const name of dropped) this.#aliases.delete(name);
    this.#aliases.set(from, id);
    if (this.named(to) === undefined) mustSucceed(await this.put({ ...definition, id, name: to }));
  }

  async archive(definition: T | undefined): Promise<void> {
    if (definition === undefined) return;
    const key = this.#versionKey(idOf(definition), definition.version);
    const bytes = this.#codec.encode(definition);
    await this.#store.save([{ key, bytes }]);
    this.#archivedBytes += bytes.length;
    const bytesMax = boundsOf(this.#cluster)?.archiveBytes ?? Infinity;
    if (this.#archivedBytes > bytesMax) await this.#trimArchive(bytesMax * TRIMMED_SHARE);
  }

  /** Drops the oldest versions. Refusing to save would be a dead end: users cannot delete versions. */
  async #trimArchive(bytesMax: number): Promise<void> {
    const range = { prefix: this.#archivePrefix, limit: Number.MAX_SAFE_INTEGER };
    const newestFirst = (await this.#store.scan(range))
      .map(({ key, bytes }) => ({ key, bytes, atMs: this.#codec.decode(bytes).savedAtMs ?? 0 }))
      .toSorted((a, b) => b.atMs - a.atMs);
    const dropped: string[] = [];
    let keptBytes = 0;
    for (const { key, bytes } of newestFirst) {
      if (dropped.length > 0 || keptBytes + bytes.length > bytesMax) dropped.push(key);
      else keptBytes += bytes.length;
    }
    if (dropped.length > 0) await this.#store.remove(dropped);
    this.#archivedBytes = keptBytes;
    this.#lastArchived = undefined;
  }

  /** Reads one version of each id, which is its newest, and skips the others. */
  async #readLastArchived(): Promise<readonly Deleted[]> {
    const range = { prefix: this.#archivePrefix, limit: 1 };
    const { turns } = this.#cluster.ports;
    const found: Deleted[] = [];
    let [entry] = await this.#store.scan(range);
    while (entry !== undefined) {
      if (turns.isSliceOver()) await turns.nextTurn();
      const last = this.#codec.decode(entry.bytes);
      found.push({ ...referenceTo(last), savedAtMs: last.savedAtMs });
      // The tilde sorts after every digit.
      [entry] = await this.#store.scan({ ...range, after: `${this.#versionPrefix(idOf(last))}~` });
    }
    return found.toSorted((a, b) => (b.savedAtMs ?? 0) - (a.savedAtMs ?? 0));
  }

  get #store(): Store {
    return this.#cluster.ownStore;
  }

  get #archivePrefix(): string {
    return RECORDS[`${this.kind}Versions`].prefix;
  }

  #registryKey(name: string): string {
    return storeKeyOf(`${this.kind}s`, name);
  }

  #aliasKey(name: string): string {
    return `${RECORDS.formerNames.prefix}${this.kind}/${name}`;
  }

  #versionPrefix(id: string): string {
    return `${this.#archivePrefix}${id}/`;
  }

  #versionKey(id: string, version: number): string {
    return `${this.#versionPrefix(id)}${VERSION_BOUND - version}`;
  }
}

/** Throws if a step of a rename failed. The rename was validated before it began. */
export function mustSucceed(result: Result<unknown>): void {
  if (result.ok) return;
  const detail =
    'The rename has begun, and the server will finish it when it next starts. ' +
    result.failure.detail;
  throw new StoreRefusal({ ...result.failure, detail });
}
