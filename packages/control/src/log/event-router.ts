/**
 * Puts each event into the log of its space. Each log has its own sequence numbers, so a viewer sees no
 * holes and a busy space evicts only its own events. Changes of workers and machines go to every log.
 */
import { isMachineChange, logEntry, type LogEntry } from '@stormglass/contract';
import { MAIN_SPACE, type SpaceId } from '@stormglass/core';
import type { ClosedGroup } from './closed-group.ts';
import type { EventLog } from './event-log.ts';

interface Mask {
  readonly inEvent: (entry: LogEntry) => LogEntry;
  /** Whether the mask knows all the secrets that it must hide. */
  readonly isReady: boolean;
}

export class EventRouter {
  readonly #main: EventLog | undefined;
  readonly #logs = new Map<SpaceId, EventLog>();
  /** The last change of each worker and storage node. A new log begins with them. */
  readonly #machines = new Map<string, LogEntry>();
  readonly #masks = new Map<SpaceId, Mask>();
  readonly #watchers = new Set<(group: ClosedGroup) => boolean>();
  readonly #listeners = new Set<(entry: LogEntry) => void>();

  /** Without a log, the events of `main` go only to the listeners. */
  constructor(main?: EventLog) {
    this.#main = main;
  }

  /** Passes the space's events through `mask` until the returned function is called. */
  maskWith(space: SpaceId, mask: Mask): () => void {
    this.#masks.set(space, mask);
    return () => {
      if (this.#masks.get(space) === mask) this.#masks.delete(space);
    };
  }

  /** Whether the events of `main` are masked here as on the controller. */
  get isMasking(): boolean {
    return this.#masks.get(MAIN_SPACE)?.isReady === true;
  }

  /**
   * Forces closed groups to be opened whenever `isWatching` returns true, until the returned function is
   * called.
   */
  readonly watch = (isWatching: (group: ClosedGroup) => boolean): (() => void) => {
    this.#watchers.add(isWatching);
    return () => this.#watchers.delete(isWatching);
  };

  /**
   * Appends a group to the log of `main` unopened, bypassing masks and listeners. Returns false if it is
   * watched.
   */
  readonly appendClosed = (group: ClosedGroup): boolean => {
    if (this.#watchers.values().some((isWatching) => isWatching(group))) return false;
    this.#main?.appendClosed(group);
    return true;
  };

  /** Returns the entry as it was appended, which is masked. */
  readonly append = (emitted: LogEntry): LogEntry => {
    const entry = this.#masks.get(emitted.space ?? MAIN_SPACE)?.inEvent(emitted) ?? emitted;
    const { space, kind } = entry;
    if (space === undefined) {
      this.#main?.append(entry);
      if (kind === 'cluster.changed' || kind === 'plan.made') this.#share(entry);
    } else this.#logs.get(space)?.append(entry);
    for (const listener of this.#listeners) listener(entry);
    return entry;
  };

  add(space: SpaceId, log: EventLog): void {
    for (const entry of this.#machines.values()) log.append(entry);
    this.#logs.set(space, log);
  }

  remove(space: SpaceId): void {
    this.#logs.delete(space);
  }

  /**
   * Calls `listener` once for each event of any space, except events in closed groups; see {@link watch}.
   * Returns a function that removes the listener.
   */
  readonly onAppend = (listener: (entry: LogEntry) => void): (() => void) => {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  };

  #share(entry: LogEntry): void {
    const event = entry.event();
    let shared = entry;
    if (
      event.kind === 'cluster.changed' &&
      !isMachineChange(event.change) &&
      event.change !== 'compacted'
    ) {
      const { kind, change, id } = event;
      if (!/^(?:worker|storage)-/u.test(change)) return;
      // The detail is left out, because the reason for a crash may name a function and its run.
      shared = logEntry(entry.at, { kind, change, id });
      this.#machines.delete(id);
      if (!change.endsWith('-left')) this.#machines.set(id, shared);
    }
    for (const log of this.#logs.values()) log.append(shared);
  }
}
