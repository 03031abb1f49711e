/**
 * The byte layout of keys and records in LMDB.
 *
 * A record is a tag, a CRC-32 over the stored key and the payload, and the payload. Under a truncated
 * key the payload starts with the length and the bytes of the full key. Untagged records
 * have neither tag nor checksum.
 */
import { createHash } from 'node:crypto';
import { crc32 } from 'node:zlib';
import type { KeyBounds } from '@stormglass/runtime';

/** LMDB limits keys to 1,978 bytes. A longer key than this is truncated and gets a digest of the rest. */
export const WHOLE_KEY_BYTES_MAX = 1_900;

const surrogate = /[\uD800-\uDFFF]/;
/** The first byte of every code unit from U+D000 on, surrogates among them. */
const SURROGATE_LEAD = 0xed;

/**
 * Encodes a key losslessly so that byte order equals `compareTexts` order (UTF-16 code units). Each
 * code unit is written as in UTF-8, surrogates individually.
 */
export function encodeKey(key: string): Buffer {
  if (!surrogate.test(key)) return Buffer.from(key, 'utf8');
  const bytes: number[] = [];
  for (let index = 0; index < key.length; index += 1) {
    const unit = key.charCodeAt(index);
    if (unit < 0x80) bytes.push(unit);
    else if (unit < 0x800) bytes.push(0xc0 | (unit >> 6), 0x80 | (unit & 0x3f));
    else bytes.push(0xe0 | (unit >> 12), 0x80 | ((unit >> 6) & 0x3f), 0x80 | (unit & 0x3f));
  }
  return Buffer.from(bytes);
}

export function decodeKey(bytes: Buffer): string {
  if (!bytes.includes(SURROGATE_LEAD)) return bytes.toString('utf8');
  let key = '';
  for (let index = 0; index < bytes.length;) {
    const lead = bytes.readUInt8(index);
    const extra = lead < 0x80 ? 0 : lead < 0xe0 ? 1 : 2;
    let unit = extra === 0 ? lead : lead & (extra === 1 ? 0x1f : 0x0f);
    for (const byte of bytes.subarray(index + 1, index + 1 + extra))
      unit = (unit << 6) | (byte & 0x3f);
    key += String.fromCharCode(unit);
    index += 1 + extra;
  }
  return key;
}

/** All encoded keys within the bounds are less than this. No encoded key contains 0xff. */
export function endOfBounds({ prefix, before }: KeyBounds): Buffer {
  const isSooner = before !== undefined && (before < prefix || before.startsWith(prefix));
  return isSooner ? encodeKey(before) : Buffer.concat([encodeKey(prefix), Buffer.of(0xff)]);
}

export const isTruncated = (storedKey: Buffer): boolean => storedKey.length > WHOLE_KEY_BYTES_MAX;

/** The key as LMDB stores it. A truncated key still sorts correctly against keys with another prefix. */
export function storedKeyOf(encoded: Buffer): Buffer {
  if (encoded.length <= WHOLE_KEY_BYTES_MAX) return encoded;
  const rest = createHash('sha256').update(encoded.subarray(WHOLE_KEY_BYTES_MAX)).digest();
  return Buffer.concat([encoded.subarray(0, WHOLE_KEY_BYTES_MAX), rest]);
}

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
  const start = HEADER_BYTES + (isTruncated(storedKey) ? LENGTH_BYTES + encodedKey.length : 0);
  const record = Buffer.allocUnsafe(start + bytes.length);
  if (isTruncated(storedKey)) {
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
    if (isTruncated(storedKey)) {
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
