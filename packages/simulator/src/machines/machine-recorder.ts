/**
 * Gives what one machine records names that no other machine uses. Two machines may have a worker of one name
 * for a moment, and may both run an accepted invocation; the history knows each such run as a try of its own.
 */
import type { EmittedEvent } from '@stormglass/contract';
import { callAddress, type InvocationId, parseCallAddress } from '@stormglass/core';
import type { EventSink, FunctionHost } from '@stormglass/runtime';
import type { HistoryEntry } from '../history/history.ts';

export class MachineRecorder {
  /** Set for a machine of an earlier generation, whose keys the history no longer follows. */
  isMuted = false;
  readonly #name: string;
  readonly #record: (entry: HistoryEntry) => void;
  /** An accepted invocation → the try that runs it here. */
  readonly #tries = new Map<InvocationId, InvocationId>();

  constructor(name: string, record: (entry: HistoryEntry) => void) {
    this.#name = name;
    this.#record = record;
  }

  workerName(worker: string): string {
    return `${worker} on ${this.#name}`;
  }

  /** Returns false if this machine has had a try of the invocation already. */
  takeTry(accepted: InvocationId, invocation: InvocationId): boolean {
    if (this.#tries.has(accepted)) return false;
    this.#tries.set(accepted, invocation);
    return true;
  }

  readonly record = (entry: HistoryEntry): void => {
    if (!this.isMuted) this.#record(this.#asTry(entry));
    else this.#noteLeftOut(entry);
  };

  sinkOf(sink: EventSink): EventSink {
    const emit = (event: EmittedEvent, at?: number): void => {
      if (this.isMuted) return;
      const isOfCache = event.kind === 'cache.read' || event.kind === 'cache.write';
      sink.emit(
        this.#asTry(isOfCache ? { ...event, worker: this.workerName(event.worker) } : event),
        at,
      );
    };
    return { ...sink, emit };
  }

  /** A call of an accepted invocation has its try's name as `cloud.id`, and returns that name. */
  hostOf(host: FunctionHost): FunctionHost {
    const tryAt = (id: string): { readonly id: string; readonly name: string } | undefined => {
      const place = this.#tries.size === 0 ? undefined : parseCallAddress(id);
      const name = place && this.#tries.get(place.invocation);
      return name === undefined || place === undefined
        ? undefined
        : { id: callAddress({ ...place, invocation: name }), name };
    };
    return {
      start: (call, listener) => {
        const one = tryAt(call.id);
        if (one === undefined) return host.start(call, listener);
        const value = JSON.stringify(one.name);
        return host.start(
          { ...call, id: one.id },
          {
            ...listener,
            finished: (outcome) =>
              listener.finished(outcome.status === 'returned' ? { ...outcome, value } : outcome),
          },
        );
      },
      cancel: (id) => host.cancel(tryAt(id)?.id ?? id),
      pinnedFunctions: () => host.pinnedFunctions(),
      close: () => host.close(),
    };
  }

  #noteLeftOut(entry: HistoryEntry): void {
    const isAccess = entry.kind === 'get-result' || entry.kind === 'write-result';
    const site = entry.kind === 'called' ? parseCallAddress(entry.call) : isAccess && entry;
    if (!site) return;
    const { invocation, attempt } = this.#asTry(site);
    this.#record({ kind: 'left-out', atUs: entry.atUs, machine: this.#name, invocation, attempt });
  }

  #asTry<Named extends object>(named: Named): Named {
    if (!('invocation' in named) || typeof named.invocation !== 'string') return named;
    const invocation = this.#tries.get(named.invocation);
    return invocation === undefined ? named : { ...named, invocation };
  }
}
