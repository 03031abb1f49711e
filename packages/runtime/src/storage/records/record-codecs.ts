/**
 * Connects the record schemas to a byte encoding.
 */
import { hasSpacePrefix, MAIN_SPACE, qualify, valueOf } from '@stormglass/core';
import { packWrites } from '../../encoding/packed-writes.ts';
import type { Codec } from '../../ports/codec.ts';
import { commitRecord, type CommitRecord } from './commit-record.ts';
import { idempotencyRecord } from './idempotency-record.ts';
import { outboxRecord } from './outbox-record.ts';
import {
  ANSWER_PREFIX,
  ENTRY_PREFIX,
  EXPIRY_PREFIX,
  INDEXES_PREFIX,
  isOfAnswerIndex,
  NOTE_PREFIX,
  RECORD_PART_PREFIX,
  RECORD_PREFIX,
  WATCHES_PREFIX,
} from './store-key.ts';
import { parseStoredCapsule } from './stored-capsule.ts';
import { indexRecord } from './index-record.ts';
import { parseJsonRecord } from './json-record.ts';

/** Makes a codec from a parser that throws on anything but a `T`. */
export type CodecFactory = <T>(parse: (value: unknown) => T) => Codec<T>;

/** Packs the writes of a commit record, so that shared dependencies are stored once. */
export const commitCodecOf = (plain: Codec<unknown>): Codec<CommitRecord> => ({
  encode: (record) =>
    plain.encode({
      ...record,
      writes: packWrites(record.writes) ?? record.writes,
      ...(hasPrefixedKey(record) && { isQualified: true }),
    }),
  decode: (bytes) => withQualifiedKeys(commitRecord.parse(plain.decode(bytes))),
});

const hasPrefixedKey = ({ writes }: CommitRecord): boolean =>
  writes.some(([key]) => hasSpacePrefix(key));

function withQualifiedKeys(record: CommitRecord): CommitRecord {
  if (record.isQualified === true || !hasPrefixedKey(record)) return record;
  return {
    ...record,
    writes: record.writes.map(([key, capsule]) => [qualify(MAIN_SPACE, key), capsule]),
  };
}

/** Whether the record is an index entry, which is identified by its key and holds no capsule. */
const isEmptyByDesign = (key: string): boolean =>
  key.startsWith(EXPIRY_PREFIX) || key.startsWith(ENTRY_PREFIX) || isOfAnswerIndex(key);

/** Returns a check that throws on any record that a storage node could not read. */
export function recordCheckOf(codecOf: CodecFactory): (key: string, bytes: Uint8Array) => void {
  const { decode } = codecOf((value) => value);
  return (key, bytes) => {
    if (key.startsWith(ANSWER_PREFIX)) idempotencyRecord.parse(decode(bytes));
    else if (key.startsWith(RECORD_PREFIX) || key.startsWith(RECORD_PART_PREFIX))
      commitRecord.parse(decode(bytes));
    else if (key.startsWith(NOTE_PREFIX) || key.startsWith(WATCHES_PREFIX))
      outboxRecord.parse(decode(bytes));
    else if (key.startsWith(INDEXES_PREFIX)) parseJsonRecord(indexRecord, bytes);
    else if (key.includes('/') && !isEmptyByDesign(key)) {
      const capsule = parseStoredCapsule(decode(bytes));
      if (capsule.kind === 'register') JSON.parse(valueOf(capsule) ?? 'null');
    }
  };
}
