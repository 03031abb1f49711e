/**
 * Saves the keys, functions, DAGs and triggers of a copy or a bundle, all or nothing.
 *
 * The changes are listed on disk first, so that a failure or a restart can undo them. Keys go first, since
 * they are the bulk and no code depends on them yet.
 */
import {
  backOffMs,
  type Dag,
  fail,
  type Failure,
  type FunctionDefinition,
  MAIN_SPACE,
  oneAtATime,
  type Result,
  SPACE_LIMITS,
  spaceFull,
  succeed,
  utf8BytesOf,
} from '@stormglass/core';
import { failureOfRefusal } from '@stormglass/runtime';
import type { ControlPorts } from '../ports/ports.ts';
import type { Definition, VersionReference } from '../protocol/program.ts';
import { mapInSlices } from '../service/map-in-slices.ts';
import { repeat } from '../service/repeat.ts';
import { etagOfDefinition, newNonce } from '../catalog/definitions.ts';
import type { DagDraft, FunctionDraft } from '../catalog/drafts.ts';
import type { Intent, KeyChange } from '../tables/change-records.ts';
import type { NamedBody } from '../triggers/check-trigger.ts';
import {
  type BatchDependencies,
  BatchIntent,
  digestOf,
  digestOfTrigger,
  type HistoryChange,
} from './batch-intent.ts';
import { bytesOfKeys, IF_ABSENT, inParts, type KeyValue, writeValue } from './key-values.ts';

/**
 * A change with its precondition. Without `before`, the name must be free. Otherwise the stored definition
 * must still equal `before`.
 */
export interface Change<Draft, Before = Draft> {
  readonly draft: Draft;
  readonly before?: Before | undefined;
  /** If the change restores a deleted definition, the last version of that definition. */
  readonly continues?: VersionReference | undefined;
}

export type Names = Readonly<Record<'functions' | 'dags' | 'triggers', readonly string[]>>;

export interface Batch {
  readonly keys: readonly Change<KeyValue>[];
  readonly runsKeyTriggers?: boolean | undefined;
  readonly functions: readonly Change<FunctionDraft, FunctionDefinition>[];
  /** Ordered so that each DAG follows its sub-DAGs. */
  readonly dags: readonly Change<DagDraft, Dag>[];
  /** Each body has `enabled` set, and uses the current name of its target. */
  readonly triggers: readonly NamedBody[];
  /** The ids of deleted triggers that are being restored. */
  readonly triggerIds?: ReadonlyMap<string, string> | undefined;
  /** The names to delete, each DAG before its sub-DAGs. Requires `history`. */
  readonly removed?: Names | undefined;
  /** Present for a batch that may delete, such as a deploy. It is complete only when this is saved. */
  readonly history?: HistoryChange | undefined;
}

export interface WriteOptions {
  readonly isDryRun?: boolean;
  /** The named token that makes the change. */
  readonly actor?: string | undefined;
}

/** The disk overhead of a record, in addition to its content. */
const RECORD_BYTES = 256;
/** Limits the size of the intent, which is a single record with everything that the batch replaces. */
const REPLACED_BYTES_MAX = 64 * 1024 * 1024;

/** Backs off between retries, because each one reads all keys of the batch. */
const undoPauseMs = (failures: number): number => backOffMs(failures, 500, 60_000);

const conditional = <Draft>({ draft, before, continues }: Change<Draft, Definition>) => ({
  draft,
  continues,
  precondition: before === undefined ? IF_ABSENT : { ifMatch: [etagOfDefinition(before)] },
});

const countNew = (changes: readonly Change<unknown>[]): number =>
  changes.filter(({ before }) => before === undefined).length;

/** The sizes of what the batch writes, and of what that replaces. */
async function bytesOf(
  turns: ControlPorts['turns'],
  { keys, functions, dags, triggers }: Batch,
  deleted: readonly Definition[],
) {
  const sizeOf = async (values: readonly unknown[]): Promise<number> =>
    (await mapInSlices(turns, values, (one) => utf8BytesOf(JSON.stringify(one ?? '')))).reduce(
      (sum, size) => sum + size,
      0,
    );
  const definitions = [...functions, ...dags];
  const writtenKeys = bytesOfKeys(keys.map(({ draft }) => draft));
  const replacedKeys = bytesOfKeys(keys.flatMap(({ before }) => before ?? []));
  return {
    keyGrowth: writtenKeys - replacedKeys,
    written: writtenKeys + (await sizeOf([...definitions.map(({ draft }) => draft), ...triggers])),
    replaced:
      replacedKeys + (await sizeOf([...definitions.map(({ before }) => before), ...deleted])),
  };
}

