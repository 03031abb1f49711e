/**
 * Stores the intent of a batch, which lists its changes and the values that they replace, and undoes those
 * changes. An undo skips any definition or key that somebody has changed since. The intent is kept until all
 * other changes are undone.
 */
import type { ControlCluster } from '../ports/cluster.ts';
import type { Definition } from '../protocol/program.ts';
import { base64Of, sha256Of } from '../service/digests.ts';
import { RECORDS } from '../tables/all-tables.ts';
import type { Intent, KeyChange, MadeChange } from '../tables/change-records.ts';
import {
  canonicalJson,
  etagOf,
  type Failure,
  type ProblemType,
  type Result,
  triggerSettingsOf,
  withTriggerDefaults,
} from '@stormglass/core';
import {
  type Codec,
  failureOfRefusal,
  ignoreRefusal,
  type Store,
  type StoreEntry,
} from '@stormglass/runtime';
import type { Catalog } from '../catalog/catalog.ts';
import {
  type Definitions,
  etagOfDefinition,
  newNonce,
  referenceTo,
} from '../catalog/definitions.ts';
import type { NamedBody } from '../triggers/check-trigger.ts';
import type { Triggers } from '../triggers/triggers.ts';
import { IF_ABSENT, inParts, keyValueOf, writeValue } from './key-values.ts';

const { prefix: INTENT_KEY, schema: batchIntent } = RECORDS.batchIntent;

/** An undo that fails with one of these errors is not retried. */
const FINAL: ReadonlySet<ProblemType> = new Set([
  'version-conflict',
  'function-in-use',
  'dag-in-use',
  'function-not-found',
  'dag-not-found',
  'damaged-record',
]);

export const digestOf = (content: string): string => base64Of(sha256Of(content));

export const digestOfTrigger = (sent: Omit<NamedBody, 'name'>): string => {
  const body = withTriggerDefaults(sent);
  const {
    function: name,
    dag,
    http,
    schedule,
    key,
    failure,
    arguments: args = {},
    consistency,
    enabled,
  } = body;
  return digestOf(
    canonicalJson({
      name,
      dag,
      http,
      schedule,
      key,
      failure,
      args,
      consistency,
      enabled,
      ...triggerSettingsOf(body),
    }),
  );
};

const isUnchanged = (made: MadeChange, etag: string, content: string): boolean =>
  made.etag === undefined ? made.digest === digestOf(content) : made.etag === etag;

/** Changes of the server's own store, saved in one write with the end of a batch. */
export interface HistoryChange {
  readonly saved: readonly StoreEntry[];
  readonly removed: readonly string[];
}

/** For a batch that deletes, and adds nothing to the history of deploys. */
export const NO_HISTORY_CHANGE: HistoryChange = { saved: [], removed: [] };

export interface BatchDependencies {
  readonly cluster: ControlCluster;
  readonly catalog: Catalog;
  readonly triggers: Triggers;
}

/** The intent's changes that nobody has overwritten since. */
function stillMade<T extends Definition>(
  definitions: Definitions<T>,
  changes: readonly (MadeChange & { readonly before?: T | undefined })[],
  nonce: string | undefined,
) {
  return changes.flatMap((made) => {
    const now = definitions.named(made.name);
    if (now === undefined) return [];
    const etag = etagOfDefinition(now);
    const isMade =
      nonce === undefined
        ? 'source' in now && isUnchanged(made, etag, now.source)
        : now.nonce === nonce;
    return isMade ? [{ ...made, precondition: { ifMatch: [etag] }, isLoad: true }] : [];
  });
}

const replacedOf = <T extends Definition>(made: ReturnType<typeof stillMade<T>>) =>
  made.flatMap(({ before, precondition }) => (before ? [{ draft: before, precondition }] : []));

/** The deleted definitions whose names are still free. */
const goneOf = <T extends Definition>(definitions: Definitions<T>, deleted: readonly T[] = []) =>
  deleted
    .filter(
      (one) => definitions.named(one.name) === undefined && !definitions.newest(referenceTo(one)),
    )
    .map((draft) => ({ draft, precondition: IF_ABSENT, continues: referenceTo(draft) }))
    .toReversed();

const failureOf = (done: Promise<Result<unknown> | undefined>): Promise<Failure | undefined> =>
  done.then((result) => (result?.ok === false ? result.failure : undefined), failureOfRefusal);

export class BatchIntent {
  readonly #deps: BatchDependencies;
  readonly #codec: Codec<Intent>;
  #notUndone: Intent | undefined;
  /** Whether the store refused to remove the intent of a batch that is complete or undone. */
  #isLeftOver = false;
  #removing: Promise<void> | undefined;

  constructor(deps: BatchDependencies) {
    this.#deps = deps;
    this.#codec = deps.cluster.ports.codecOf((stored) => batchIntent.parse(stored));
  }

  static async isIn(store: Store): Promise<boolean> {
    return (await store.count(INTENT_KEY)) > 0;
  }

