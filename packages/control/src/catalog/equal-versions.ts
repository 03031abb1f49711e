/**
 * Distinguishes versions that changed something from versions that saved the same content again. It compares
 * the archived versions, so nothing has to be stored for it.
 */
import type { ControlPorts } from '../ports/ports.ts';
import type { Definition } from '../protocol/program.ts';
import { base64Of, sha256Of } from '../service/digests.ts';
import {
  canonicalJson,
  hasOlderAdapter,
  type InTurn,
  isAdapted,
  oneAtATime,
  settingsTextOf,
} from '@stormglass/core';
import type { DagDraft, FunctionDraft } from './drafts.ts';
import { projectTextOf } from './function-project.ts';

/** The versions of a definition below a number, newest first. */
type VersionsBelow<T> = (newest: T, below: number) => AsyncIterable<T>;

/** For plain values in nested arrays. */
const areEqual = (a: unknown, b: unknown): boolean =>
  Array.isArray(a) && Array.isArray(b)
    ? a.length === b.length && a.every((one, at) => areEqual(one, b[at]))
    : Object.is(a, b);

/** Normalizes a path within a function's folder by resolving `.`, `..` and empty segments. */
function normalPathOf(path: string): string {
  const steps: string[] = [];
  for (const step of path.split('/')) {
    if (step === '..') steps.pop();
    else if (step !== '.' && step !== '') steps.push(step);
  }
  return steps.join('/');
}

const inAnyOrder = (items: Iterable<readonly unknown[]>): readonly string[] =>
  Array.from(items, (item) => JSON.stringify(item)).toSorted();

const inOneOrder = (table: object | undefined) => table && inAnyOrder(Object.entries(table));

const codeOf = (draft: FunctionDraft) => [
  draft.source,
  draft.language,
  inOneOrder(draft.files),
  draft.export,
  isAdapted(draft.runsAs) && draft.runsAs,
];

/** Whether both have the same source files and are built in the same way. */
export const haveEqualCode = (a: FunctionDraft, b: FunctionDraft): boolean =>
  areEqual(codeOf(a), codeOf(b));

function contentOfFunction(draft: FunctionDraft): readonly unknown[] {
  const { source, language, files = {}, timeoutMs, memoryMb, packages, env } = draft;
  // A folder stores `./a.js` as `a.js`. Normalize paths, so that deploying an export changes nothing.
  const texts = Object.entries(files).map(([path, text]) => [normalPathOf(path), text]);
  const blobs = Object.entries(draft.blobs ?? {}).map(([path, { sha256 }]) => [
    normalPathOf(path),
    sha256,
  ]);
  const tables = [
    inAnyOrder(texts),
    inAnyOrder(blobs),
    inOneOrder(packages),
    inOneOrder(draft.hashes),
    inOneOrder(env),
  ];
  const entry = [
    draft.export,
    draft.form ?? draft.runsAs,
    projectTextOf(draft),
    hasOlderAdapter(draft),
  ];
  // A stored version may lack the types that its source has.
  const types = draft.parameters.map(({ type }) => type);
  return [source, language, timeoutMs, memoryMb, types, ...entry, ...tables, settingsTextOf(draft)];
}

/** Whether saving one in place of the other would change nothing. Names and versions do not count. */
export const areEqualFunctions = (a: FunctionDraft, b: FunctionDraft): boolean =>
  areEqual(contentOfFunction(a), contentOfFunction(b));

/**
 * A canonical form that is equal for DAGs that behave the same. Edge order matters only among edges into the
 * same parameter.
 */
export function graphOf({ nodes, edges }: Pick<DagDraft, 'nodes' | 'edges'>): readonly unknown[] {
  const joins = Map.groupBy(edges, ({ to, parameter }) => JSON.stringify([to, parameter]));
  return [
    nodes.map((node) => canonicalJson(node)).toSorted(),
    inAnyOrder(Array.from(joins.values(), (joined) => joined.map((edge) => canonicalJson(edge)))),
  ];
}

