/**
 * Defects of a storage node that counts on restarting with all others, and on a single gateway.
 */
import { covers, joinClocks, type Key, type VectorClock, versionOf } from '@stormglass/core';
import type { Ports, RoleMessage } from '@stormglass/runtime';
import type { Interceptor, Planted } from '../cluster/planted.ts';
import type { Defect } from './defect.ts';

/** The node gets the answer to some of its requests immediately, and their recipients hear nothing. */
const answering =
  (answerTo: (request: RoleMessage, to: string) => RoleMessage | undefined) =>
  (ports: Ports): Interceptor => ({
    ports: {
      ...ports,
      transport: {
        send: (to, message) => {
          const answer = answerTo(message, to);
          if (answer === undefined || !('from' in message)) ports.transport.send(to, message);
          else ports.transport.send(message.from, answer);
        },
      },
    },
    // Without a reopening, no coordinator learns the node's term.
    receive: (message, pass) =>
      pass(message.type === 'storage.prepare' ? { ...message, ownerTerm: Infinity } : message),
  });

/** Takes the condition off a write if one that covers it has reached the key's owner. */
function skippingCovered(): Planted['machine'] {
  const arrived = new Map<Key, VectorClock>();
  const skip = (message: RoleMessage): RoleMessage => {
    if (message.type !== 'storage.merge' || message.conditions === undefined) return message;
    const isCovered = message.writes.every(([key, capsule]) => {
      const [before, version] = [arrived.get(key), versionOf(capsule)];
      arrived.set(key, before === undefined ? version : joinClocks(before, version));
      return before !== undefined && covers(before, version);
    });
    return isCovered ? { ...message, conditions: undefined } : message;
  };
  return ({ roles, network, ...options }, create) =>
    create({
      ...options,
      roles: {
        ...roles,
        add: (role) =>
          roles.add(
            role.address.startsWith('storage/')
              ? { ...role, receive: (message) => role.receive(skip(message)) }
              : role,
          ),
      },
      network: {
        ...network,
        open: (self, key, listener) =>
          network.open(self, key, {
            ...listener,
            onMessage: (from, to, message) => listener.onMessage(from, to, skip(message)),
          }),
      },
    });
}

export const takeOverDefects: readonly Defect[] = [
  {
    name: 'no-reopen',
    source: 'STO25',
    what: 'a storage node that restarts alone takes writes without its promises',
    level: 'causal',
    isRare: true,
    plant: () => ({
      interceptStorage: answering((message, from) =>
        message.type === 'storage.reopen'
          ? { type: 'storage.reopened', request: message.request, from, term: 0 }
          : undefined,
      ),
    }),
  },
  {
    name: 'early-stable',
    source: 'STO29',
    what: 'a storage node that restarts alone reports versions as stable before it knows all caches',
    level: 'causal',
    isRare: true,
    plant: () => ({
      interceptStorage: answering((message) =>
        message.type === 'scheduler.list-caches'
          ? { type: 'storage.caches', request: message.request, caches: [] }
          : undefined,
      ),
    }),
  },
  {
    name: 'covered-condition',
    source: 'STO27',
    what: 'If-Match is skipped for a write that the key covers',
    level: 'lww',
    hasMachines: true,
    plant: () => ({ machine: skippingCovered() }),
  },
];
