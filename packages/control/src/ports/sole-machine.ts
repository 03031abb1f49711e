/**
 * The machines of a single server: it is `m1`, holds the controller and every storage node, and its lease
 * never ends.
 */
import { machineIdOf, type StorageId } from '@stormglass/core';
import { type ClusterView, CONTROLLER, PROTOCOL_VERSION } from '@stormglass/runtime';
import { Calls } from './calls.ts';
import type { Machines } from './machines.ts';
import { type Peers, PeerUnreachable } from './peers.ts';
import type { ControlPorts } from './ports.ts';

const SELF = machineIdOf(1);
const NO_WAITS = { engineMs: 0, storageMs: 0 };

const nothing = (): undefined => undefined;

const NOBODY: Peers = {
  call: () => Promise.reject(new PeerUnreachable()),
  notify: () => false,
  serve: () => nothing,
  onLink: () => nothing,
};

/** @param originMs when `at` of events was 0, in milliseconds since 1970 */
export function soleMachine(
  storageNodes: readonly StorageId[],
  originMs: number,
  ports: ControlPorts,
  release: string,
): Machines {
  const self = { id: SELF, incarnation: 1, address: '', release, leaseMs: Infinity };
  const view: ClusterView = {
    epoch: 1,
    generation: 1,
    originMs,
    protocol: PROTOCOL_VERSION,
    machines: [{ ...self, state: 'ready', running: 0, busy: 0 }],
    holders: new Map([CONTROLLER, ...storageNodes].map((id) => [id, { machine: SELF, term: 1 }])),
  };
  let isStopping = false;
  return {
    self: SELF,
    incarnation: self.incarnation,
    isAlone: true,
    view: () => view,
    onChange: () => nothing,
    controller: () => SELF,
    hasLease: () => true,
    waits: () => NO_WAITS,
    isRunning: () => false,
    hasShare: () => true,
    isIsolated: () => false,
    isLinked: () => true,
    isQuiet: () => false,
    backlogBytes: () => 0,
    peers: NOBODY,
    calls: new Calls(() => SELF, undefined, ports),
    engine: nothing,
    isStopping: () => isStopping,
    // Only sets the flag. The process shuts the server down once the work in progress has finished.
    stop: () => void (isStopping = true),
    kill: nothing,
  };
}
