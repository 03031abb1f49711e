/**
 * What is wrong with the history's file, in words with what to do.
 */
import { existsSync } from 'node:fs';
import { dirname } from 'node:path';
import type { Failure } from '@stormglass/core';
import { identityOf, sizeOf } from '../data/files.ts';

const WATCH_INTERVAL_MS = 1_000;

/** By the words of SQLite and zstd: an error loses its code on the way from the history's thread. */
const DAMAGE = /malformed|not a database|corrupt|checksum|frame descriptor|no such table/iu;
const NO_ROOM = /disk is full|disk I\/O|ENOSPC/u;

export class HistoryHealth {
  readonly #path: string;
  readonly #tell: (detail: string | undefined) => void;
  /** What no later write makes good. */
  #loss: string | undefined;
  #isMissing = false;
  #timer: NodeJS.Timeout | undefined;

  /** Made before the file is opened, which would replace a missing one. */
  constructor(path: string, tell: (detail: string | undefined) => void) {
    this.#path = path;
    this.#tell = tell;
    if (!existsSync(dirname(path)) || sizeOf(path) > 0) return;
    this.#lose(
      `${path} was missing or empty, so earlier runs are gone. Restore it from a backup, or restart to accept that.`,
    );
  }

  onOpened(): void {
    const identity = identityOf(this.#path);
    this.onWritten();
    this.#timer = setInterval(() => {
      const wasMissing = this.#isMissing;
      this.#isMissing = identityOf(this.#path) !== identity;
      if (this.#isMissing !== wasMissing) this.onWritten();
    }, WATCH_INTERVAL_MS).unref();
  }

  onWritten(): void {
    this.#tell(
      this.#isMissing
        ? `${this.#path} was removed, so runs are kept only until the server stops. Move it back, or restart.`
        : this.#loss,
    );
  }

  /** Something could not be opened or written. */
  onError(error: unknown): void {
    const why = error instanceof Error ? error.message : String(error);
    if (DAMAGE.test(why))
      this.#lose(
        `${this.#path} is damaged (${why}), so runs may be missing. Stop the server, and restore or remove ${dirname(this.#path)}.`,
      );
    else
      this.#tell(
        `Runs are not recorded in ${this.#path} (${why}). Check that its disk has room, and that this user may write it.`,
      );
  }

  /** For whoever asked; `undefined` where the disk is not the cause. */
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
    this.#tell(this.#loss);
  }
}
