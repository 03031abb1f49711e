/**
 * Gives what one machine records names that no other machine uses. Two machines may have a worker of one name
 * for a moment.
 */
import type { EmittedEvent } from '@stormglass/contract';
import { parseCallAddress } from '@stormglass/core';
import type { EventSink } from '@stormglass/runtime';
import type { HistoryEntry } from '../history/history.ts';

export class MachineRecorder {
  /** Set for a machine of an earlier generation, whose keys the history no longer follows. */
  isMuted = false;
  readonly #name: string;
  readonly #record: (entry: HistoryEntry) => void;
  readonly #hasLease: () => boolean;

  constructor(name: string, record: (entry: HistoryEntry) => void, hasLease: () => boolean) {
    this.#hasLease = hasLease;
    this.#name = name;
    this.#record = record;
  }

  workerName(worker: string): string {
    return `${worker} on ${this.#name}`;
  }

  readonly record = (entry: HistoryEntry): void => {
    if (this.isMuted) this.#noteLeftOut(entry);
    else if (entry.kind === 'called' && !this.#hasLease())
      this.#record({ ...entry, isWithoutLease: true });
    else this.#record(entry);
  };

  sinkOf(sink: EventSink): EventSink {
    const emit = (event: EmittedEvent, at?: number): void => {
      if (this.isMuted) return;
      const isOfCache = event.kind === 'cache.read' || event.kind === 'cache.write';
      sink.emit(isOfCache ? { ...event, worker: this.workerName(event.worker) } : event, at);
    };
    return { ...sink, emit };
  }

  #noteLeftOut(entry: HistoryEntry): void {
    const isAccess = entry.kind === 'get-result' || entry.kind === 'write-result';
    const site = entry.kind === 'called' ? parseCallAddress(entry.call) : isAccess && entry;
    if (!site) return;
    const { invocation, attempt } = site;
    this.#record({ kind: 'left-out', atUs: entry.atUs, machine: this.#name, invocation, attempt });
  }
}
