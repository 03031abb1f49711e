/**
 * A cluster's blobs, as records of the controller's store. The pieces are saved first, and the head last.
 * Any machine reads them from the engine, and checks them by their hash.
 */
import { RECORDS } from '@stormglass/control';
import type { ReadableStore, Store, StoreEntry } from '@stormglass/runtime';

const { prefix: HEAD } = RECORDS.blobs;
const { prefix: PIECE } = RECORDS.blobPieces;
const SHA256_LENGTH = 64;
const ALL_KEYS = { limit: Number.MAX_SAFE_INTEGER, isKeysOnly: true };
/** One statement removes so many pieces. */
const REMOVED_AT_ONCE = 64;

const pieceKeyOf = (sha256: string, offset: number): string => `${PIECE}${sha256}/${offset}`;

export const isBlobRecord = (key: string): boolean => key.startsWith(HEAD) || key.startsWith(PIECE);

/** The records of a blob, in the order in which they must be saved. */
export async function* recordsOfBlob(
  sha256: string,
  pieces: AsyncIterable<Uint8Array>,
): AsyncGenerator<StoreEntry> {
  let offset = 0;
  for await (const bytes of pieces) {
    yield { key: pieceKeyOf(sha256, offset), bytes };
    offset += bytes.length;
  }
  yield { key: HEAD + sha256, bytes: Buffer.from(String(offset)) };
}

/** `undefined` unless the blob is whole. */
export async function bytesOfBlob(
  store: Pick<Store, 'load'>,
  sha256: string,
): Promise<number | undefined> {
  const head = await store.load(HEAD + sha256);
  return head && Number(Buffer.from(head).toString());
}

/** Ends early if the blob is removed meanwhile. */
export async function* piecesOfBlob(
  store: Pick<Store, 'load'>,
  sha256: string,
): AsyncGenerator<Uint8Array> {
  const bytes = (await bytesOfBlob(store, sha256)) ?? 0;
  for (let offset = 0; offset < bytes;) {
    const piece = await store.load(pieceKeyOf(sha256, offset));
    if (piece === undefined || piece.length === 0) return;
    yield piece;
    offset += piece.length;
  }
}

/** The blobs that have any record, so also those of which a crash has left some pieces. */
export async function blobsIn(store: ReadableStore): Promise<ReadonlySet<string>> {
  const found = new Set<string>();
  for (const prefix of [HEAD, PIECE]) {
    const range = { prefix, limit: 1, isKeysOnly: true };
    for (let [entry] = await store.scan(range); entry !== undefined;) {
      const sha256 = entry.key.slice(prefix.length, prefix.length + SHA256_LENGTH);
      found.add(sha256);
      // The tilde sorts after the slash.
      [entry] = await store.scan({ ...range, after: `${prefix}${sha256}~` });
    }
  }
  return found;
}

export async function bytesOfBlobs(store: ReadableStore): Promise<number> {
  const heads = await store.scan({ prefix: HEAD, limit: Number.MAX_SAFE_INTEGER });
  return heads.reduce((sum, { bytes }) => sum + (Number(Buffer.from(bytes).toString()) || 0), 0);
}

export async function removeBlob(store: Store, sha256: string): Promise<void> {
  await store.remove([HEAD + sha256]);
  const keys = (await store.scan({ prefix: `${PIECE}${sha256}/`, ...ALL_KEYS })).map(
    ({ key }) => key,
  );
  while (keys.length > 0) await store.remove(keys.splice(0, REMOVED_AT_ONCE));
}