function contentOfDag(dag: DagDraft): readonly unknown[] {
  const { layout = [], consistency, timeoutMs } = dag;
  return [
    ...graphOf(dag),
    inAnyOrder(Array.from(layout, ([node, { x, y }]) => [node, x, y])),
    consistency,
    timeoutMs,
    settingsTextOf(dag),
  ];
}

export const areEqualDags = (a: DagDraft, b: DagDraft): boolean =>
  areEqual(contentOfDag(a), contentOfDag(b));

const contentOf = (definition: Definition): readonly unknown[] =>
  'nodes' in definition ? contentOfDag(definition) : contentOfFunction(definition);

const digestOf = (definition: Definition): string =>
  base64Of(sha256Of(JSON.stringify(contentOf(definition))));

/** Consecutive versions with the same content. */
export interface EqualVersions<T extends Definition> {
  readonly savedAtMs: number | undefined;
  readonly actor: string | undefined;
  /** Newest first. */
  readonly versions: [number, ...number[]];
  /** The version that made the change. */
  oldest: T;
}

/** @param versions newest first; `savedAtMs` and `actor` of a group are those of its newest */
export async function* foldEqual<T extends Definition>(
  turns: ControlPorts['turns'],
  versions: AsyncIterable<T>,
): AsyncGenerator<EqualVersions<T>> {
  let group: (EqualVersions<T> & { readonly digest: string }) | undefined;
  for await (const definition of versions) {
    if (turns.isSliceOver()) await turns.nextTurn();
    const digest = digestOf(definition);
    if (group?.digest === digest) {
      group.versions.push(definition.version);
      group.oldest = definition;
    } else {
      if (group !== undefined) yield group;
      const { savedAtMs, actor, version } = definition;
      group = { digest, savedAtMs, actor, versions: [version], oldest: definition };
    }
  }
  if (group !== undefined) yield group;
}

/** The progress of comparing each version with the next, from the newest down. */
interface Comparison {
  oldest: number;
  oldestDigest: string;
  /** True once the archive has nothing older. */
  isComplete: boolean;
  /** The versions that differ from their successor. */
  readonly replaced: number[];
  readonly inTurn: InTurn;
}

/**
 * Counts the versions that changed something. Reads the archive only as far back as needed, and caches the
 * result for each newest version.
 */
export class ChangeCounter<T extends Definition> {
  readonly #turns: ControlPorts['turns'];
  readonly #versionsBelow: VersionsBelow<T>;
  readonly #comparisons = new WeakMap<T, Comparison>();

  constructor(turns: ControlPorts['turns'], versionsBelow: VersionsBelow<T>) {
    this.#turns = turns;
    this.#versionsBelow = versionsBelow;
  }

  /**
   * Counts the versions after `version` that differ from their predecessor. A version that is no longer
   * archived counts as different.
   */
  async since(version: number, newest: T): Promise<number> {
    if (version === 0 || version >= newest.version) return 0;
    const comparison = this.#comparisons.get(newest) ?? {
      oldest: newest.version,
      oldestDigest: digestOf(newest),
      isComplete: false,
      replaced: [],
      inTurn: oneAtATime(),
    };
    this.#comparisons.set(newest, comparison);
    await comparison.inTurn(() => this.#readDownTo(version, newest, comparison));
    const forgotten = Math.max(0, comparison.oldest - version);
    return forgotten + comparison.replaced.filter((one) => one >= version).length;
  }

  async #readDownTo(version: number, newest: T, comparison: Comparison): Promise<void> {
    if (comparison.isComplete || comparison.oldest <= version) return;
    for await (const older of this.#versionsBelow(newest, comparison.oldest)) {
      if (this.#turns.isSliceOver()) await this.#turns.nextTurn();
      const digest = digestOf(older);
      if (digest !== comparison.oldestDigest) comparison.replaced.push(older.version);
      comparison.oldest = older.version;
      comparison.oldestDigest = digest;
      if (older.version <= version) return;
    }
    comparison.isComplete = true;
  }
}
