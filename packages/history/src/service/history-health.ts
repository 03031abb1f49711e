/**
 * Watches the history's file, and describes each fault with its remedy.
 */
import { existsSync } from 'node:fs';
import { dirname } from 'node:path';
import type { Failure } from '@stormglass/core';
import { identityOf, sizeOf } from '@stormglass/node/files';

const WATCH_INTERVAL_MS = 1_000;

/** Matches the messages of SQLite and zstd, because error codes do not cross the thread boundary. */
const DAMAGE = /malformed|not a database|corrupt|checksum|frame descriptor|no such table/iu;
const NO_ROOM = /disk is full|disk I\/O|ENOSPC/u;

export class HistoryHealth {
  readonly #path: string;
  readonly #report: (detail: string | undefined) => void;
  /** Describes permanent data loss, which a successful write does not clear. */
  #loss: string | undefined;
  #isMissing = false;
  #timer: NodeJS.Timeout | undefined;

  /** Construct before opening the database, which would recreate a missing file. */
  constructor(path: string, report: (detail: string | undefined) => void) {
    this.#path = path;
    this.#report = report;
    if (!existsSync(dirname(path)) || sizeOf(path) > 0) return;
    this.#lose(
      `${path} was missing or empty, so earlier runs are gone. ` +
        `Restore it from a backup, or restart to accept that.`,
    );
  }

  onOpened(): void {
    const identity = identityOf(this.#path);
    this.onWritten();
    clearInterval(this.#timer);
    this.#timer = setInterval(() => {
      const wasMissing = this.#isMissing;
      this.#isMissing = identityOf(this.#path) !== identity;
      if (this.#isMissing !== wasMissing) this.onWritten();
    }, WATCH_INTERVAL_MS).unref();
  }

  onWritten(): void {
    this.#report(
      this.#isMissing
        ? `${this.#path} was removed, so runs are kept only until the server stops. Move it back, or restart.`
        : this.#loss,
    );
  }

  /** Reports an error from opening or writing the file. */
  onError(error: unknown): void {
    const why = error instanceof Error ? error.message : String(error);
    if (DAMAGE.test(why))
      this.#lose(
        `${this.#path} is damaged (${why}), so runs may be missing. ` +
          `Stop the server, and restore or remove ${dirname(this.#path)}.`,
      );
    else
      this.#report(
        `Runs are not recorded in ${this.#path} (${why}). ` +
          `Check that its disk has room, and that this user may write it.`,
      );
  }

  /** The failure to report to a client; `undefined` if the disk is not the cause. */
  failureOf(error: unknown): Failure | undefined {
    const why = error instanceof Error ? error.message : '';
    if (NO_ROOM.test(why)) return { type: 'storage-full', detail: why };
    if (!DAMAGE.test(why)) return undefined;
    this.onError(error);
    return { type: 'damaged-record', detail: this.#loss ?? why };
  }

  close(): void {
    clearInterval(this.#timer);
  }

  #lose(detail: string): void {
    this.#loss ??= detail;
    this.#report(this.#loss);
  }
}
