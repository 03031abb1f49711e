/**
 * Allows one server per data folder.
 *
 * The lock is a kernel file lock: it holds across containers and ends with its process. Node has no API for
 * file locks, but SQLite takes one for an exclusive transaction.
 */
import { readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { orUndefined } from '@stormglass/core';
import { handOver, identityOf } from '@stormglass/node/files';
import { CannotStart } from '../config/cannot-start.ts';
import { clearAddress } from './server-address.ts';

export const LOCK_FILE = 'server.lock';
/** Holds the server's process id for operators and scripts. It locks nothing. */
export const PID_FILE = 'server.pid';

const SQLITE_BUSY = 5;
const SQLITE_NOTADB = 26;
/** Two servers that start together may block each other briefly, so locking waits this long. */
const START_WAIT_MS = 250;

/** `undefined` while another process holds the lock. */
function lock(path: string, timeout: number): DatabaseSync | undefined {
  const database = new DatabaseSync(path, { timeout });
  try {
    // The write fails where SQLite has opened the file read-only, and so holds only a shared lock.
    database.exec('PRAGMA journal_mode = MEMORY; BEGIN EXCLUSIVE; PRAGMA user_version = 1');
    return database;
  } catch (error) {
    database.close();
    const code = error instanceof Error && 'errcode' in error ? error.errcode : undefined;
    if (code === SQLITE_BUSY) return undefined;
    if (code !== SQLITE_NOTADB) throw error;
    truncateSync(path);
    return lock(path, timeout);
  }
}

/** A server that takes no lock writes its pid and, on Linux, when that process started. */
function isRunningWithoutLock(pid: number, start: string | undefined): boolean {
  if (start === undefined) return false;
  const stat = orUndefined(() => readFileSync(`/proc/${pid}/stat`, 'utf8')) ?? '';
  const [state, ...fields] = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return state !== 'Z' && fields[18] === start;
}

export class FolderInUse extends CannotStart {
  /** `Process 123` */
  readonly holder: string;

  constructor(folder: string, pid: number) {
    const holder = pid > 0 ? `Process ${pid}` : 'Another process';
    super(
      `${holder} already serves ${folder}, here or in another container. ` +
        'Stop it, or set DATA_DIR to another folder.',
    );
    this.holder = holder;
  }
}

export class DataLock {
  readonly path: string;
  readonly #pidPath: string;
  readonly #folder: string;
  #held: DatabaseSync;
  #identity: string | undefined;

  /** Throws {@link FolderInUse} while another process holds the folder. */
  constructor(folder: string) {
    this.path = join(folder, LOCK_FILE);
    this.#pidPath = join(folder, PID_FILE);
    this.#folder = folder;
    const [holder, start] = orUndefined(() => readFileSync(this.#pidPath, 'utf8').split(' ')) ?? [];
    const pid = Number(holder);
    const held = isRunningWithoutLock(pid, start) ? undefined : lock(this.path, START_WAIT_MS);
    if (held === undefined) throw new FolderInUse(folder, pid);
    this.#held = held;
    this.#identity = identityOf(this.path);
    // The file stays after a backup or restore.
    orUndefined(() => handOver(this.path, folder));
    orUndefined(() => writeFileSync(this.#pidPath, String(process.pid)));
    // The address of a server that was killed.
    clearAddress(folder);
  }

  /** Takes the lock again if its file was removed. Returns whether the lock is held. */
  keep(): boolean {
    if (this.#isInPlace) return true;
    const held = orUndefined(() => lock(this.path, 0));
    if (held === undefined) return false;
    this.#held.close();
    this.#held = held;
    this.#identity = identityOf(this.path);
    return true;
  }

  release(): void {
    if (this.#isInPlace) {
      orUndefined(() => rmSync(this.#pidPath));
      clearAddress(this.#folder);
    }
    this.#held.close();
  }

  get #isInPlace(): boolean {
    return identityOf(this.path) === this.#identity;
  }
}
