/**
 * Declares, lists and deletes the indexes of one space. Every change goes to the space's first storage node.
 * If two changes are based on the same list, only one is accepted there, and the other is retried.
 */
import {
  compareTexts,
  fail,
  indexesMaxOf,
  indexNotFound,
  isSameIndex,
  keyIndexOf,
  type NamedIndex,
  newIndexOf,
  type Result,
  type SpaceId,
  type StorageId,
  succeed,
} from '@stormglass/core';
import { nodesOfSpace } from '../messaging/position-scans.ts';
import type { MessageOf } from '../protocol/role-message.ts';
import type { DeclaredIndex, IndexList } from '../protocol/values/query.ts';
import type { ClusterCalls } from './cluster-calls.ts';

export interface IndexState extends NamedIndex {
  readonly status: 'building' | 'ready';
}

type Answer = MessageOf<'storage.indexes-result'>;

/** Computes the new indexes for a list, or `undefined` if the list needs no change. */
type Decide = (list: IndexList) => Result<readonly DeclaredIndex[] | undefined>;

const newestOf = (answers: readonly Answer[]): IndexList =>
  answers.reduce<IndexList>((a, { list }) => (list.revision > a.revision ? list : a), {
    revision: 0,
    indexes: [],
  });

/** Returns the wanted indexes that the space lacks, or a failure if they cannot be added. */
export function indexesToAdd(
  space: SpaceId,
  present: readonly NamedIndex[],
  wanted: readonly NamedIndex[],
): Result<readonly NamedIndex[]> {
  const added: NamedIndex[] = [];
  for (const index of wanted) {
    const other = present.find(({ name }) => name === index.name);
    if (other === undefined) added.push(index);
    else if (!isSameIndex(other, index)) {
      const has = `${other.fields.join(', ')} of the prefix ${JSON.stringify(other.prefix)}`;
      const detail =
        `The index ${index.name} has ${has}, and an index cannot be changed. Use another ` +
        'name, or delete it first.';
      return fail({ type: 'name-taken', detail });
    }
  }
  const max = indexesMaxOf(space);
  if (present.length + added.length <= max) return succeed(added);
  const detail = `The space ${space} may have at most ${max} indexes. Delete one that is no longer used.`;
  return fail({ type: 'space-full', limit: 'indexes', detail });
}

export class SpaceIndexes {
  readonly #calls: ClusterCalls;
  readonly #space: SpaceId;

  constructor(calls: ClusterCalls, space: SpaceId) {
    this.#calls = calls;
    this.#space = space;
  }

  /** Lists the indexes, sorted by name. An index is ready once every node has built it. */
  async list(): Promise<readonly IndexState[]> {
    const answers = await this.#askAll();
    const isReady = (id: string): boolean =>
      answers.every(
        ({ list, building }) =>
          !building.includes(id) && list.indexes.some((index) => index.id === id),
      );
    return newestOf(answers)
      .indexes.map((index): IndexState => {
        return {
          name: index.name,
          ...keyIndexOf(index),
          status: isReady(index.id) ? 'ready' : 'building',
        };
      })
      .toSorted((a, b) => compareTexts(a.name, b.name));
  }

  /** Adds all the indexes or none. Resolves with the new indexes, which storage then builds. */
  async create(wanted: readonly NamedIndex[]): Promise<Result<readonly NamedIndex[]>> {
    let created: readonly NamedIndex[] = [];
    const changed = await this.#change(({ revision, indexes }) => {
      const added = indexesToAdd(this.#space, indexes, wanted);
      if (!added.ok) return added;
      if (added.value.length === 0) return succeed(undefined);
      created = added.value;
      const declared = created.map((index, at) => ({
        id: `${revision + 1}.${at}`,
        name: index.name,
        ...newIndexOf(index),
      }));
      return succeed([...indexes, ...declared]);
    });
    return changed.ok ? succeed(created) : changed;
  }

  /** Storage removes the entries in the background. */
  delete(name: string): Promise<Result<undefined>> {
    let id: string | undefined;
    return this.#change(({ indexes }) => {
      id ??= indexes.find((index) => index.name === name)?.id;
      if (id === undefined) return fail(indexNotFound(name));
      const others = indexes.filter((index) => index.id !== id);
      return succeed(others.length < indexes.length ? others : undefined);
    });
  }

  async #change(decide: Decide): Promise<Result<undefined>> {
    const [first = ''] = nodesOfSpace(this.#calls.ring, this.#space);
    for (;;) {
      const list = newestOf(await this.#askAll());
      const next = decide(list);
      if (!next.ok) return next;
      if (next.value === undefined) return succeed(undefined);
      const { failure } = await this.#ask(first, {
        revision: list.revision + 1,
        indexes: next.value,
      });
      if (failure !== undefined) return fail(failure);
    }
  }

  /**
   * Asks all nodes, and updates any that are behind, so that a change has reached every node by the time it
   * is answered.
   */
  async #askAll(): Promise<readonly Answer[]> {
    const nodes = nodesOfSpace(this.#calls.ring, this.#space);
    const answers = await Promise.all(nodes.map((node) => this.#ask(node)));
    const newest = newestOf(answers);
    return Promise.all(
      answers.map(async (answer, at) =>
        answer.list.revision < newest.revision ? this.#ask(nodes[at] ?? '', newest) : answer,
      ),
    );
  }

  #ask(node: StorageId, list?: IndexList): Promise<Answer> {
    return this.#calls.indexes(node, this.#space, list);
  }
}
