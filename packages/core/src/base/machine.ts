/**
 * The machines of a cluster, and the worker numbers that each owns.
 */
import { type WorkerId, type WriterId, writerInEra } from './ids.ts';

/** `m1` to `m32`. A machine that joins takes the lowest free number. */
export type MachineId = string;

export const MACHINES_MAX = 32;
/** Machine n owns the numbers 16(n − 1) to 16n − 1. The first is its gateway's, the others its workers'. */
export const NUMBERS_PER_MACHINE = 16;
export const WORKERS_PER_MACHINE_MAX = NUMBERS_PER_MACHINE - 1;

export const machineIdOf = (number: number): MachineId => `m${number}`;
export const numberOfMachine = (machine: MachineId): number => Number(machine.slice(1));
export const firstNumberOf = (machine: MachineId): number =>
  (numberOfMachine(machine) - 1) * NUMBERS_PER_MACHINE;

/** Every machine that has this number in the era writes under this id, and counts from its incarnation. */
export const gatewayWriterOf = (machine: MachineId, era: string | undefined): WriterId =>
  writerInEra(`api${firstNumberOf(machine)}.1`, era);

/** More than the commits of one invocation. */
const ORDINALS_PER_RUN = 10_000_000;

/**
 * Where a scheduler begins to count an invocation's commits. Each incarnation of a machine has its own range,
 * so two runs of one accepted invocation never share a commit id.
 */
export const ordinalBaseOf = (machine: MachineId | undefined, incarnation: number): number =>
  machine === undefined ? 0 : (incarnation * 100 + numberOfMachine(machine)) * ORDINALS_PER_RUN;

/** Holds only with an engine: a single machine numbers its workers without a limit. */
export const machineOfWorker = (worker: WorkerId): MachineId =>
  machineIdOf(Math.floor(Number(worker.slice(1)) / NUMBERS_PER_MACHINE) + 1);
