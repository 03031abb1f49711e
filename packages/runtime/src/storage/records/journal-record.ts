/**
 * A journal record: the changes that one save makes to stores other than the store that holds the journal.
 * Strings are encoded as UTF-16, because a key may contain a lone surrogate. Each string and value is
 * preceded by its length.
 */
import type { StorageId } from '@stormglass/core';

/** A key's new bytes, or `undefined` for its removal. */
export type JournalChange = readonly [node: StorageId, key: string, bytes: Uint8Array | undefined];

/**
 * The key prefix of journal records. It is followed by the record's number, padded so that records sort
 * numerically.
 */
export const JOURNAL_PREFIX = '!journal/';
/**
 * The key under which each of the other stores keeps the number of the last journal record that it has
 * applied.
 */
export const APPLIED_KEY = '!applied';

const NUMBER_DIGITS = 16;
const LENGTH_BYTES = 4;
const REMOVED = -1;

export const journalKeyOf = (number: number): string =>
  JOURNAL_PREFIX + String(number).padStart(NUMBER_DIGITS, '0');

export function encodeJournalRecord(changes: readonly JournalChange[]): Uint8Array {
  let size = 0;
  for (const [node, key, bytes] of changes)
    size += 3 * LENGTH_BYTES + 2 * (node.length + key.length) + (bytes?.length ?? 0);
  const record = new Uint8Array(size);
  const view = new DataView(record.buffer);
  let at = 0;
  const putLength = (length: number): void => {
    view.setInt32(at, length);
    at += LENGTH_BYTES;
  };
  for (const [node, key, bytes] of changes) {
    for (const text of [node, key]) {
      putLength(text.length);
      for (let index = 0; index < text.length; index += 1, at += 2)
        view.setUint16(at, text.charCodeAt(index));
    }
    putLength(bytes?.length ?? REMOVED);
    if (bytes !== undefined) record.set(bytes, at);
    at += bytes?.length ?? 0;
  }
  return record;
}

export function decodeJournalRecord(record: Uint8Array): readonly JournalChange[] {
  const view = new DataView(record.buffer, record.byteOffset, record.length);
  let at = 0;
  const nextLength = (): number => view.getInt32((at += LENGTH_BYTES) - LENGTH_BYTES);
  const nextText = (): string => {
    let text = '';
    for (let left = nextLength(); left > 0; left -= 1, at += 2)
      text += String.fromCharCode(view.getUint16(at));
    return text;
  };
  const changes: JournalChange[] = [];
  while (at < record.length) {
    const [node, key, length] = [nextText(), nextText(), nextLength()];
    changes.push([node, key, length === REMOVED ? undefined : record.slice(at, (at += length))]);
  }
  return changes;
}
