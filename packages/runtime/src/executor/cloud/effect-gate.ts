/**
 * Holds back a call's first effect until the scheduler allows it. The scheduler either promises not to move
 * the attempt any more, or moves it now, before anything has happened that a move would repeat. A flush needs
 * no gate, since the scheduler performs it.
 */
import { REQUEST_RETRY_MS } from '../../limits.ts';
import { Requests } from '../../messaging/requests.ts';
import type { Ports } from '../../ports/ports.ts';
import type { Address } from '../../ports/transport.ts';
import { SCHEDULER } from '../../protocol/address.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import type { Call } from '../attempt/local-attempt.ts';
import { NO_DEPENDENCIES } from '@stormglass/core';
import { basisOf } from '../attempt/request-basis.ts';

type Gate =
  | { readonly status: 'asking'; readonly request: number; readonly held: (() => void)[] }
  | { readonly status: 'open' };

export class EffectGate {
  readonly #from: Address;
  readonly #requests: Requests<undefined>;
  readonly #gates = new Map<Call, Gate>();

  constructor(ports: Ports, from: Address, incarnation: number) {
    this.#from = from;
    this.#requests = new Requests(ports, incarnation);
  }

  /** Runs the call's effects in their order, once they are allowed. If the attempt moves, they never run. */
  whenAllowed(call: Call, effect: () => void): void {
    if (this.#gates.has(call)) {
      this.afterHeld(call, effect);
      return;
    }
    const request = this.#requests.nextNumber();
    const held = [effect];
    this.#gates.set(call, { status: 'asking', request, held });
    const { local, session } = call;
    const { invocation, attempt, locksReads } = local;
    // A conflict would restart the run and deliver the message twice, so from now on the run waits for locks.
    if (locksReads) local.lockedKeys ??= new Set();
    const basis =
      locksReads &&
      (basisOf(local, session) ?? { validated: NO_DEPENDENCIES, written: NO_DEPENDENCIES });
    const message: MessageOf<'scheduler.effect'> = {
      type: 'scheduler.effect',
      request,
      from: this.#from,
      invocation,
      attempt,
      node: call.path,
      ...(basis && { basis }),
    };
    const open = (): void => {
      // A step may add more steps, which run after those already held.
      for (const step of held) step();
      if (this.#gates.has(call)) this.#gates.set(call, { status: 'open' });
    };
    this.#requests.send(SCHEDULER, message, open, { retryMs: REQUEST_RETRY_MS });
  }

  /** Runs `then` behind the call's held effects; immediately if there are none. */
  afterHeld(call: Call, then: () => void): void {
    const gate = this.#gates.get(call);
    if (gate?.status === 'asking') gate.held.push(then);
    else then();
  }

  onAllowed({ request }: MessageOf<'executor.effect-allowed'>): void {
    this.#requests.onReply(request, undefined);
  }

  /** Drops the held effects of a call that has ended. */
  forget(call: Call): void {
    const gate = this.#gates.get(call);
    if (gate?.status === 'asking') this.#requests.cancel(gate.request);
    this.#gates.delete(call);
  }

  close(): void {
    this.#requests.close();
  }
}
