/**
 * Validates an LMDB file before it is opened. LMDB trusts its file: it treats an empty one as a new
 * database, and crashes the process on a missing or overwritten page.
 *
 * Offsets are those of `MDB_page`, `MDB_meta` and `MDB_node` in mdb.c, for 64 bits, little-endian.
 */
import { closeSync, fstatSync, openSync, readSync } from 'node:fs';
import { join } from 'node:path';

const MAGIC = 0xbe_ef_c0_de;
const META = {
  magic: 24,
  pageBytes: 48,
  freeRoot: 88,
  root: 136,
  lastPage: 144,
  transaction: 152,
  bytes: 168,
};
const PAGE = { flags: 18, pointersBytes: 20, headerBytes: 24 };
const NODE = { flags: 4, keyBytes: 6, headerBytes: 8 };
const BRANCH_PAGE = 1;
const LEAF_PAGE = 2;
const OVERFLOW_NODE = 1;
const PAGE_NUMBER_BYTES = 6;
const PAGE_SIZES = new Set([4_096, 8_192, 16_384, 32_768, 65_536]);
/** How many tree pages a quick check reads, which takes a few milliseconds. */
const QUICK_PAGES_MAX = 500;

export const dataFileOf = (directory: string): string => join(directory, 'data.mdb');

interface OpenFile {
  readonly fd: number;
  readonly bytes: number;
  readonly pageBytes: number;
}

const numberAt = (buffer: Buffer, offset: number): number => Number(buffer.readBigInt64LE(offset));

function metaAt(fd: number, position: number): Buffer {
  const meta = Buffer.alloc(META.bytes);
  readSync(fd, meta, 0, meta.length, position);
  return meta;
}

/** The child pages of a tree page. Throws a RangeError if a pointer leaves the page or the file. */
function childrenOf(page: Buffer, file: OpenFile): readonly number[] {
  const kind = page.readUInt16LE(PAGE.flags) & (BRANCH_PAGE | LEAF_PAGE);
  if (kind !== BRANCH_PAGE && kind !== LEAF_PAGE) throw new RangeError('Not a page of a tree');
  const children: number[] = [];
  const pointersEnd = PAGE.headerBytes + page.readUInt16LE(PAGE.pointersBytes);
  for (let pointer = PAGE.headerBytes; pointer < pointersEnd; pointer += 2) {
    const node = PAGE.headerBytes + page.readUInt16LE(pointer);
    if (kind === BRANCH_PAGE) {
      children.push(page.readUIntLE(node, PAGE_NUMBER_BYTES));
      continue;
    }
    const data = node + NODE.headerBytes + page.readUInt16LE(node + NODE.keyBytes);
    const roomBytes =
      page.readUInt16LE(node + NODE.flags) === OVERFLOW_NODE
        ? file.bytes - numberAt(page, data) * file.pageBytes - PAGE.headerBytes
        : page.length - data;
    if (page.readUInt32LE(node) > roomBytes) throw new RangeError('A value does not fit');
  }
  return children;
}

function faultOfTrees(file: OpenFile, meta: Buffer, isThorough: boolean): string | undefined {
  const { fd, bytes, pageBytes } = file;
  const expectedBytes = (numberAt(meta, META.lastPage) + 1) * pageBytes;
  // A short file can be intact: its last pages may be free pages that were never written.
  const isShort = bytes < expectedBytes;
  const roots = [numberAt(meta, META.freeRoot), numberAt(meta, META.root)];
  const pages = new Set(roots.filter((root) => root !== -1));
  const page = Buffer.alloc(pageBytes);
  for (const number of pages.values().take(isThorough || isShort ? Infinity : QUICK_PAGES_MAX)) {
    try {
      const isWhole = readSync(fd, page, 0, pageBytes, number * pageBytes) === pageBytes;
      if (!isWhole || numberAt(page, 0) !== number) throw new RangeError('Not this page');
      for (const child of childrenOf(page, file)) pages.add(child);
    } catch (error) {
      if (!(error instanceof RangeError)) throw error;
      return isShort
        ? `is truncated: it has ${bytes} of ${expectedBytes} bytes`
        : `is damaged in the page at byte ${number * pageBytes}`;
    }
  }
  return undefined;
}

/**
 * Describes the damage as a predicate, such as `is empty`, or returns `undefined` if none is found.
 * Throws if the file cannot be opened for writing.
 * @param isThorough check every tree page, however large the file is
 */
export function faultOfLmdbFile(path: string, isThorough: boolean): string | undefined {
  const fd = openSync(path, 'r+');
  try {
    const { size: bytes } = fstatSync(fd);
    if (bytes === 0) return 'is empty';
    const first = metaAt(fd, 0);
    const pageBytes = first.readUInt32LE(META.pageBytes);
    if (first.readUInt32LE(META.magic) !== MAGIC || !PAGE_SIZES.has(pageBytes)) {
      return 'is damaged, or is not a data file';
    }
    if (bytes < 2 * pageBytes) return `is truncated: it has only ${bytes} bytes`;
    const second = metaAt(fd, pageBytes);
    if (second.readUInt32LE(META.magic) !== MAGIC) return 'is damaged in its header';
    const transactionOf = (meta: Buffer): number => numberAt(meta, META.transaction);
    const newest = transactionOf(first) >= transactionOf(second) ? first : second;
    const file = { fd, bytes, pageBytes };
    const fault = faultOfTrees(file, newest, isThorough);
    // After a power failure LMDB goes back to the last state that was flushed.
    const flushed = metaAt(fd, pageBytes / 2);
    const isAhead = transactionOf(flushed) > 0 && transactionOf(flushed) < transactionOf(newest);
    return fault !== undefined && isAhead ? faultOfTrees(file, flushed, true) : fault;
  } finally {
    closeSync(fd);
  }
}
