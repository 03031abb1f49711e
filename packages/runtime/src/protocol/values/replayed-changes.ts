/**
 * The changes of a replay, whose session has receipts in place of writes. The scheduler reads them, so that
 * its rules about a run's changes apply to a replay as they do to a live run.
 */
import type { Key, Session } from '@stormglass/core';
import type { ReplayStep } from './replay.ts';

type Change = readonly [step: string, kind: 'write' | 'update' | 'start', key: Key];

const [CHANGE, FLUSHED, COMMITTED] = ['change ', 'flushed ', 'committed '];

const uncommittedIn = ({ receipts }: Session): readonly string[] =>
  [...(receipts?.keys() ?? [])].filter(
    (one) => one.startsWith(CHANGE) && receipts?.has(COMMITTED + one) !== true,
  );

const receiptOf = (change: Change): string => CHANGE + JSON.stringify(change);
const changeOf = (receipt: string): Change => JSON.parse(receipt.slice(CHANGE.length));

/** The receipts that a step adds to its session. The step's `id` says which later calls see it. */
export function receiptsOfStep(id: string, step: ReplayStep, session: Session): readonly string[] {
  switch (step.type) {
    case 'write':
      return [id, receiptOf([id, step.isUpdate === true ? 'update' : 'write', step.key])];
    case 'defer':
      return [id, receiptOf([id, 'start', ''])];
    case 'fetch':
      return [id];
    case 'flush':
      return uncommittedIn(session).map((one) => FLUSHED + one);
    case 'commit':
    case 'wait':
      return [id, ...uncommittedIn(session).map((one) => COMMITTED + one)];
    default:
      return [];
  }
}

export function replayedChangesOf(session: Session) {
  const all = uncommittedIn(session);
  const isFlushed = (receipt: string): boolean => session.receipts?.has(FLUSHED + receipt) === true;
  const unflushed = all.filter((one) => !isFlushed(one)).map(changeOf);
  const flushedKeys = new Set(all.filter(isFlushed).map((one) => changeOf(one)[2]));
  return {
    hasChanges: all.length > 0,
    unflushedKeys: [
      ...new Set(unflushed.flatMap(([, kind, key]) => (kind === 'start' ? [] : key))),
    ],
    hasUnflushedStarts: unflushed.some(([, kind]) => kind === 'start'),
    /** A key that has been both updated and flushed. */
    flushedUpdate: all
      .map(changeOf)
      .find(([, kind, key]) => kind === 'update' && flushedKeys.has(key))?.[2],
  };
}
