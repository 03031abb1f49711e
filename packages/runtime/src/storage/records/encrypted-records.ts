/**
 * Encrypts the parts of storage's records that may have credentials: the answer for an idempotency key, and
 * the arguments of a start. Names cannot find a password in an error's text, so they are encrypted
 * whole.
 */
import * as z from 'zod';
import { factOf } from '../../idempotency/request-identity.ts';
import type { Codec } from '../../ports/codec.ts';
import { idempotencyRecord, type IdempotencyRecord } from './idempotency-record.ts';
import { outboxRecord, type OutboxRecord } from './outbox-record.ts';
import type { CodecFactory } from './record-codecs.ts';

export interface RecordCipher {
  readonly encrypt: (plain: Uint8Array) => Uint8Array;
  /** Returns `undefined` if the key is gone. */
  readonly decrypt: (encrypted: Uint8Array) => Uint8Array | undefined;
}

interface Encryption {
  readonly codecOf: CodecFactory;
  /** Without a cipher, records are plain. */
  readonly cipherOf: () => RecordCipher | undefined;
  /** Whether every machine can read an encrypted record. */
  readonly mayEncrypt: () => boolean;
}

/** The further field of an encrypted record, which has the whole record. */
const encryptedPart = z.object({ encrypted: z.instanceof(Uint8Array).optional() });

/** @param restOf what a reader without the key gets; `undefined` if the record needs no encryption */
function encryptingCodec<Whole extends object>(
  { codecOf, cipherOf, mayEncrypt }: Encryption,
  schema: z.ZodType<Whole>,
  restOf: (record: Whole) => Whole | undefined,
): Codec<Whole> {
  const plain = codecOf((value) => value);
  return {
    encode(record) {
      const bytes = plain.encode(record);
      const cipher = mayEncrypt() ? cipherOf() : undefined;
      const rest = cipher && restOf(record);
      return rest ? plain.encode({ ...rest, encrypted: cipher.encrypt(bytes) }) : bytes;
    },
    decode(bytes) {
      const stored = plain.decode(bytes);
      const { encrypted } = encryptedPart.parse(stored);
      const whole = encrypted && cipherOf()?.decrypt(encrypted);
      return schema.parse(whole === undefined ? stored : plain.decode(whole));
    },
  };
}

const hasValues = ({ results, failure, checkpoint }: IdempotencyRecord['answer']): boolean =>
  (failure ?? checkpoint) !== undefined || results.values().some((value) => value !== undefined);

/** Without the key, a request still does not run twice. Its repeat gets `answer-not-kept`. */
export const answerCodecOf = (encryption: Encryption): Codec<IdempotencyRecord> =>
  encryptingCodec(encryption, idempotencyRecord, (record) =>
    hasValues(record.answer) ? { ...record, answer: factOf(record.answer) } : undefined,
  );

/** Without the key, the run of a start fails. */
export const outboxCodecOf = (encryption: Encryption): Codec<OutboxRecord> =>
  encryptingCodec(encryption, outboxRecord, (note) =>
    note.kind === 'start' && note.values.size > 0
      ? { ...note, values: new Map(), lacksValues: true }
      : undefined,
  );
