/**
 * The stored list of a copy's additions, and their undoing. A function or key that somebody has changed
 * meanwhile stays. The list is kept until all others are deleted.
 */
import { hash } from 'node:crypto';
import { etagOf, type Failure, type ProblemType, valueOf } from '@stormglass/core';
import { storedCodec } from '@stormglass/node';
import { failureOfRefusal, ignoreRefusal, type Store } from '@stormglass/runtime';
import * as z from 'zod';
import type { Catalog } from '../catalog/catalog.ts';
import { etagOfDefinition } from '../catalog/definitions.ts';
import type { Cluster } from '../cluster/cluster.ts';

const INTENT_KEY = 'copy';

/** Before its write an addition is known by the digest of its content, and afterwards by its etag. */
const addition = z.object({
  name: z.string(),
  digest: z.string().optional(),
  etag: z.string().optional(),
});
type Addition = z.infer<typeof addition>;
const additions = z.object({
  dag: z.string(),
  functions: z.array(addition),
  keys: z.array(addition),
});
export type Additions = z.infer<typeof additions>;
const codec = storedCodec((stored) => additions.parse(stored));

/** A delete that fails in one of these ways is not tried again. */
const FINAL: ReadonlySet<ProblemType> = new Set([
  'version-conflict',
  'function-in-use',
  'function-not-found',
  'damaged-record',
]);

export const digestOf = (content: string): string => hash('sha256', content, 'base64');

const isUnchanged = (added: Addition, etag: string, content: string): boolean =>
  added.etag === undefined ? added.digest === digestOf(content) : added.etag === etag;

export class CopyIntent {
  readonly #cluster: Cluster;
  readonly #catalog: Catalog;
  #notUndone: Additions | undefined;

  constructor(cluster: Cluster, catalog: Catalog) {
    this.#cluster = cluster;
    this.#catalog = catalog;
  }

  static async isIn(store: Store): Promise<boolean> {
    return (await store.count(INTENT_KEY)) > 0;
  }

  save(planned: Additions): Promise<void> {
    return this.#cluster.ownStore.save([{ key: INTENT_KEY, bytes: codec.encode(planned) }]);
  }

  remove(): Promise<void> {
    return this.#cluster.ownStore.remove([INTENT_KEY]);
  }

  /** Undoes a copy that a restart interrupted before its DAG was saved. */
  async recover(): Promise<void> {
    const bytes = await this.#cluster.ownStore.load(INTENT_KEY).catch(ignoreRefusal);
    if (bytes === undefined) return;
    const intent = codec.decode(bytes);
    if (this.#catalog.dags.named(intent.dag) === undefined) await this.undo(intent);
    else await this.remove().catch(ignoreRefusal);
  }

  /** Must succeed before the next {@link save}, which replaces the list. */
  async retryUndo(): Promise<Failure | undefined> {
    return this.#notUndone && (await this.undo(this.#notUndone));
  }

  async undo(added: Additions): Promise<Failure | undefined> {
    const failures = await Promise.all([
      ...added.keys.map((key) => this.#deleteKey(key).catch(failureOfRefusal)),
      ...added.functions.map((one) => this.#deleteFunction(one).catch(failureOfRefusal)),
    ]);
    const failure = failures.find((one) => one !== undefined && !FINAL.has(one.type));
    this.#notUndone = failure && added;
    await (failure === undefined ? this.remove() : this.save(added)).catch(ignoreRefusal);
    return failure;
  }

  async #deleteKey(added: Addition): Promise<Failure | undefined> {
    const { gateway } = this.#cluster;
    const capsule = await gateway.get(added.name);
    if (capsule === undefined) return undefined;
    const etag = etagOf(capsule);
    if (!isUnchanged(added, etag, valueOf(capsule) ?? '')) return undefined;
    const deleted = await gateway.write({
      key: added.name,
      value: null,
      precondition: { ifMatch: [etag] },
    });
    return deleted.ok ? undefined : deleted.failure;
  }

  async #deleteFunction(added: Addition): Promise<Failure | undefined> {
    const definition = this.#catalog.functions.named(added.name);
    if (definition === undefined) return undefined;
    const etag = etagOfDefinition(definition);
    if (!isUnchanged(added, etag, definition.source)) return undefined;
    const deleted = await this.#catalog.remove('function', added.name, { ifMatch: [etag] });
    return deleted.ok ? undefined : deleted.failure;
  }
}
