/**
 * Defects in how storage answers a client's gets, scans and puts
 * (docs/internals/protocol.md#requests-for-keys).
 */
import { CLIENT, type MessageOf, parseAddress, type RoleMessage } from '@stormglass/runtime';
import type { Interceptor, Plant } from '../cluster/planted.ts';
import type { Defect } from './defect.ts';

const isOfClient = ({ from }: { readonly from: string }): boolean =>
  parseAddress(from).role === CLIENT;

const withReceived =
  (change: (message: RoleMessage) => RoleMessage): Plant =>
  () => ({
    interceptStorage: (ports) => ({ ports, receive: (message, pass) => pass(change(message)) }),
  });

/** The owner takes a write once more, without its condition, after it has refused it. */
const refusedAndApplied: Plant = () => ({
  interceptStorage: (ports): Interceptor => {
    const conditional = new Map<string, () => void>();
    const send: typeof ports.transport.send = (to, message) => {
      ports.transport.send(to, message);
      if (message.type !== 'storage.write-result' || message.failure === undefined) return;
      const apply = conditional.get(`${to} ${message.request}`);
      conditional.delete(`${to} ${message.request}`);
      if (apply !== undefined) ports.timers.after(0, apply);
    };
    const receive: Interceptor['receive'] = (message, pass) => {
      if (message.type === 'storage.merge' && message.conditions !== undefined) {
        const plain: MessageOf<'storage.merge'> = { ...message, conditions: undefined, request: 0 };
        conditional.set(`${message.from} ${message.request}`, () => pass(plain));
      }
      pass(message);
    };
    return { ports: { ...ports, transport: { send } }, receive };
  },
});

export const requestDefects: readonly Defect[] = [
  {
    name: 'get-without-collect',
    source: 'STO41',
    what: "the owner answers a client's get without asking the replicas",
    level: 'lww',
    hasReplicas: true,
    hasRequests: true,
    plant: withReceived((message) =>
      message.type === 'storage.get' && isOfClient(message) ? { ...message, isAny: true } : message,
    ),
  },
  {
    name: 'refused-and-applied',
    source: 'conditions',
    what: 'a conditional put takes effect although it is answered 412',
    level: 'lww',
    hasRequests: true,
    plant: refusedAndApplied,
  },
];