  save(intent: Intent): Promise<void> {
    return this.#deps.cluster.ownStore.save([
      { key: INTENT_KEY, bytes: this.#codec.encode(intent) },
    ]);
  }

  /** @param history saved in the same write, so that a deploy is either recorded or undone */
  remove(history?: HistoryChange): Promise<void> {
    const { ownStore } = this.#deps.cluster;
    return history === undefined
      ? ownStore.remove([INTENT_KEY])
      : ownStore.save(history.saved, [...history.removed, INTENT_KEY]);
  }

  /**
   * Removes the intent of a batch that is complete or undone. If the store refuses (the disk may be full),
   * the batch's outcome does not change, and {@link removeLeftOver} retries.
   */
  async discard(): Promise<void> {
    this.#isLeftOver = true;
    await this.removeLeftOver()?.catch(ignoreRefusal);
  }

  /**
   * Must succeed before any definition or trigger changes. After a restart, a change of the batch's last DAG
   * or trigger would make the batch seem interrupted, and the rest of it would be undone.
   */
  removeLeftOver(): Promise<void> | undefined {
    if (!this.#isLeftOver) return undefined;
    this.#removing ??= this.remove()
      .then(() => {
        this.#isLeftOver = false;
      })
      .finally(() => {
        this.#removing = undefined;
      });
    return this.#removing;
  }

  /** Undoes a batch that a restart interrupted before its last step. */
  async recover(): Promise<void> {
    const bytes = await this.#deps.cluster.ownStore.load(INTENT_KEY).catch(ignoreRefusal);
    if (bytes === undefined) return;
    const intent = this.#codec.decode(bytes);
    if (this.isComplete(intent)) await this.discard();
    else await this.undo(intent);
  }

  /** Whether a restart would keep the batch, because its last DAG or trigger is saved. */
  isComplete({ dag, nonce, trigger }: Intent): boolean {
    const { catalog, triggers } = this.#deps;
    if (trigger !== undefined) {
      const saved = triggers.get(trigger.name);
      return saved !== undefined && digestOfTrigger(triggers.bodyOf(saved)) === trigger.digest;
    }
    const last = catalog.dags.named(dag);
    return last !== undefined && (nonce === undefined || last.nonce === nonce);
  }

  /** Whether the last undo, or the removal of the intent, failed with an error that may be temporary. */
  get isUnsettled(): boolean {
    return this.#notUndone !== undefined || this.#isLeftOver;
  }

  /**
   * Retries a failed undo or removal. Must succeed before the next {@link save}, which overwrites the intent.
   */
  async settle(): Promise<Failure | undefined> {
    const failure = this.#notUndone && (await this.undo(this.#notUndone));
    return failure ?? this.removeLeftOver()?.then(() => undefined, failureOfRefusal);
  }

  async undo(intent: Intent): Promise<Failure | undefined> {
    const failures = await this.#undoDefinitions(intent);
    for (const part of inParts(intent.keys))
      failures.push(...(await Promise.all(part.map((key) => failureOf(this.#undoKey(key))))));
    const failure = failures.find(
      (candidate) => candidate !== undefined && !FINAL.has(candidate.type),
    );
    // Clear the fields that `isComplete` checks, so that no later save can make this batch look complete.
    const failed = { ...intent, dag: '', trigger: undefined };
    this.#notUndone = failure && failed;
    await (failure === undefined ? this.discard() : this.save(failed).catch(ignoreRefusal));
    return failure;
  }

  /** A new function or sub-DAG can be deleted only when no DAG uses it any more. */
  async #undoDefinitions(intent: Intent): Promise<(Failure | undefined)[]> {
    const { catalog, cluster } = this.#deps;
    const made = {
      function: stillMade(catalog.functions, intent.functions, intent.nonce),
      dag: stillMade(catalog.dags, intent.dags ?? [], intent.nonce),
    };
    const { deleted } = intent;
    const replaced = {
      functions: [...goneOf(catalog.functions, deleted?.functions), ...replacedOf(made.function)],
      dags: [...goneOf(catalog.dags, deleted?.dags), ...replacedOf(made.dag)],
    };
    const nonce = newNonce(cluster.ports.random);
    const restored = catalog.putTogether({ ...replaced, nonce, isUndo: true });
    const failures = [await failureOf(restored), await failureOf(this.#undoTriggers(intent))];
    for (const kind of ['dag', 'function'] as const) {
      for (const { name, before, precondition } of made[kind].toReversed())
        if (before === undefined)
          failures.push(await failureOf(catalog.remove(kind, name, precondition, true)));
    }
    return failures;
  }

  async #undoTriggers({ triggers: changes = [] }: Intent): Promise<Result<unknown> | undefined> {
    const { catalog, triggers } = this.#deps;
    if (changes.length === 0) return undefined;
    return catalog.inTurn(() =>
      triggers.restore(
        changes.flatMap(({ name, digest, before }) => {
          const now = triggers.get(name);
          const isMade = (now && digestOfTrigger(triggers.bodyOf(now))) === digest;
          return isMade ? [[name, before] as const] : [];
        }),
      ),
    );
  }

  async #undoKey(made: KeyChange): Promise<Result<unknown> | undefined> {
    const { gateway } = this.#deps.cluster;
    const { name: key, before } = made;
    const capsule = await gateway.get(key);
    const now = keyValueOf(key, capsule);
    // Replacing a lattice takes a delete and a write, and may have been interrupted between them.
    if (capsule === undefined || now === undefined)
      return before && writeValue(gateway, before, now);
    const etag = etagOf(capsule);
    if (!isUnchanged(made, etag, now.value)) return undefined;
    if (before !== undefined) return writeValue(gateway, before, now);
    return gateway.write({ key, value: null, precondition: { ifMatch: [etag] } });
  }
}
