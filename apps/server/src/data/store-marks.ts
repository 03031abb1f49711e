/**
 * Each store carries a mark: its data folder, its name, and a generation that counts starts and stops. The
 * marks reveal a file that was swapped for one from another folder or an older backup.
 *
 * A mark's first byte is the format of the folder. A server that expects no such byte takes it for an
 * unknown encoding, and so it stops before it changes anything.
 */
import { randomUUID } from 'node:crypto';
import { assert, must } from '@stormglass/core';
import { type LmdbStore, storedCodec } from '@stormglass/node';
import { sizeOf } from '@stormglass/node/files';
import {
  ignoreRefusal,
  STORAGE_VERSION,
  STORAGE_VERSION_UNMARKED,
  type Store,
  type StoreEntry,
} from '@stormglass/runtime';
import * as z from 'zod';

/** The name of the server's own store, and of its folder. */
export const OWN_STORE = 'cluster';

export interface OpenStore {
  /** {@link OWN_STORE}, or the id of a storage node. */
  readonly name: string;
  readonly file: string;
  readonly store: LmdbStore;
}

export const ownStoreOf = ([own]: readonly OpenStore[]): Store =>
  must(own, 'the own store comes first').store;

const MARK_KEY = '!mark';
const MARK_ROOM_BYTES = 32 * 1024;

const storeMark = z.object({
  folder: z.string(),
  name: z.string(),
  generation: z.number(),
  storageNodes: z.number(),
  /** The file's size when it was marked. A healthy file never shrinks. */
  fileBytes: z.number(),
});
type StoreMark = z.infer<typeof storeMark>;
const codec = storedCodec((stored) => storeMark.parse(stored));

/** A mark of an earlier format begins with the byte of its encoding, which is 1. */
const isMarked = (format = 0): boolean => format > STORAGE_VERSION_UNMARKED;

const markEntry = (mark: StoreMark, format: number): StoreEntry => ({
  key: MARK_KEY,
  bytes: Buffer.concat([Buffer.from(isMarked(format) ? [format] : []), codec.encode(mark)]),
});

/** The newest format that the data in these stores may have. */
export async function readNewestFormat(
  opened: readonly Pick<OpenStore, 'store'>[],
): Promise<number> {
  const marks = await Promise.all(
    opened.map(({ store }) => store.load(MARK_KEY).catch(ignoreRefusal)),
  );
  return Math.max(STORAGE_VERSION_UNMARKED, ...marks.map((bytes) => bytes?.[0] ?? 0));
}

/** `none` for a new store, and for data that has never been marked. */
export type FoundMark = StoreMark | 'none' | 'damaged';

/** The store must not have a newer format than this release. */
export const readMark = (store: Store): Promise<FoundMark> =>
  store.load(MARK_KEY).then(
    (bytes) =>
      bytes === undefined ? 'none' : codec.decode(bytes.subarray(isMarked(bytes[0]) ? 1 : 0)),
    (error: unknown) => ignoreRefusal(error) ?? 'damaged',
  );

/** Whether a node's mark matches the own store's, which is written last and may be one generation behind. */
export function belongsTo(own: FoundMark, name: string, found: FoundMark): boolean {
  if (own === 'damaged' || found === 'damaged') return true;
  if (found === 'none') return own === 'none';
  if (own === 'none') return found.generation === 1;
  const ahead = found.generation - own.generation;
  return found.folder === own.folder && found.name === name && (ahead === 0 || ahead === 1);
}

/** Advances the generation of all stores, and stores the folder's format. Called at every start and stop. */
export async function renewMarks(
  [own, ...nodes]: readonly OpenStore[],
  format = STORAGE_VERSION,
): Promise<void> {
  assert(own !== undefined, 'the own store comes first');
  const last = await readMark(own.store);
  const { folder, generation } =
    typeof last === 'string' ? { folder: randomUUID(), generation: 0 } : last;
  const mark = { folder, generation: generation + 1, storageNodes: nodes.length };
  const save = async (opened: OpenStore): Promise<void> => {
    const { name, file, store } = opened;
    const fileBytes = sizeOf(file);
    await store.save([markEntry({ ...mark, name, fileBytes }, format)]);
    // Saving the mark may have grown the file. Its loss of that part would otherwise go unnoticed.
    if (sizeOf(file) > fileBytes) await save(opened);
  };
  for (const { store } of [own, ...nodes]) store.reserve(MARK_ROOM_BYTES);
  await Promise.all(nodes.map(save));
  await save(own);
}

/** Updates the mark that came with a store's records into a new file, which may be smaller than the old. */
export async function markFileSize(store: LmdbStore, file: string): Promise<void> {
  const mark = await readMark(store);
  if (typeof mark === 'string') return;
  await store.save([
    markEntry({ ...mark, fileBytes: sizeOf(file) }, await readNewestFormat([{ store }])),
  ]);
}
