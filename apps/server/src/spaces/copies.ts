/**
 * Copies a DAG with its functions and keys into a space, all or nothing. Nothing is overwritten.
 *
 * The names that a copy adds are stored first and the DAG is saved last, so that a restart can undo a copy
 * that has no DAG.
 */
import type { CopyMade } from '@stormglass/contract';
import {
  type EncodedValue,
  fail,
  type Failure,
  type Key,
  MAIN_SPACE,
  type MergeOperand,
  oneAtATime,
  type Result,
  SPACE_LIMITS,
  spaceFull,
  succeed,
  valueOf,
} from '@stormglass/core';
import { failureOfRefusal } from '@stormglass/runtime';
import type { Catalog } from '../catalog/catalog.ts';
import { etagOfDefinition } from '../catalog/definitions.ts';
import type { DagDraft, FunctionDraft } from '../catalog/drafts.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { type Additions, CopyIntent, digestOf } from './copy-intent.ts';

export interface CopiedKey {
  readonly key: Key;
  readonly value: EncodedValue;
  /** Rebuilds the value if it is a lattice other than a register. */
  readonly operand?: MergeOperand | undefined;
  /** A copy expires with its original. */
  readonly expiresAtMs?: number | undefined;
}

export interface Original {
  readonly dag: DagDraft;
  readonly functions: readonly FunctionDraft[];
  readonly keys: readonly CopiedKey[];
  readonly arguments?: CopyMade['arguments'];
}

/** The original under its new names, with only the keys that the space lacks. */
interface Plan extends Original {
  readonly answer: CopyMade;
}

const IF_ABSENT = { ifNoneMatch: '*' } as const;
const NAME_LENGTH_MAX = 64;

export const bytesOfKey = ({ key, value }: CopiedKey): number =>
  Buffer.byteLength(key) + Buffer.byteLength(value);

const bytesOf = (keys: readonly CopiedKey[]): number =>
  keys.reduce((sum, key) => sum + bytesOfKey(key), 0);

/** The first of `name`, `name-2`, `name-3` and so on that is not taken. */
function freeName(wanted: string, isTaken: (name: string) => boolean): string {
  let name = wanted;
  for (let number = 2; isTaken(name); number += 1) {
    const suffix = `-${number}`;
    name = wanted.slice(0, NAME_LENGTH_MAX - suffix.length) + suffix;
  }
  return name;
}

export class Copies {
  readonly #cluster: Cluster;
  readonly #catalog: Catalog;
  readonly #intent: CopyIntent;
  readonly #inTurn = oneAtATime();

  constructor(cluster: Cluster, catalog: Catalog) {
    this.#cluster = cluster;
    this.#catalog = catalog;
    this.#intent = new CopyIntent(cluster, catalog);
  }

  /** The answer that {@link take} would give if the space has room. */
  async preview(original: Original): Promise<CopyMade> {
    return (await this.#plan(original)).answer;
  }

  take(original: Original): Promise<Result<CopyMade>> {
    return this.#inTurn(() => this.#take(original));
  }

  async #take(original: Original): Promise<Result<CopyMade>> {
    const notUndone = await this.#intent.retryUndo();
    if (notUndone !== undefined) return fail(notUndone);
    const plan = await this.#plan(original);
    const noRoom = await this.#checkRoom(plan);
    if (noRoom !== undefined) return fail(noRoom);
    const { dag } = plan.answer;
    await this.#intent.save({
      dag,
      functions: plan.functions.map(({ name, source }) => ({ name, digest: digestOf(source) })),
      keys: plan.keys.map(({ key, value }) => ({ name: key, digest: digestOf(value) })),
    });
    const added: Additions = { dag, functions: [], keys: [] };
    const failure = await this.#add(plan, added).catch(failureOfRefusal);
    await (failure === undefined ? this.#intent.remove() : this.#intent.undo(added));
    return failure === undefined ? succeed(plan.answer) : fail(failure);
  }

  /** Call before the space takes requests. */
  undoInterrupted(): Promise<void> {
    return this.#intent.recover();
  }

  async #plan(original: Original): Promise<Plan> {
    const missing: CopiedKey[] = [];
    const equal: CopiedKey[] = [];
    const changed: Key[] = [];
    for (const copied of original.keys) {
      const capsule = await this.#cluster.gateway.get(copied.key);
      const present = capsule && valueOf(capsule);
      if (present === undefined) missing.push(copied);
      else if (present === copied.value) equal.push(copied);
      else changed.push(copied.key);
    }
    const { dag, functions } = this.#renamed(original);
    const answer = {
      dag: dag.name,
      functions: functions.map(({ name }) => name),
      keys: missing.length + equal.length,
      bytes: bytesOf(missing) + bytesOf(equal),
      changedKeys: changed.length > 0 ? changed : undefined,
      arguments: original.arguments,
    };
    return { dag, functions, keys: missing, answer };
  }

  #renamed({ dag, functions }: Original): Pick<Original, 'dag' | 'functions'> {
    const catalog = this.#catalog;
    const names = new Map(functions.map(({ name }) => [name, name]));
    const exists = (name: string): boolean => catalog.functions.named(name) !== undefined;
    const isTaken = (name: string): boolean =>
      exists(name) || names.values().some((planned) => planned === name);
    for (const { name } of functions) if (exists(name)) names.set(name, freeName(name, isTaken));
    const newName = (name: string): string => names.get(name) ?? name;
    return {
      dag: {
        ...dag,
        name: freeName(dag.name, (name) => catalog.dags.named(name) !== undefined),
        nodes: dag.nodes.map((node) => ({ ...node, function: newName(node.function) })),
      },
      functions: functions.map((draft) => ({ ...draft, name: newName(draft.name) })),
    };
  }

  async #checkRoom({ functions, keys }: Plan): Promise<Failure | undefined> {
    if (this.#cluster.space === MAIN_SPACE) return undefined;
    const used = await this.#cluster.client.usageOf(this.#cluster.space);
    if (used.functions + functions.length > SPACE_LIMITS.functions) return spaceFull('functions');
    if (used.dags >= SPACE_LIMITS.dags) return spaceFull('dags');
    if (keys.length === 0) return undefined;
    if (used.keys + keys.length > SPACE_LIMITS.keys) return spaceFull('keys');
    return used.bytes + bytesOf(keys) > SPACE_LIMITS.bytes ? spaceFull('bytes') : undefined;
  }

  /** Notes each step that succeeds in `added`. */
  async #add({ dag, functions, keys }: Plan, added: Additions): Promise<Failure | undefined> {
    for (const draft of functions) {
      const saved = await this.#catalog.putFunction(draft, IF_ABSENT);
      if (!saved.ok) return saved.failure;
      added.functions.push({ name: draft.name, etag: etagOfDefinition(saved.value.definition) });
    }
    const writes = await Promise.all(
      keys.map(async (copied) => {
        const written = await this.#cluster.gateway.write({ ...copied, precondition: IF_ABSENT });
        if (written.ok) added.keys.push({ name: copied.key, etag: written.value.etag });
        return written;
      }),
    );
    const last = writes.find(({ ok }) => !ok) ?? (await this.#catalog.putDag(dag, IF_ABSENT));
    return last.ok ? undefined : last.failure;
  }
}
