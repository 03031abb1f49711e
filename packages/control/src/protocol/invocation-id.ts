/**
 * Invocation ids. They sort by start time, and are unique across restarts. In a cluster, the id of a
 * synchronous invocation in the space `main` ends with the machine that runs it.
 */
import type { InvocationId, MachineId } from '@stormglass/core';

const RADIX = 36;
const SUFFIX_LENGTH = 5;

let lastTime = { ms: 0, text: '0' };

export function invocationId(nowMs: number, random: number, machine?: MachineId): InvocationId {
  const suffix = Math.floor(random * RADIX ** SUFFIX_LENGTH).toString(RADIX);
  // Cached, because V8 uses a slow path to format a number this large.
  if (lastTime.ms !== nowMs) lastTime = { ms: nowMs, text: nowMs.toString(RADIX) };
  const id = `i${lastTime.text}${suffix.padStart(SUFFIX_LENGTH, '0')}`;
  return machine === undefined ? id : `${id}-${machine}`;
}

export function machineOfInvocation(id: InvocationId): MachineId | undefined {
  const dash = id.indexOf('-');
  return dash === -1 ? undefined : id.slice(dash + 1);
}

export function startedAtMsOf(id: InvocationId): number {
  const dash = id.indexOf('-');
  return Number.parseInt(id.slice(1, (dash === -1 ? id.length : dash) - SUFFIX_LENGTH), RADIX);
}

/**
 * Identifies the 36 ms period in which a synchronous run of a cluster started; `undefined` for other runs.
 * The history indexes these periods, because their number does not grow with the number of runs.
 */
export function periodOfInvocation(id: InvocationId): string | undefined {
  const dash = id.indexOf('-');
  return dash === -1 ? undefined : id.slice(0, dash - SUFFIX_LENGTH - 1);
}
