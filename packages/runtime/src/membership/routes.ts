/**
 * Finds the machine of an address. Every machine has a `scheduler` and a `client`, so between machines
 * these two are called `scheduler/m2` and `client/m2`.
 */
import { type MachineId, machineOfWorker } from '@stormglass/core';
import { type Address, CLIENT, parseAddress, SCHEDULER } from '../protocol/address.ts';
import type { RoleMessage } from '../protocol/role-message.ts';
import type { ClusterState } from './cluster-state.ts';

const isOnEveryMachine = (role: string): boolean => role === SCHEDULER || role === CLIENT;

/**
 * The machine that hosts an address. Returns `undefined` for a storage node without a holder, and for an
 * address that names no machine.
 */
export function machineOf(to: Address, state: ClusterState): MachineId | undefined {
  const { role, id } = parseAddress(to);
  if (role === 'storage') return state.stores[id]?.machine;
  if (role === 'cache') return machineOfWorker(id);
  if (role === 'executor') return machineOfWorker(parseAddress(id).role);
  return isOnEveryMachine(role) && id !== '' ? id : undefined;
}

/** The address that a role has on its own machine. */
export function localAddressOf(address: Address): Address {
  const { role } = parseAddress(address);
  return isOnEveryMachine(role) ? role : address;
}

/** Qualifies an outgoing message's reply address, so that replies are routed back to `machine`. */
export const sentFrom = (machine: MachineId, message: RoleMessage): RoleMessage =>
  'from' in message && typeof message.from === 'string' && isOnEveryMachine(message.from)
    ? { ...message, from: `${message.from}/${machine}` }
    : message;
