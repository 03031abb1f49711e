/**
 * Defects around values themselves: how versions are merged, and where they are kept.
 */
import {
  type Capsule,
  clocksEqual,
  covers,
  type EncodedValue,
  joinCapsules,
  type Key,
  type LatticeMismatch,
  versionOf,
} from '@stormglass/core';
import type { FunctionHost, Ports } from '@stormglass/runtime';
import type { Interceptor } from '../cluster/planted.ts';
import { type Defect, withDecisions } from './defect.ts';

/**
 * The published merge keeps one clock for a set of values: a dominated set is replaced, concurrent sets
 * are united, and the incoming set wins a tie.
 */
function publishedMerge(held: Capsule, incoming: Capsule): Capsule | LatticeMismatch {
  if (held.kind !== 'register' || incoming.kind !== 'register') return joinCapsules(held, incoming);
  const [a, b] = [versionOf(held), versionOf(incoming)];
  if (clocksEqual(a, b) || covers(b, a)) return incoming;
  if (covers(a, b)) return held;
  const isHeld = new Set(held.writes.map(({ value }) => value));
  const added = incoming.writes.filter(({ value }) => !isHeld.has(value));
  return { kind: 'register', writes: [...held.writes, ...added] };
}

/** As in the published code, the executor memoises reads and never invalidates them. */
function objectCache(host: FunctionHost): FunctionHost {
  const objects = new Map<Key, EncodedValue | undefined>();
  return {
    start: (call, listener) =>
      host.start(call, {
        ...listener,
        request: (request, reply) => {
          if (request.type !== 'get') {
            listener.request(request, reply);
            return;
          }
          const { keys } = request;
          if (keys.every((key) => objects.has(key))) {
            reply({ status: 'values', values: keys.map((key) => objects.get(key)) });
            return;
          }
          listener.request(request, (answer) => {
            if (answer.status === 'values') {
              keys.forEach((key, index) => {
                if (answer.values[index] !== undefined) objects.set(key, answer.values[index]);
              });
            }
            reply(answer);
          });
        },
      }),
    cancel: (id) => host.cancel(id),
    pinnedFunctions: () => host.pinnedFunctions(),
    close: () => host.close(),
  };
}

const REGISTRATION_MS = 100;

/** As in the published code, a cache is subscribed to a key only some time after reading it. */
function lateRegistration(ports: Ports): Interceptor {
  let isRegistering = false;
  return {
    ports: {
      ...ports,
      transport: {
        send: (to, message) => {
          if (!isRegistering || message.type !== 'storage.get-result')
            ports.transport.send(to, message);
        },
      },
    },
    receive: (message, pass) => {
      // Drop registrations too: their version comparison would repair the missed update.
      if (message.type === 'storage.register') return;
      if (message.type !== 'storage.get' || !message.subscribe) {
        pass(message);
        return;
      }
      pass({ ...message, subscribe: false });
      ports.timers.after(REGISTRATION_MS, () => {
        isRegistering = true;
        pass(message);
        isRegistering = false;
      });
    },
  };
}

export const storeDefects: readonly Defect[] = [
  {
    name: 'delta-without-base',
    source: 'LAT13',
    what: 'a cache joins a delta into a version that lacks its base',
    level: 'causal',
    plant: withDecisions({ lacksBase: () => false }),
  },
  {
    name: 'published-merge',
    source: 'T3',
    what: 'one clock for a set of values, merged as published',
    level: 'causal',
    plant: withDecisions({ joinCapsules: publishedMerge }),
  },
  {
    name: 'missed-update',
    source: 'T16',
    what: 'a write between a read and the registration of its key is never pushed',
    level: 'lww',
    plant: () => ({ interceptStorage: lateRegistration }),
  },
  {
    name: 'object-cache',
    source: 'published code',
    what: 'an executor serves what it has read before from memory of its own',
    level: 'causal',
    plant: () => ({ host: objectCache }),
  },
];
