/**
 * Ties the history's write-ahead log to its database. After a crash SQLite applies the log to whatever
 * file has the database's name, also to an older copy that was put there, and so mixes two states.
 *
 * Each opening puts a random number into the database's header, and into a file that goes with the log.
 */
import { randomInt } from 'node:crypto';
import {
  closeSync,
  existsSync,
  openSync,
  readFileSync,
  readSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import type { DatabaseSync } from 'node:sqlite';
import { orUndefined } from '@stormglass/core';

/** Where the header has `PRAGMA application_id`, a signed 32-bit number. */
const ID_OFFSET = 68;
const ID_BYTES = 4;
const ID_BOUND = 2 ** 31;

const walOf = (path: string): string => `${path}-wal`;
const ownerOf = (path: string): string => `${path}-wal-owner`;

function idOf(path: string): number {
  const id = Buffer.alloc(ID_BYTES);
  const fd = openSync(path, 'r');
  try {
    readSync(fd, id, 0, ID_BYTES, ID_OFFSET);
  } finally {
    closeSync(fd);
  }
  return id.readInt32BE();
}

/** Call this before SQLite opens the database. */
export function removeForeignWal(path: string): void {
  const owner = Number(orUndefined(() => readFileSync(ownerOf(path), 'utf8')));
  if (owner > 0 && existsSync(path) && idOf(path) !== owner) rmSync(walOf(path), { force: true });
}

/** A full disk must not keep the history from being read, so the log then stays without an owner. */
export function claimWal(path: string, sqlite: DatabaseSync): void {
  orUndefined(() => {
    const id = randomInt(1, ID_BOUND);
    rmSync(ownerOf(path), { force: true });
    sqlite.exec(`PRAGMA application_id = ${id}; PRAGMA wal_checkpoint(TRUNCATE)`);
    writeFileSync(ownerOf(path), String(id));
  });
}

/** Call this after SQLite has closed the database, which removes the log unless that fails. */
export function releaseWal(path: string): void {
  if (!existsSync(walOf(path))) orUndefined(() => rmSync(ownerOf(path)));
}
