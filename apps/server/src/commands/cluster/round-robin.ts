/**
 * The load balancer of a local cluster: each request and each WebSocket goes to the next machine that is
 * ready.
 */
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Duplex } from 'node:stream';
import { setTimeout as delay } from 'node:timers/promises';
import { must } from '@stormglass/core';
import { isRead } from '../../api/forwarding/destination.ts';
import { Forwarder } from '../../api/forwarding/forwarder.ts';
import { writeProblem } from '../../http/answer.ts';
import { problemFor } from '../../http/problem-document.ts';
import type { LocalMachine } from './local-machine.ts';

type Target = Pick<LocalMachine, 'state' | 'connect'>;

const MACHINE_WAIT_MS = 15_000;
const LOOK_MS = 25;

const NO_MACHINE =
  'No machine of the cluster is running. This request had no effect; try again in a moment.';
const MACHINE_GONE =
  'The machine became unavailable while it was handling this request, which may have taken ' +
  'effect. Try again in a moment.';

interface RoundRobin {
  readonly route: (request: IncomingMessage, response: ServerResponse) => void;
  readonly upgrade: (request: IncomingMessage, socket: Duplex, head: Buffer) => void;
}

/** A request has died with the machine at `index`, after `tookMs`. */
type OnCutOff = (request: IncomingMessage, index: number, tookMs: number) => void;

export function makeRoundRobin(machines: readonly Target[], onCutOff: OnCutOff): RoundRobin {
  const byName = new Map(machines.map((machine, index) => [`m${index + 1}`, machine]));
  const forwarder = new Forwarder({
    openTunnel: (name) => must(byName.get(name), 'only these names are picked').connect(),
  });
  let turn = 0;
  const pick = (): string | undefined => {
    const inState = (wanted: Target['state']): string[] =>
      [...byName].flatMap(([name, { state }]) => (state === wanted ? [name] : []));
    const ready = inState('ready');
    // Without the engine no machine is ready, and each can say so itself.
    const names = ready.length > 0 ? ready : inState('unready');
    turn += 1;
    return names[turn % names.length];
  };
  /** Resolves to false if `attempt` has not succeeded in time. */
  const tryMachines = async (attempt: (name: string) => Promise<boolean>): Promise<boolean> => {
    for (const endMs = performance.now() + MACHINE_WAIT_MS; performance.now() < endMs;) {
      const name = pick();
      if (name !== undefined && (await attempt(name))) return true;
      await delay(LOOK_MS);
    }
    return false;
  };
  const pass = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    const sinceMs = performance.now();
    const isOver = await tryMachines(async (name) => {
      const outcome = response.closed ? 'over' : await forwarder.forward(name, request, response);
      if (outcome !== 'unanswered') return outcome === 'over';
      if (isRead(request)) return false;
      writeProblem(response, problemFor('unavailable', MACHINE_GONE));
      onCutOff(request, [...byName.keys()].indexOf(name), performance.now() - sinceMs);
      return true;
    });
    if (!isOver) writeProblem(response, problemFor('unavailable', NO_MACHINE));
  };
  const passUpgrade = async (
    request: IncomingMessage,
    socket: Duplex,
    head: Buffer,
  ): Promise<void> => {
    // Without a listener, a client that gives up would end the process.
    socket.on('error', () => socket.destroy());
    const isOver = await tryMachines((name) =>
      forwarder.forwardUpgrade(name, request, socket, head),
    );
    if (!isOver) socket.destroy();
  };
  return {
    route: (request, response) => void pass(request, response),
    upgrade: (request, socket, head) => void passUpgrade(request, socket, head),
  };
}
