/** Answers `cloud.query` and `cloud.count` over keys in memory, by the server's own plan. */
import {
  isInRange,
  isPrefix,
  type KeyIndex,
  findFieldsError,
  newIndexOf,
  parseQueryText,
  positionOfValue,
  type Query,
  QueryPlan,
  rangeOfQuery,
} from '@stormglass/core';
import {
  type CloudReply,
  type CloudRequest,
  replyOfQuery,
  replyOfQueryFailure,
} from '@stormglass/runtime';
import type { MemoryKeys } from './memory-keys.ts';

type Indexes = Readonly<Record<string, KeyIndex>> | undefined;

/** Why a server would refuse one of the definitions, as the end of a sentence. */
export function findIndexesError(indexes: Indexes = {}): string | undefined {
  if (Array.isArray(indexes)) return 'indexes is an object, { name: { prefix, fields } }';
  for (const [name, { prefix, fields }] of Object.entries(indexes)) {
    const error = isPrefix(prefix) ? findFieldsError(fields) : 'prefix is a string';
    if (error !== undefined) return `in the index ${name}, ${error}`;
  }
  return undefined;
}

export function checkIndexes(indexes: Indexes): void {
  const error = findIndexesError(indexes);
  if (error !== undefined) throw new TypeError(`testCloud: ${error}.`);
}

/** All positions that the query asks for, in its order. A wrong query has none, and its plan says why. */
function positionsIn(keys: MemoryKeys, index: KeyIndex, query: Query): readonly string[] {
  const range = rangeOfQuery(index, query);
  if (!range.ok) return [];
  const positions = keys
    .list(index.prefix, undefined, Infinity)
    .flatMap((key) => positionOfValue(index, key, keys.get(key)) ?? [])
    .filter((position) => isInRange(range.value, position))
    .toSorted();
  return range.value.isDescending ? positions.toReversed() : positions;
}

export function answerQuery(
  keys: MemoryKeys,
  indexes: Indexes,
  { type, options }: Extract<CloudRequest, { type: 'query' | 'count' }>,
): CloudReply {
  const query = parseQueryText(type, options);
  if (!query.ok) return replyOfQueryFailure(type, query.failure);
  const { index: name = '', prefix } = query.value;
  const declared =
    prefix === undefined
      ? new Map(Object.entries(indexes ?? {})).get(name)
      : { prefix, fields: [] };
  if (declared === undefined) {
    const detail = `This test has no index ${name}. Pass it as testCloud({ indexes: { ${name} } }), with its prefix and fields.`;
    return replyOfQueryFailure(type, { type: 'index-not-found', detail });
  }
  const index = newIndexOf(declared);
  const plan = new QueryPlan(type, query.value);
  const positions = positionsIn(keys, index, query.value);
  for (let step = plan.next(); ; step = plan.next()) {
    if (step.type === 'done') return replyOfQuery(plan, step.answer);
    if (step.type === 'failed') return replyOfQueryFailure(type, step.failure);
    if (step.type === 'read') plan.onRead(step.keys.map((key) => keys.rowOf(key)));
    else
      plan.onScanned({
        index,
        isReady: true,
        positions: type === 'count' ? [] : positions,
        count: positions.length,
      });
  }
}
