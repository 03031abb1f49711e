/**
 * Holds a timeout back until the scheduler has confirmed it (docs/internals/scheduling.md#process-pauses).
 * Only the scheduler knows whether the server was paused, and a retry or an error edge must not catch a
 * timeout that the platform caused.
 */
import { type NodeId, outerPathsOf } from '@stormglass/core';
import { REQUEST_RETRY_MS } from '../../limits.ts';
import { Requests } from '../../messaging/requests.ts';
import type { Ports } from '../../ports/ports.ts';
import type { Address } from '../../ports/transport.ts';
import { SCHEDULER } from '../../protocol/address.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import { type Abort, type CallEnd, STOPPED } from './call-end.ts';
import type { LocalAttempt } from './local-attempt.ts';

/** The fields have the same meaning as in `scheduler.timed-out`. */
export interface TimeOut extends Pick<
  MessageOf<'scheduler.timed-out'>,
  'spanUs' | 'stalledUs' | 'ownStalledUs' | 'cutShortUs'
> {
  readonly node: NodeId;
  readonly mayHaveWaited: boolean;
}

export class Timeouts {
  readonly #ports: Ports;
  readonly #from: Address;
  readonly #requests: Requests<undefined>;

  constructor(ports: Ports, from: Address, incarnation: number) {
    this.#ports = ports;
    this.#from = from;
    this.#requests = new Requests(ports, incarnation);
  }

  /** `then` gets `end`, possibly before this returns. It does not run if the attempt restarts. */
  confirm(
    local: LocalAttempt,
    timeOut: TimeOut,
    end: CallEnd,
    then: (end: CallEnd) => void,
  ): Abort | undefined {
    const { mayHaveWaited, ...times } = timeOut;
    const isOwn = !mayHaveWaited && times.cutShortUs + times.stalledUs === 0;
    if (isOwn || end.outcome.status !== 'failed') {
      then(end);
      return undefined;
    }
    const { invocation, attempt, processPauseBeforeUs } = local;
    const request = this.#requests.nextNumber();
    const cancel = (): void => this.#requests.cancel(request);
    const finish = (result: CallEnd): void => {
      local.cancels.delete(cancel);
      then(result);
    };
    const workerStillUs = (this.#ports.processPauseUs?.() ?? 0) - processPauseBeforeUs;
    const header = { request, from: this.#from, invocation, attempt };
    local.cancels.add(cancel);
    this.#requests.send(
      SCHEDULER,
      { type: 'scheduler.timed-out', ...header, ...times, ...(mayHaveWaited && { workerStillUs }) },
      () => finish(end),
      { retryMs: REQUEST_RETRY_MS },
    );
    return () => {
      if (!this.#requests.isPending(request)) return;
      cancel();
      finish({ ...end, outcome: STOPPED });
    };
  }

  onStands({ request }: MessageOf<'executor.timeout-stands'>): void {
    this.#requests.onReply(request, undefined);
  }
}

/**
 * The longest total time that any running call has waited for storage. A callee's wait also costs its caller
 * time.
 */
export const stallsIn = ({ calls }: LocalAttempt): number =>
  calls.values().reduce((most, { timer }) => Math.max(most, timer.stallsUs()), 0);

/** Like {@link stallsIn}, for the call at this path and the calls within it. */
export const stallsWithin = ({ calls }: LocalAttempt, outer: string): number =>
  calls
    .values()
    .filter(({ path }) => path === outer || outerPathsOf(path).includes(outer))
    .reduce((most, { timer }) => Math.max(most, timer.stallsUs()), 0);
