/**
 * Sends a call's `cloud.flush()` and `cloud.commit()` to the scheduler, which performs them.
 */
import {
  type Capsule,
  emptySession,
  type Failure,
  isValidating,
  type Key,
  recordFlush,
  undroppable,
  writesToCommit,
} from '@stormglass/core';
import { REQUEST_RETRY_MS } from '../../limits.ts';
import { Requests } from '../../messaging/requests.ts';
import type { CloudReply } from '../../ports/function-host.ts';
import type { Ports } from '../../ports/ports.ts';
import type { Cancel } from '../../ports/timers.ts';
import type { Address } from '../../ports/transport.ts';
import { cacheAddress, SCHEDULER } from '../../protocol/address.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import { FlushedWrites } from '../attempt/flushed-writes.ts';
import { awaited, type Call } from '../attempt/local-attempt.ts';
import { CallCommits } from './call-commits.ts';
import { mentionsWrite } from './read-transactions.ts';

type Flush = MessageOf<'scheduler.flush'>;
type Reply = (reply: CloudReply) => void;

export const FLUSH_NOT_SERIALIZABLE: Failure = {
  type: 'not-serializable',
  detail:
    'cloud.flush cannot be used at serializable, which is the default level, or after cloud.update or ' +
    'cloud.putIfAbsent: such writes commit only once the run is validated. Call cloud.commit() instead, or ' +
    'give the function a weaker level, such as "consistency": "lww".',
};

interface FlushesOptions {
  readonly ports: Ports;
  readonly address: Address;
  readonly incarnation: number;
  /** The timers that are cancelled when the call ends. */
  readonly cancelsOf: (call: Call) => Set<Cancel>;
}

export class Flushes {
  readonly #options: FlushesOptions;
  readonly #requests: Requests<Failure | undefined>;

  constructor(options: FlushesOptions) {
    this.#options = options;
    this.#requests = new Requests(options.ports, options.incarnation);
  }

  flush(call: Call, reply: Reply): void {
    if (isValidating(call.session)) {
      reply({ status: 'refused', failure: FLUSH_NOT_SERIALIZABLE });
      return;
    }
    const flushedWrites = (call.flushedWrites ??= new FlushedWrites(
      call.session,
      (call.local.flushed ??= new Map()),
    ));
    const session = flushedWrites.withoutFlushed(undroppable(call.session));
    const isForResponse = call.stream?.hasSent === true && { isForResponse: true };
    this.#send(call, { session: flushedWrites.toSend(session), ...isForResponse }, (failure) => {
      if (failure === undefined) flushedWrites.noteDurable(session, call.session);
      // After `unavailable` the outcome is unknown, and a write that may be durable cannot be dropped.
      if (failure === undefined || failure.type === 'unavailable')
        call.session = recordFlush(call.session, session);
      reply(failure === undefined ? { status: 'done' } : { status: 'refused', failure });
    });
  }

  /** @param isForResponse the commit precedes an early response, and the function did not ask for it */
  commit(call: Call, reply: Reply, line: number | undefined, isForResponse = false): void {
    const keepsReads = isForResponse && mentionsWrite(call.definition) && { keepsReads: true };
    call.commits ??= new CallCommits(call);
    call.commits.commit(reply, (session, then) =>
      this.#commit(call, { session, line, ...keepsReads }, () => {
        if (isForResponse) call.transactions?.onCommittedForResponse(session);
        then();
      }),
    );
  }

  /** Lets the cache forget the versions that the attempt has read, and gives it the committed writes. */
  unpin(call: Call, committed: [Key, Capsule][] = []): void {
    const { invocation, attempt, trace } = call.local;
    const message = { type: 'cache.committed', invocation, attempt, committed, trace } as const;
    this.#options.ports.transport.send(cacheAddress(call.worker), message);
  }

  /**
   * Calls `then` when the uncommitted writes that the call has read are durable. An empty flush waits for
   * exactly that.
   */
  afterEarlyReads(call: Call, then: () => void): void {
    if (call.session.commitsAfter === undefined) then();
    else this.#flushNothing(call, then);
  }

  /** Like {@link afterEarlyReads}, for the attempt's early values, which the scheduler already tracks. */
  afterEarlyValues(call: Call, then: () => void): void {
    this.#flushNothing(call, () => {
      call.local.earlyStatus = 'durable';
      then();
    });
  }

  onFlushed({ flush, failure }: MessageOf<'executor.flushed'>): void {
    this.#requests.onReply(flush, failure);
  }

  #flushNothing(call: Call, then: () => void): void {
    const { invocation, attempt, level, commitsAfter = [] } = call.session;
    const session = { ...emptySession(invocation, attempt, level), commitsAfter };
    this.#send(call, { session }, then);
  }

  #commit(
    call: Call,
    fields: Pick<Flush, 'session' | 'line' | 'keepsReads'>,
    then: () => void,
  ): void {
    this.#send(call, { ...fields, isCommit: true }, () => {
      this.unpin(call, [...writesToCommit(fields.session)]);
      then();
    });
  }

  #send(
    call: Call,
    fields: Pick<Flush, 'session' | 'isForResponse' | 'isCommit' | 'keepsReads' | 'line'>,
    then: (failure: Failure | undefined) => void,
  ): void {
    const { invocation, attempt } = call.local;
    const { ports, address: from } = this.#options;
    const flush = this.#requests.nextNumber();
    const message = {
      type: 'scheduler.flush',
      invocation,
      attempt,
      node: call.path,
      from,
      flush,
      ...fields,
    } as const;
    const cancel = (): void => this.#requests.cancel(flush);
    const cancels = this.#options.cancelsOf(call).add(cancel);
    this.#requests.start(
      flush,
      () => ports.transport.send(SCHEDULER, message),
      awaited(call, (failure) => {
        cancels.delete(cancel);
        then(failure);
      }),
      { retryMs: REQUEST_RETRY_MS },
    );
  }
}
