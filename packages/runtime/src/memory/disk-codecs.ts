/**
 * Codecs for the records on simulated disks.
 */
import type { Codec } from '../ports/codec.ts';
import { commitRecord, type CommitRecord } from '../storage/records/commit-record.ts';
import {
  idempotencyRecord,
  type IdempotencyRecord,
} from '../storage/records/idempotency-record.ts';
import { outboxRecord, type OutboxRecord } from '../storage/records/outbox-record.ts';
import { parseStoredCapsule, type StoredCapsule } from '../storage/records/stored-capsule.ts';
import { plainDataCodec } from './plain-data-codec.ts';

export interface DiskCodecs {
  readonly value: Codec<StoredCapsule>;
  readonly record: Codec<CommitRecord>;
  readonly answer: Codec<IdempotencyRecord>;
  readonly outbox: Codec<OutboxRecord>;
}

/** These codecs serialise to text and parse with the record schemas. */
export const diskCodecs = (): DiskCodecs => ({
  value: plainDataCodec((data) => parseStoredCapsule(data)),
  record: plainDataCodec((data) => commitRecord.parse(data)),
  answer: plainDataCodec((data) => idempotencyRecord.parse(data)),
  outbox: plainDataCodec((data) => outboxRecord.parse(data)),
});