export class BatchWriter {
  readonly #deps: BatchDependencies;
  readonly #intent: BatchIntent;
  readonly #inTurn = oneAtATime();
  #term: AbortSignal | undefined;
  #isUndoing = false;

  constructor(deps: BatchDependencies) {
    this.#deps = deps;
    this.#intent = new BatchIntent(deps);
    deps.catalog.beforeEachChange(() => this.#intent.removeLeftOver());
  }

  /** Call before the space takes requests. A failed undo is retried until `term` aborts. */
  async undoInterrupted(term: AbortSignal): Promise<void> {
    this.#term = term;
    await this.#intent.recover();
    this.#keepUndoing();
  }

  /**
   * Saves a batch, and resolves to the answer that was planned with it.
   * @param plan runs when the earlier batches are over
   */
  write<Answer>(
    plan: () => Promise<Result<Batch & { readonly answer: Answer }>>,
    { isDryRun = false, actor }: WriteOptions = {},
  ): Promise<Result<Answer>> {
    return this.#inTurn(async () => {
      const unsettled = await this.#intent.settle();
      if (unsettled !== undefined) return fail(unsettled);
      const planned = await plan();
      if (!planned.ok) return planned;
      const batch = planned.value;
      const count = [batch.keys, batch.functions, batch.dags, batch.triggers].flat().length;
      if (count === 0 && batch.history === undefined) return succeed(batch.answer);
      const bytes = await bytesOf(
        this.#deps.cluster.ports.turns,
        batch,
        Object.values(this.#deletedBy(batch)).flat(),
      );
      const { disk } = this.#deps.cluster;
      // Reserve room for an undo too, so that the disk rarely fills up in the middle of a batch.
      const needed = bytes.written + 2 * bytes.replaced + count * RECORD_BYTES;
      const failure =
        (await this.#checkLimits(batch, bytes)) ??
        (isDryRun ? undefined : (disk.reserve(needed) ?? (await this.#save(batch, actor))));
      this.#keepUndoing();
      return failure === undefined ? succeed(batch.answer) : fail(failure);
    });
  }

  /**
   * Retries a failed undo in the background. A full disk refuses the undo too, and a partial batch must not
   * remain once there is room again.
   */
  #keepUndoing(): void {
    if (this.#isUndoing || this.#term === undefined || !this.#intent.isUnsettled) return;
    this.#isUndoing = true;
    const { timers, onBug } = this.#deps.cluster.ports;
    const undo = async (): Promise<true | undefined> => {
      this.#isUndoing = (await this.#intent.settle()) !== undefined;
      return this.#isUndoing ? undefined : true;
    };
    repeat({ timers, signal: this.#term }, () => this.#inTurn(undo), undoPauseMs).catch(onBug);
  }

  async #checkLimits(
    { functions, dags, keys }: Batch,
    { keyGrowth, replaced }: Awaited<ReturnType<typeof bytesOf>>,
  ): Promise<Failure | undefined> {
    const { space, client } = this.#deps.cluster;
    if (replaced > REPLACED_BYTES_MAX) {
      const detail = 'A bundle may replace at most 64 MB of keys and functions. Send it in parts.';
      return { type: 'value-too-large', detail };
    }
    if (space === MAIN_SPACE) return undefined;
    const used = await client.usageOf(space);
    const growth = {
      functions: countNew(functions),
      dags: countNew(dags),
      keys: countNew(keys),
      bytes: keyGrowth + this.#deps.catalog.artifactGrowthOf(functions.map(({ draft }) => draft)),
    };
    const limit = (['functions', 'dags', 'keys', 'bytes'] as const).find(
      (one) => growth[one] > 0 && used[one] + growth[one] > SPACE_LIMITS[one],
    );
    return limit && spaceFull(limit);
  }

  #deletedBy({ removed }: Batch) {
    const { functions, dags } = this.#deps.catalog;
    return {
      functions: removed?.functions.flatMap((name) => functions.named(name) ?? []) ?? [],
      dags: removed?.dags.flatMap((name) => dags.named(name) ?? []) ?? [],
    };
  }

  /** The fields of the intent that tell whether the batch was complete, and how to undo its last steps. */
  #endOf(batch: Batch): Pick<Intent, 'dag' | 'trigger' | 'triggers' | 'deleted'> {
    const { dags, triggers, removed, history } = batch;
    const [trigger] = triggers;
    if (history === undefined)
      return {
        dag: dags.at(-1)?.draft.name ?? '',
        trigger: trigger && { name: trigger.name, digest: digestOfTrigger(trigger) },
      };
    const changed = [
      ...triggers.map((body) => ({ name: body.name, digest: digestOfTrigger(body) })),
      ...(removed?.triggers ?? []).map((name) => ({ name })),
    ];
    return {
      dag: '',
      triggers: changed.map((one) => ({ ...one, before: this.#deps.triggers.get(one.name) })),
      deleted: this.#deletedBy(batch),
    };
  }

  async #save(batch: Batch, actor: string | undefined): Promise<Failure | undefined> {
    const { functions, dags, keys } = batch;
    const { random, turns } = this.#deps.cluster.ports;
    const intent = {
      ...this.#endOf(batch),
      nonce: newNonce(random),
      functions: functions.map(({ draft: { name, source }, before }) => ({
        name,
        digest: digestOf(source),
        before,
      })),
      dags: dags.map(({ draft: { name }, before }) => ({ name, before })),
      keys: await mapInSlices(turns, keys, ({ draft: { key, value }, before }) => ({
        name: key,
        digest: digestOf(value),
        before,
      })),
    } satisfies Intent;
    await this.#intent.save(intent);
    const tried: KeyChange[] = [];
    const failure = await this.#steps(batch, { ...intent, actor }, tried)
      .then((ofSteps) => ofSteps ?? this.#complete(batch, intent))
      .catch(failureOfRefusal);
    if (failure !== undefined) await this.#intent.undo({ ...intent, keys: tried });
    return failure;
  }

  /**
   * Completes the batch, so that the response matches what a restart would find. If a restart would keep the
   * batch, it has succeeded even if its intent cannot be removed. Otherwise removing the intent completes it,
   * and it fails if the store refuses that.
   */
  async #complete({ history }: Batch, intent: Intent): Promise<undefined> {
    const isKept = history === undefined && this.#intent.isComplete(intent);
    await (isKept ? this.#intent.discard() : this.#intent.remove(history));
  }

  /** Performs the writes of the batch, and adds each key that may have changed to `tried`. */
  async #steps(
    batch: Batch,
    { nonce, deleted, actor }: Intent & Pick<WriteOptions, 'actor'> & { readonly nonce: string },
    tried: KeyChange[],
  ): Promise<Failure | undefined> {
    const { cluster, catalog, triggers } = this.#deps;
    const writeKey = async ({ draft, before }: Change<KeyValue>): Promise<Result<unknown>> => {
      const written = await writeValue(
        cluster.gateway,
        draft,
        before,
        batch.runsKeyTriggers !== true,
      ).catch((error: unknown) => fail(failureOfRefusal(error)));
      if (written.ok) tried.push({ name: draft.key, etag: written.value.etag, before });
      else if (written.failure.type !== 'version-conflict')
        tried.push({ name: draft.key, digest: digestOf(draft.value), before });
      return written;
    };
    for (const part of inParts(batch.keys)) {
      const refused = (await Promise.all(part.map(writeKey))).find((written) => !written.ok);
      if (refused !== undefined) return refused.failure;
    }
    const functions = batch.functions.map(conditional);
    const saved = await catalog.putTogether({
      functions,
      dags: batch.dags.map(conditional),
      actor,
      nonce,
    });
    const options = { removed: batch.removed?.triggers, ids: batch.triggerIds, nonce, actor };
    const last =
      saved.ok && batch.triggers.length + (options.removed?.length ?? 0) > 0
        ? await catalog.inTurn(() => triggers.putAll(batch.triggers, options))
        : saved;
    if (!last.ok) return last.failure;
    for (const definition of [...(deleted?.dags ?? []), ...(deleted?.functions ?? [])]) {
      const precondition = { ifMatch: [etagOfDefinition(definition)] };
      const removed = await catalog.remove(
        'nodes' in definition ? 'dag' : 'function',
        definition.name,
        precondition,
        true,
      );
      if (!removed.ok) return removed.failure;
    }
    return undefined;
  }
}
