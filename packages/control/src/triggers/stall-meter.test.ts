import { memoryStore } from '@stormglass/runtime';
import { expect, test } from 'vitest';
import { Calls } from '../ports/calls.ts';
import { type PeerHandler, PeerUnreachable } from '../ports/peers.ts';
import { untilIdle } from '../testkit/manual-clock.ts';
import { makeTestPorts } from '../testkit/test-ports.ts';
import { probeCluster, serveProbes } from './stall-meter.ts';

/** Three machines, with m1 as the controller. Calls hang on a cut link, and fail on a broken link. */
function startThree({ stateOfThird = 'ready' } = {}) {
  const { ports } = makeTestPorts();
  const handlers = new Map<string, PeerHandler>();
  const links = new Map<string, () => Promise<void>>();
  const view = () => ({
    machines: ['ready', 'ready', stateOfThird].map((state, at) => ({ id: `m${at + 1}`, state })),
  });
  const [machines] = view().machines.map(({ id: self }) => {
    const call = async (to: string, name: string, body: unknown) => {
      await links.get([self, to].toSorted().join('-'))?.();
      const handler = handlers.get(`${to} ${name}`);
      if (handler === undefined) throw new PeerUnreachable();
      return handler(body, self);
    };
    const serve = (name: string, handler: PeerHandler) => {
      handlers.set(`${self} ${name}`, handler);
      return () => void handlers.delete(`${self} ${name}`);
    };
    const calls = new Calls(() => self, { call, serve, notify: () => false }, ports);
    const machine = { self, view, calls, store: memoryStore() };
    serveProbes(machine, new AbortController().signal);
    return machine;
  });
  return { links, probe: () => probeCluster({ machines, ownStore: memoryStore() }) };
}

const broken = () => Promise.reject(new PeerUnreachable());

test.each(['m1-m2', 'm1-m3', 'm2-m3'])('a probe waits while the link %s is cut', async (link) => {
  const { links, probe } = startThree();
  const healed = Promise.withResolvers<void>();
  links.set(link, () => healed.promise);
  const probing = probe();
  expect(await Promise.race([probing, untilIdle().then(() => 'waits')])).toBe('waits');
  healed.resolve();
  expect(await probing).toBe(true);
});

test.each([
  ['ready', false],
  ['draining', false],
  ['joining', true],
])('with a broken link to a machine that is %s, a probe gives %s', async (stateOfThird, isWell) => {
  const { links, probe } = startThree({ stateOfThird });
  links.set('m2-m3', broken);
  expect(await probe()).toBe(isWell);
});
