/**
 * Which mark and which words a read or a write gets. Pure.
 */
import type { ReadRecord, WriteRecord } from '@stormglass/contract';
import { shortValue } from '../../text/short-value.ts';
import type { MarkKind } from '../../ui/mark-shapes.ts';

export function markOfRead(read: Pick<ReadRecord, 'outcome' | 'rule'>): MarkKind {
  if (read.outcome !== 'hit') return read.outcome;
  return read.rule.endsWith('/pinned') ? 'pinned' : 'hit';
}

export function markOfWrite(write: WriteRecord, isUncommitted = false): MarkKind {
  if (isUncommitted) return 'uncommitted';
  return write.operation === 'merge' ? 'merge' : 'write';
}

export const markOfAccess = (access: ReadRecord | WriteRecord, isUncommitted = false): MarkKind =>
  access.kind === 'cache.read' ? markOfRead(access) : markOfWrite(access, isUncommitted);

/** `w1’s cache`, `the store` or `written on w1`. */
export function originWords(access: ReadRecord | WriteRecord): string {
  const { worker } = access;
  if (access.kind === 'cache.write')
    return `${access.operation === 'merge' ? 'merged' : operationWord[access.operation]} on ${worker}`;
  if (access.rule === 'session/own-write') return 'this run’s writes';
  if (access.outcome === 'miss') return 'the store';
  return `${access.outcome === 'hit' ? worker : (access.from ?? 'another worker')}’s cache`;
}

/** `from cache w1`, `from store s2`, or `from this cache`. */
export function sourceWords(read: ReadRecord): string {
  const { from, outcome } = read;
  if (from === undefined || outcome === 'hit') return 'from this cache';
  return outcome === 'miss' ? `from store ${from}` : `from cache ${from}`;
}

export const operationWord: Readonly<Record<WriteRecord['operation'], string>> = {
  put: 'written',
  delete: 'deleted',
  merge: 'merged into',
};

const KEY_END_LENGTH = 7;

/** Splits a key where a narrow row may cut it. Similar keys differ at their start or at their end. */
export function keyParts(key: string): { readonly start: string; readonly end: string } {
  const characters = Array.from(key);
  const at = Math.max(0, characters.length - KEY_END_LENGTH);
  return { start: characters.slice(0, at).join(''), end: characters.slice(at).join('') };
}

/** The value of a read or a write, for a row. `undefined` if the value was not recorded. */
export function accessValueText(access: ReadRecord | WriteRecord): string | undefined {
  if (access.kind === 'cache.read') {
    if (access.siblings !== 1) return access.siblings === 0 ? 'none' : `${access.siblings} values`;
  } else if (access.operation === 'delete') return 'deleted';
  const preview = accessPreview(access);
  return preview === undefined ? undefined : shortValue(preview);
}

export const accessPreview = (access: ReadRecord | WriteRecord): string | undefined =>
  access.kind === 'cache.read' ? access.preview : writtenPreview(access);

/** A merge shows its operand, as `+1`: the key's value is known only when the store has joined it. */
export function writtenPreview({
  operation,
  lattice,
  added,
  preview,
}: WriteRecord): string | undefined {
  if (added !== undefined) return added < 0 ? `−${-added}` : `+${added}`;
  if (operation !== 'merge' || preview === undefined) return preview;
  if (lattice === 'max') return `≥${preview}`;
  // A stored event may have only the writer's share of a counter, which is no value of the key.
  return Number.isNaN(Number(preview)) ? preview : undefined;
}
