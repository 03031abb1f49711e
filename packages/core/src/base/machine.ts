/**
 * The machines of a cluster, and the worker numbers that each owns.
 */
import { type WorkerId, type WriterId, writerInEra } from './ids.ts';

/** `m1` to `m32`. A machine that joins takes the lowest free number. */
export type MachineId = string;

export const MACHINES_MAX = 32;
/**
 * Machine n owns the numbers 16(n − 1) to 16n − 1. Its gateway uses the first, and its workers use the rest.
 */
export const NUMBERS_PER_MACHINE = 16;
export const WORKERS_PER_MACHINE_MAX = NUMBERS_PER_MACHINE - 1;

export const machineIdOf = (number: number): MachineId => `m${number}`;
export const numberOfMachine = (machine: MachineId): number => Number(machine.slice(1));
export const firstNumberOf = (machine: MachineId): number =>
  (numberOfMachine(machine) - 1) * NUMBERS_PER_MACHINE;

/**
 * The writer id of a machine's gateway. Within an era, all machines that take this number share the id, so
 * each bases its counts on its incarnation.
 */
export const gatewayWriterOf = (machine: MachineId, era: string | undefined): WriterId =>
  writerInEra(`api${firstNumberOf(machine)}.1`, era);

/** An upper bound on the number of commits of one invocation. */
const ORDINALS_PER_RUN = 10_000_000;

/**
 * The ordinal at which a scheduler starts numbering an invocation's commits. Each incarnation of a machine
 * has its own range, so two executions of the same accepted invocation never share a commit id.
 */
export const ordinalBaseOf = (machine: MachineId | undefined, incarnation: number): number =>
  machine === undefined ? 0 : (incarnation * 100 + numberOfMachine(machine)) * ORDINALS_PER_RUN;

/** Valid only in a cluster. A single server numbers its workers without a limit. */
export const machineOfWorker = (worker: WorkerId): MachineId =>
  machineIdOf(Math.floor(Number(worker.slice(1)) / NUMBERS_PER_MACHINE) + 1);
