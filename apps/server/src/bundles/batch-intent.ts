/**
 * The stored list of a batch's changes, with what they replace, and their undoing. A definition or key that
 * somebody has changed meanwhile stays. The list is kept until all others are undone.
 */
import { hash } from 'node:crypto';
import type { Definition } from '@stormglass/control';
import {
  canonicalJson,
  capsuleKinds,
  etagOf,
  type Failure,
  type ProblemType,
  type Result,
} from '@stormglass/core';
import { storedCodec } from '@stormglass/node';
import {
  failureOfRefusal,
  ignoreRefusal,
  type Store,
  storedDag,
  storedFunction,
} from '@stormglass/runtime';
import * as z from 'zod';
import type { Catalog } from '../catalog/catalog.ts';
import {
  type Definitions,
  etagOfDefinition,
  newNonce,
  referenceTo,
} from '../catalog/definitions.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { NamedBody } from '../triggers/check-trigger.ts';
import { triggerRecord } from '../triggers/trigger-record.ts';
import type { Triggers } from '../triggers/triggers.ts';
import type { HistoryChange } from './deploy-history.ts';
import { IF_ABSENT, inParts, keyValueOf, writeValue } from './key-values.ts';

const INTENT_KEY = 'copy';

/** Before its write a change is known by the digest of its content, and afterwards by its etag. */
const change = z.object({
  name: z.string(),
  digest: z.string().optional(),
  etag: z.string().optional(),
});
const keyChange = change.extend({
  before: z
    .object({
      key: z.string(),
      kind: z.enum(capsuleKinds).optional(),
      value: z.string(),
      expiresAtMs: z.number().optional(),
    })
    .optional(),
});
export type KeyChange = z.infer<typeof keyChange>;

/** The release before reads and writes the intent of a copy too, without the optional fields. */
const batchIntent = z.object({
  /** The DAG that is saved last, if there is one. */
  dag: z.string().default(''),
  /** The nonce of all functions and DAGs that the batch saves. */
  nonce: z.string().optional(),
  functions: z.array(change.extend({ before: storedFunction.optional() })),
  dags: z.array(change.extend({ before: storedDag.optional() })).optional(),
  keys: z.array(keyChange).readonly(),
  /** One of the triggers. They are saved last and all at once, so they never need undoing. */
  trigger: change.optional(),
  /** A deploy goes on after its triggers, and lists them here instead. One without a digest is deleted. */
  triggers: z.array(change.extend({ before: triggerRecord.optional() })).optional(),
  /** The definitions that a deploy deletes, in that order. */
  deleted: z.object({ functions: z.array(storedFunction), dags: z.array(storedDag) }).optional(),
});
export type Intent = z.infer<typeof batchIntent>;
const codec = storedCodec((stored) => batchIntent.parse(stored));

/** An undoing that fails in one of these ways is not tried again. */
const FINAL: ReadonlySet<ProblemType> = new Set([
  'version-conflict',
  'function-in-use',
  'dag-in-use',
  'function-not-found',
  'dag-not-found',
  'damaged-record',
]);

export const digestOf = (content: string): string => hash('sha256', content, 'base64');

export const digestOfTrigger = (body: Omit<NamedBody, 'name'>): string => {
  const { function: name, dag, http, schedule, arguments: args = {}, consistency, enabled } = body;
  return digestOf(canonicalJson({ name, dag, http, schedule, args, consistency, enabled }));
};

const isUnchanged = (made: z.infer<typeof change>, etag: string, content: string): boolean =>
  made.etag === undefined ? made.digest === digestOf(content) : made.etag === etag;

export interface BatchDependencies {
  readonly cluster: Cluster;
  readonly catalog: Catalog;
  readonly triggers: Triggers;
}

