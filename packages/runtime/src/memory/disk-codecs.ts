/**
 * How what storage nodes keep lies on the disks of one simulation.
 */
import type { Codec } from '../ports/codec.ts';
import { commitRecord, type CommitRecord } from '../storage/records/commit-record.ts';
import {
  idempotencyRecord,
  type IdempotencyRecord,
} from '../storage/records/idempotency-record.ts';
import { parseStoredCapsule, type StoredCapsule } from '../storage/records/stored-capsule.ts';
import { keptDataCodec } from './kept-data-codec.ts';
import { plainDataCodec } from './plain-data-codec.ts';

export interface DiskCodecs {
  readonly value: Codec<StoredCapsule>;
  readonly record: Codec<CommitRecord>;
  readonly answer: Codec<IdempotencyRecord>;
}

/** As text that is parsed with its schema, or not as bytes at all. */
export const diskCodecs = (isStrict: boolean): DiskCodecs =>
  isStrict
    ? {
        value: plainDataCodec((data) => parseStoredCapsule(data)),
        record: plainDataCodec((data) => commitRecord.parse(data)),
        answer: plainDataCodec((data) => idempotencyRecord.parse(data)),
      }
    : { value: keptDataCodec(), record: keptDataCodec(), answer: keptDataCodec() };
