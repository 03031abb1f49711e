/**
 * Chooses the ids of new workers. Each id leaves an entry in the clocks of the keys that its worker writes,
 * so ids are reused. Extra workers, which come and go with the load, have ids of their own while enough are
 * left.
 */
import {
  firstNumberOf,
  type MachineId,
  type WorkerId,
  WORKERS_PER_MACHINE_MAX,
} from '@stormglass/core';

/** The ids of the workers that left last are not reused: who drains one and adds one sees a new name. */
const RESTING_IDS = 2;

export class WorkerIds {
  readonly #numberMax: number;
  #lastNumber: number;
  /** The free ids that extra workers have had, lowest first. */
  #extra: WorkerId[] = [];
  /** The ids of the other workers that have left, longest ago first. */
  readonly #left: WorkerId[] = [];

  /** @param machine owns the numbers; without an engine they have no limit */
  constructor(machine: MachineId | undefined) {
    this.#lastNumber = machine === undefined ? 0 : firstNumberOf(machine);
    this.#numberMax = machine === undefined ? Infinity : this.#lastNumber + WORKERS_PER_MACHINE_MAX;
  }

  /** `undefined` if all of the machine's numbers are in use. */
  take(isExtra: boolean): WorkerId | undefined {
    if (isExtra && this.#extra.length > 0) return this.#extra.shift();
    if (!isExtra && this.#left.length > RESTING_IDS) return this.#left.shift();
    if (this.#lastNumber === this.#numberMax) return this.#left.shift() ?? this.#extra.shift();
    this.#lastNumber += 1;
    return `w${this.#lastNumber}`;
  }

  release(id: WorkerId, isExtra: boolean): void {
    if (isExtra) this.#extra = [...this.#extra, id].toSorted((a, b) => numberOf(a) - numberOf(b));
    else this.#left.push(id);
  }
}

const numberOf = (id: WorkerId): number => Number(id.slice(1));
