/**
 * One defect in each of the four layers that let a request go out once
 * (docs/internals/runs.md#requests-of-functions).
 */
import type { CallListener, FunctionCall, Ports } from '@stormglass/runtime';
import type { Plant } from '../cluster/planted.ts';
import { NONCE_HEADER } from '../world/payments.ts';
import type { Defect } from './defect.ts';

export const withCalls =
  (change: (call: FunctionCall, listener: CallListener) => [FunctionCall, CallListener]): Plant =>
  () => ({
    host: (host) => ({
      start: (call, listener) => host.start(...change(call, listener)),
      cancel: (id) => host.cancel(id),
      pinnedFunctions: () => host.pinnedFunctions(),
      close: () => host.close(),
    }),
  });

export const withPorts =
  (change: (ports: Ports) => Partial<Ports>): Plant =>
  () => ({
    server: (options, create) =>
      create({ ...options, ports: { ...options.ports, ...change(options.ports) } }),
  });

const defect = (name: string, source: string, what: string, plant: Plant): Defect => ({
  ...{ name, source, what, plant },
  level: 'lww',
  hasOrders: true,
});

export const paymentDefects: readonly Defect[] = [
  defect(
    'request-without-locks',
    'FETCH6',
    'an unsafe request leaves while other runs may still update what its call has read',
    withPorts(({ transport }) => ({
      transport: {
        send: (to, message) =>
          transport.send(
            to,
            message.type === 'storage.lock' && message.ifFree ? { ...message, keys: [] } : message,
          ),
      },
    })),
  ),
  defect(
    'header-makes-new',
    'FETCH1',
    'a header that differs makes a request a new one',
    withCalls((call, listener) => [
      call,
      {
        ...listener,
        request: (asked, reply) => {
          if (asked.type !== 'fetch') return listener.request(asked, reply);
          const { request } = asked;
          const url = `${request.url}#${new Map(request.headers).get(NONCE_HEADER)}`;
          return listener.request({ ...asked, request: { ...request, url } }, reply);
        },
      },
    ]),
  ),
  defect(
    'key-of-attempt',
    'FETCH8',
    'each attempt of a call has another idempotency key',
    withCalls((call, listener) => [{ ...call, firstRun: call.id }, listener]),
  ),
  defect(
    'silent-repeat',
    'FETCH9',
    'a run that has sent a request twice gets no mark',
    withPorts(({ transport }) => ({
      transport: {
        send: (to, message) =>
          transport.send(
            to,
            message.type === 'scheduler.outbound-ended'
              ? { ...message, findings: undefined }
              : message,
          ),
      },
    })),
  ),
];
