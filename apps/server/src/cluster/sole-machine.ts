/**
 * The machines of a single server: it is `m1`, holds the controller and every storage node, and its lease
 * never ends.
 */
import { machineIdOf, type StorageId } from '@stormglass/core';
import { type Machines, type Peers, PeerUnreachable } from '@stormglass/control';
import { type ClusterView, CONTROLLER, PROTOCOL_VERSION } from '@stormglass/runtime';

import { releaseOf } from './release.ts';

const SELF = machineIdOf(1);
const NO_WAITS = { engineMs: 0, storageMs: 0 };

const nothing = (): undefined => undefined;

/** A call goes straight to its handler, without encoding. */
function directPeers(): Peers {
  const handlers = new Map<string, Parameters<Peers['serve']>[1]>();
  return {
    call: async (_machine, topic, body) => {
      const handler = handlers.get(topic);
      if (handler === undefined) throw new PeerUnreachable();
      return handler(body, SELF);
    },
    notify: (_machine, topic, body) => {
      handlers.get(topic)?.(body, SELF);
      return true;
    },
    serve: (topic, handler) => {
      handlers.set(topic, handler);
      return () => void (handlers.get(topic) === handler && handlers.delete(topic));
    },
    onLink: () => nothing,
  };
}

/** @param originMs when `at` of events was 0, in milliseconds since 1970 */
export function soleMachine(storageNodes: readonly StorageId[], originMs: number): Machines {
  const self = { id: SELF, incarnation: 1, address: '', release: releaseOf(), leaseMs: Infinity };
  const view: ClusterView = {
    epoch: 1,
    generation: 1,
    originMs,
    protocol: PROTOCOL_VERSION,
    machines: [{ ...self, state: 'ready', running: 0, busy: 0 }],
    holders: new Map([CONTROLLER, ...storageNodes].map((id) => [id, { machine: SELF, term: 1 }])),
  };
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
    isIsolated: () => false,
    isLinked: () => true,
    isQuiet: () => false,
    backlogBytes: () => 0,
    peers: directPeers(),
    engine: nothing,
    isStopping: () => false,
    stop: nothing,
    kill: nothing,
  };
}
