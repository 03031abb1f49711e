/**
 * `cloud.list` finds each key that was committed before, with the call's own writes laid over the result
 * (docs/internals/protocol.md#lists). One invocation puts each listed key, and then a client or a function
 * may delete it.
 */
import { compareTexts, type Key, parseCallAddress } from '@stormglass/core';
import type { SimHistory, WriteResultEntry } from '../history/history.ts';
import type { ListedEntry } from '../history/service-entries.ts';
import { stepOfTry } from '../schedule/tries.ts';
import type { Violation } from './violation.ts';

/** The moments in the life of a key, as indexes into the history; `Infinity` for one that never came. */
interface Life {
  readonly putBegun: number;
  readonly putAnswered: number;
  readonly deleteBegun: number;
  /** Only for a client's delete after the put was answered. A function's may be concurrent with the put. */
  readonly deleteAnswered: number;
}

export function checkLists(history: SimHistory): readonly Violation[] {
  return history.flatMap((entry, end) => {
    if (entry.kind !== 'listed') return [];
    const sentences = faultsOfList(history, entry, end);
    return sentences.map((fault) => ({
      kind: 'wrong-list',
      sentence: `${entry.call} listed [${entry.keys.join(', ')}], ${fault}`,
    }));
  });
}

function faultsOfList(history: SimHistory, list: ListedEntry, end: number): readonly string[] {
  const { call, prefix, after = '', limit, keys } = list;
  const isInRange = (key: Key): boolean => key.startsWith(prefix) && compareTexts(key, after) > 0;
  const isOrdered = keys.every((key, at) => compareTexts(key, keys[at - 1] ?? after) > 0);
  if (!isOrdered || keys.length > limit || !keys.every(isInRange))
    return ['which is no page of the range that it asked for'];
  const begin = history.findLastIndex(
    (entry, at) => at < end && entry.kind === 'called' && entry.call === call,
  );
  const place = parseCallAddress(call);
  const writes = history.filter((entry) => entry.kind === 'write-result');
  const own = history
    .slice(begin, end)
    .filter((entry) => entry.kind === 'write-result')
    .filter((one) => one.invocation === place?.invocation && one.attempt === place.attempt);
  const last = keys.length === limit ? keys.at(-1) : undefined;
  const candidates = new Set([...keys, ...writes.map(({ key }) => key).filter(isInRange)]);
  return [...candidates].flatMap((key) => {
    const life = lifeOf(history, key);
    const ownWrite = own.findLast((one) => one.key === key)?.write.type;
    const isGone = life.putBegun > end || life.deleteAnswered < begin;
    const isThere = life.putAnswered < begin && life.deleteBegun > end;
    if (keys.includes(key))
      return ownWrite === 'delete' || (ownWrite === undefined && isGone)
        ? [`but ${key} had no value`]
        : [];
    const isOnPage = last === undefined || compareTexts(key, last) < 0;
    return isOnPage && (ownWrite === 'put' || (ownWrite === undefined && isThere))
      ? [`but ${key} had a value`]
      : [];
  });
}

function lifeOf(history: SimHistory, key: Key): Life {
  const indexOf = (matches: (entry: SimHistory[number]) => boolean): number => {
    const index = history.findIndex(matches);
    return index === -1 ? Infinity : index;
  };
  const isWrite = (entry: SimHistory[number], type: string): entry is WriteResultEntry =>
    entry.kind === 'write-result' && entry.key === key && entry.write.type === type;
  const put = history.find((entry) => isWrite(entry, 'put'));
  const putAnswered = indexOf(
    (entry) =>
      entry.kind === 'answer' &&
      entry.failure === undefined &&
      stepOfTry(entry.invocation) === (put && stepOfTry(put.invocation)),
  );
  const deleteAsked = indexOf((entry) => entry.kind === 'asked' && entry.write?.key === key);
  const deleteAnswered = indexOf(
    (entry) => entry.kind === 'put' && entry.key === key && entry.failure === undefined,
  );
  return {
    putBegun: indexOf((entry) => entry === put),
    putAnswered,
    deleteBegun: Math.min(
      deleteAsked,
      indexOf((entry) => isWrite(entry, 'delete')),
    ),
    deleteAnswered: putAnswered < deleteAsked ? deleteAnswered : Infinity,
  };
}
