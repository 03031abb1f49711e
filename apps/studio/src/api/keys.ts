/**
 * `/api/v1/keys`.
 */
import { keyDetail, keyHistory, keyList } from '@stormglass/contract';
import type { KeyDetail, KeyHistory } from '@stormglass/contract';
import type { Key } from '@stormglass/core';
import { request } from './request.ts';
import type { Answer } from './request.ts';
import { nothing } from './nothing.ts';
import { queryText, type Query } from './query.ts';
import { orAbsent, precondition, type Seen } from './precondition.ts';

const HISTORY_PAGE_LENGTH = 50;

const path = (key: Key) => `/keys/${encodeURIComponent(key)}`;

/** Problem `key-not-found` when the key is absent. */
export const getKey = (key: Key): Promise<Answer<KeyDetail>> =>
  request('GET', path(key), { schema: keyDetail });

export type KeyPage = ReturnType<typeof keyList.parse>;

export const listKeys = (filters: Query): Promise<Answer<KeyPage>> =>
  request('GET', `/keys${queryText(filters)}`, { schema: keyList });

/** Always with a limit: without one the address may name a key that ends in `/history`. */
export const getKeyHistory = (key: Key, cursor?: string): Promise<Answer<KeyHistory>> =>
  request('GET', `${path(key)}/history${queryText({ limit: HISTORY_PAGE_LENGTH, cursor })}`, {
    schema: keyHistory,
  });

export const putKey = (key: Key, value: unknown, seen: Seen): Promise<Answer<undefined>> =>
  request('PUT', path(key), { schema: nothing, body: { value }, headers: precondition(seen) });

export const deleteKey = (key: Key, seen: Seen): Promise<Answer<undefined>> =>
  request('DELETE', path(key), { schema: nothing, headers: precondition(seen) }).then(orAbsent);

/** As `getKey`, where an absent key is an answer and no problem. */
export async function findKey(key: Key): Promise<Answer<{ readonly detail?: KeyDetail }>> {
  const answer = await getKey(key);
  if (answer.ok) return { ok: true, value: { detail: answer.value } };
  return answer.problem.type === 'key-not-found' ? { ok: true, value: {} } : answer;
}
