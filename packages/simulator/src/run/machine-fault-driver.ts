/**
 * Injects the faults of a cluster of machines: begins each at its moment, and ends it after its time or when
 * everything heals.
 */
import { type Cancel, CONTROLLER } from '@stormglass/runtime';
import type { DisturbanceEntry } from '../history/service-entries.ts';
import type { SimMachines } from '../machines/sim-machines.ts';
import type { Host, MachineFault, Moment } from '../schedule/machines-plan.ts';
import type { Tracer } from '../trace/trace-step.ts';
import type { EventQueue } from '../world/event-queue.ts';
import type { FaultCounter } from '../world/fault-counter.ts';
import type { ClockSetEntry } from '../history/controller-entries.ts';

export interface MachineFaultDriverOptions {
  readonly queue: EventQueue;
  readonly machines: SimMachines;
  readonly faults: FaultCounter;
  readonly trace: Tracer | undefined;
  readonly record: (entry: DisturbanceEntry | ClockSetEntry) => void;
}

/** Until a process is started again, or the last statement that the fault has hit takes effect. */
function durationOf(fault: MachineFault): number {
  if ('restartAfterMs' in fault) return fault.restartAfterMs;
  if (fault.kind === 'engine clock') return 0;
  if (fault.kind !== 'engine') return 'durationMs' in fault ? fault.durationMs : 0;
  return fault.durationMs + (['slow', 'late', 'deposed'].includes(fault.manner) ? fault.lateMs : 0);
}

/** The two hosts change places, so that a partition still has two sides. */
function aimedAt(fault: MachineFault, host = fault.host): MachineFault {
  if (fault.kind !== 'partition') return { ...fault, host };
  return { ...fault, host, peers: fault.peers.map((peer) => (peer === host ? fault.host : peer)) };
}

export class MachineFaultDriver {
  readonly #options: MachineFaultDriverOptions;
  readonly #timers: Cancel[] = [];
  /** The faults that are due → the number of messages that each still waits for. */
  readonly #due = new Map<MachineFault, number>();
  /** The aimed faults that are due → the number of moments that each still waits for. */
  readonly #aimed = new Map<MachineFault, number>();
  #runner: Host | undefined;
  /** The functions that end the active faults. */
  readonly #ends = new Set<() => void>();

  constructor(options: MachineFaultDriverOptions) {
    this.#options = options;
    options.machines.watchDeliveries((host) => this.#onDelivery(host));
    options.machines.watchMoments((moment, host) => this.onMoment(moment, host));
  }

  /** Arms faults; their `atMs` counts from now. */
  plan(faults: readonly MachineFault[]): void {
    for (const fault of faults) {
      const { atMs, afterMessages, aim } = fault;
      this.#later(atMs, () => {
        if (aim !== undefined) this.#aimed.set(fault, aim.count);
        else if (afterMessages === undefined) this.#begin(fault);
        else this.#due.set(fault, afterMessages);
      });
    }
  }

  /** Cancels pending faults and ends active ones. */
  stop(): void {
    for (const cancel of this.#timers) cancel();
    for (const end of this.#ends) end();
    this.#ends.clear();
    this.#due.clear();
    this.#aimed.clear();
    this.#trace('everything heals');
  }

  /** @param host where a function is called */
  onMoment(moment: Moment, host?: Host): void {
    this.#runner = host ?? this.#runner;
    for (const [fault, left] of this.#aimed) {
      if (fault.aim?.moment !== moment) continue;
      this.#aimed.set(fault, left - 1);
      if (left > 1) continue;
      this.#aimed.delete(fault);
      const controller = this.#options.machines.holderOf(CONTROLLER)?.host;
      const hit = aimedAt(fault, fault.aim.at === 'runner' ? this.#runner : controller);
      // Not a turn later, when a save that the answer did not wait for would be in progress.
      if (moment === 'answered' && hit.kind === 'crash') this.#begin(hit);
      else this.#later(0, () => this.#begin(hit));
    }
  }

  #onDelivery(host: Host): void {
    for (const [fault, left] of this.#due) {
      if (fault.host !== host) continue;
      this.#due.set(fault, left - 1);
      if (left > 1) continue;
      this.#due.delete(fault);
      // Only a crash can stop a process in the middle of a turn.
      if (fault.kind === 'crash') this.#begin(fault);
      else this.#later(0, () => this.#begin(fault));
    }
  }

  #begin(fault: MachineFault): void {
    const { machines, faults, queue, record } = this.#options;
    const { id, ...measures } = fault;
    const { host } = fault;
    this.#trace(`${id} begins: ${JSON.stringify(measures)}`);
    const atUs = queue.nowUs;
    const untilUs = atUs + durationOf(fault) * 1000;
    const isFull = fault.kind === 'engine' && fault.manner === 'full';
    const isProcessPause = fault.kind === 'pause';
    record({ kind: 'disturbance', atUs, untilUs, fault: id, isFull, isProcessPause });
    switch (fault.kind) {
      case 'crash':
        machines.crash(host, fault.restartAfterMs, fault);
        break;
      case 'drain':
        machines.drain(host, fault.restartAfterMs);
        break;
      case 'join':
        faults.count('machine join');
        machines.launch(fault.joiner);
        break;
      case 'pause':
        machines.pause(host, fault.durationMs, fault);
        break;
      case 'compaction':
        void machines.on(host)?.serving?.compactor.compact();
        break;
      case 'worker crash':
        machines.on(host)?.workers?.crash(fault.worker, fault.restartAfterMs);
        break;
      case 'partition':
        faults.count('machine partition');
        machines.links.partition(id, fault.manner, host, fault.peers);
        this.#endAfter(fault, () => machines.links.heal(id));
        break;
      case 'engine clock': {
        const { byMs, durationMs } = fault;
        const set = (ms: number): void => {
          machines.engine.aheadMs += ms;
          record({ kind: 'clock-set', atUs: queue.nowUs, byMs: ms });
        };
        faults.count('clock jump');
        set(byMs);
        if (durationMs !== undefined) this.#endAfter({ id, durationMs }, () => set(-byMs));
        break;
      }
      case 'clock rate': {
        const clock = (fault.of === 'engine' ? machines.engine : machines.on(host))?.clock;
        faults.count('wrong clock');
        clock?.set(fault.gain);
        this.#endAfter(fault, () => clock?.set(0));
        break;
      }
      case 'engine': {
        const { engine } = machines;
        const deposed = fault.manner === 'deposed' ? engine.primary.copy() : undefined;
        this.#later(deposed === undefined ? 0 : fault.lateMs, () => {
          engine.begin(id, fault, deposed);
          this.#endAfter(fault, () => engine.end(id));
        });
        break;
      }
    }
  }

  #endAfter(fault: { readonly id: string; readonly durationMs: number }, end: () => void): void {
    this.#ends.add(end);
    this.#later(fault.durationMs, () => {
      this.#ends.delete(end);
      end();
      this.#trace(`${fault.id} ends`);
    });
  }

  #later(afterMs: number, turn: () => void): void {
    this.#timers.push(this.#options.queue.after(afterMs * 1000, turn));
  }

  #trace(text: string): void {
    this.#options.trace?.({ kind: 'fault', atUs: this.#options.queue.nowUs, text });
  }
}