/** The changes of an intent whose version is still the newest. */
function stillMade<T extends Definition>(
  definitions: Definitions<T>,
  changes: readonly (z.infer<typeof change> & { readonly before?: T | undefined })[],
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
    return isMade ? [{ ...made, precondition: { ifMatch: [etag] } }] : [];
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
  #notUndone: Intent | undefined;

  constructor(deps: BatchDependencies) {
    this.#deps = deps;
  }

  static async isIn(store: Store): Promise<boolean> {
    return (await store.count(INTENT_KEY)) > 0;
  }

  save(intent: Intent): Promise<void> {
    return this.#deps.cluster.ownStore.save([{ key: INTENT_KEY, bytes: codec.encode(intent) }]);
  }

  /** @param history is saved in the same write, so a deploy is either remembered or undone */
  remove(history?: HistoryChange): Promise<void> {
    const { ownStore } = this.#deps.cluster;
    return history === undefined
      ? ownStore.remove([INTENT_KEY])
      : ownStore.save(history.saved, [...history.removed, INTENT_KEY]);
  }

  /** Undoes a batch that a restart interrupted before its last step. */
  async recover(): Promise<void> {
    const bytes = await this.#deps.cluster.ownStore.load(INTENT_KEY).catch(ignoreRefusal);
    if (bytes === undefined) return;
    const intent = codec.decode(bytes);
    if (this.#isComplete(intent)) await this.remove().catch(ignoreRefusal);
    else await this.undo(intent);
  }

  #isComplete({ dag, nonce, trigger }: Intent): boolean {
    const { catalog, triggers } = this.#deps;
    if (trigger !== undefined) {
      const saved = triggers.get(trigger.name);
      return saved !== undefined && digestOfTrigger(triggers.bodyOf(saved)) === trigger.digest;
    }
    const last = catalog.dags.named(dag);
    return last !== undefined && (nonce === undefined || last.nonce === nonce);
  }

  /** Must succeed before the next {@link save}, which replaces the list. */
  async retryUndo(): Promise<Failure | undefined> {
    return this.#notUndone && (await this.undo(this.#notUndone));
  }

  async undo(intent: Intent): Promise<Failure | undefined> {
    const failures = await this.#undoDefinitions(intent);
    for (const part of inParts(intent.keys))
      failures.push(...(await Promise.all(part.map((key) => failureOf(this.#undoKey(key))))));
    const failure = failures.find((one) => one !== undefined && !FINAL.has(one.type));
    // Whatever is saved from now on, this batch has failed.
    const failed = { ...intent, dag: '', trigger: undefined };
    this.#notUndone = failure && failed;
    await (failure === undefined ? this.remove() : this.save(failed)).catch(ignoreRefusal);
    return failure;
  }

  /** A new function or sub-DAG can be deleted only when no DAG uses it any more. */
  async #undoDefinitions(intent: Intent): Promise<(Failure | undefined)[]> {
    const { catalog } = this.#deps;
    const made = {
      function: stillMade(catalog.functions, intent.functions, intent.nonce),
      dag: stillMade(catalog.dags, intent.dags ?? [], intent.nonce),
    };
    const { deleted } = intent;
    const replaced = {
      functions: [...goneOf(catalog.functions, deleted?.functions), ...replacedOf(made.function)],
      dags: [...goneOf(catalog.dags, deleted?.dags), ...replacedOf(made.dag)],
    };
    const restored = catalog.putTogether({ ...replaced, nonce: newNonce(), isUndo: true });
    const failures = [await failureOf(restored), await failureOf(this.#undoTriggers(intent))];
    for (const kind of ['dag', 'function'] as const) {
      for (const { name, before, precondition } of made[kind].toReversed())
        if (before === undefined)
          failures.push(await failureOf(catalog.remove(kind, name, precondition)));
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
    // The replacement of a lattice may have ended between its delete and its write.
    if (capsule === undefined || now === undefined)
      return before && writeValue(gateway, before, now);
    const etag = etagOf(capsule);
    if (!isUnchanged(made, etag, now.value)) return undefined;
    if (before !== undefined) return writeValue(gateway, before, now);
    return gateway.write({ key, value: null, precondition: { ifMatch: [etag] } });
  }
}
