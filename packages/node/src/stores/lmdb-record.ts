/**
 * The byte layout of keys and records in LMDB.
 *
 * A record is a tag, a CRC-32 over the stored key and the payload, and the payload. Under a truncated
 * key the payload starts with the length and the bytes of the full key. Records of data formats 1 to 3
 * have neither tag nor checksum.
 */
import { crc32 } from 'node:zlib';
import { decodeKey, isCut } from './store-key-bytes.ts';

/** Starts with 0xc1, which starts no valid MessagePack or UTF-8, so no older record looks tagged. */
const TAG = 0xc1_53_47_34;
const TAG_BYTES = 4;
const HEADER_BYTES = 8;
const LENGTH_BYTES = 4;

/** Validates a record that has no checksum. Throws if the record is unreadable. */
export type RecordCheck = (key: string, bytes: Uint8Array) => void;

const checksumOf = (storedKey: Buffer, record: Buffer): number =>
  crc32(record.subarray(HEADER_BYTES), crc32(storedKey));

/** Always copies `bytes`, because LMDB reads the value on another thread after `put` has returned. */
export function packRecord(encodedKey: Buffer, storedKey: Buffer, bytes: Uint8Array): Buffer {
  const start = HEADER_BYTES + (isCut(storedKey) ? LENGTH_BYTES + encodedKey.length : 0);
  const record = Buffer.allocUnsafe(start + bytes.length);
  if (isCut(storedKey)) {
    record.writeUInt32BE(encodedKey.length, HEADER_BYTES);
    record.set(encodedKey, HEADER_BYTES + LENGTH_BYTES);
  }
  record.set(bytes, start);
  record.writeUInt32BE(TAG);
  record.writeUInt32BE(checksumOf(storedKey, record), TAG_BYTES);
  return record;
}

/** Decodes a stored key, tolerating damaged bytes. */
export function keyOfStored(storedKey: Buffer): string {
  try {
    return decodeKey(storedKey);
  } catch {
    return storedKey.toString();
  }
}

/** `bytes` is a view of `record`, and is absent if the record is damaged. */
export function unpackRecord(
  storedKey: Buffer,
  record: Buffer,
  check: RecordCheck | undefined,
): { readonly key: string; readonly bytes?: Uint8Array } {
  const hasHeader = record.length >= HEADER_BYTES;
  const isTagged = hasHeader && record.readUInt32BE() === TAG;
  const isMatching = hasHeader && record.readUInt32BE(TAG_BYTES) === checksumOf(storedKey, record);
  let key = keyOfStored(storedKey);
  let rest = isTagged || isMatching ? record.subarray(HEADER_BYTES) : record;
  try {
    if (isCut(storedKey)) {
      const end = LENGTH_BYTES + rest.readUInt32BE();
      key = decodeKey(rest.subarray(LENGTH_BYTES, end));
      rest = rest.subarray(end);
    }
    if (isTagged !== isMatching) return { key };
    const bytes = new Uint8Array(rest.buffer, rest.byteOffset, rest.length);
    if (!isTagged) check?.(key, rest);
    return { key, bytes };
  } catch {
    return { key };
  }
}
