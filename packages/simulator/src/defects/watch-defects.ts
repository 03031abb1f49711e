/**
 * Defects in how storage serves the watches of keys (docs/internals/protocol.md#watches).
 */
import type { CapsuleOrAbsent, Key } from '@stormglass/core';
import type { Interceptor, Plant } from '../cluster/planted.ts';
import type { Defect } from './defect.ts';

const withoutNotices: Plant = () => ({
  interceptStorage: (ports): Interceptor => {
    const send: typeof ports.transport.send = (to, message) => {
      if (message.type !== 'watch-notice') ports.transport.send(to, message);
    };
    return { ports: { ...ports, transport: { send } }, receive: (message, pass) => pass(message) };
  },
});

/** The third read of a watched key gets what the first one got. */
const withOldState: Plant = () => ({
  interceptStorage: (ports): Interceptor => {
    const reads = new Set<string>();
    const served = new Map<Key, readonly CapsuleOrAbsent[]>();
    const send: typeof ports.transport.send = (to, message) => {
      if (message.type !== 'storage.get-result' || !reads.has(`${to} ${message.request}`)) {
        ports.transport.send(to, message);
        return;
      }
      const states = [...(served.get(message.key) ?? []), message.found];
      served.set(message.key, states);
      const found = (states.length === 3 ? states[0] : undefined) ?? message.found;
      ports.transport.send(to, { ...message, found });
    };
    const receive: Interceptor['receive'] = (message, pass) => {
      if (message.type === 'storage.get' && message.isWatch === true)
        reads.add(`${message.from} ${message.request}`);
      pass(message);
    };
    return { ports: { ...ports, transport: { send } }, receive };
  },
});

export const watchDefects: readonly Defect[] = [
  {
    name: 'watch-without-notices',
    source: 'watches',
    what: 'storage tells no gateway that a watched key has changed',
    level: 'lww',
    hasRequests: true,
    plant: withoutNotices,
  },
  {
    name: 'watch-goes-back',
    source: 'watches',
    what: 'a watch gets an older state after a newer one',
    level: 'lww',
    hasRequests: true,
    plant: withOldState,
  },
];
