/**
 * The requests that nested calls send to the scheduler. They resolve the callee of `cloud.invoke` or the
 * target of `cloud.start`, load the item results of earlier segments, and ask for permission to begin under a
 * shield or in a limited space. A call also reports a `lattice-mismatch` here, and its result for its run's
 * request log.
 */
import {
  type CallId,
  type DagNode,
  type EncodedValue,
  type ExecutorId,
  fail,
  type FunctionDefinition,
  type Parameter,
  type Result,
  type SentList,
  succeed,
} from '@stormglass/core';
import { LOGGED_RESULTS_LENGTH_MAX, REQUEST_RETRY_MS } from '../../limits.ts';
import { Requests } from '../../messaging/requests.ts';
import type { Ports } from '../../ports/ports.ts';
import { executorAddress, SCHEDULER } from '../../protocol/address.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import type { LoadedParts } from '../../protocol/values/item-results.ts';
import type { Callees, Definitions } from '../attempt/callees.ts';
import type { Call, LocalAttempt } from '../attempt/local-attempt.ts';
import type { ReplayAnswer, ReplayAsk } from '../../protocol/values/replay.ts';

/** A function or DAG that `cloud.invoke` runs like a node. */
export interface Invoked {
  readonly node: DagNode;
  readonly callees: Callees;
}

type Reply = MessageOf<
  | 'executor.resolved'
  | 'executor.call-counted'
  | 'executor.start-checked'
  | 'executor.parts-loaded'
  | 'executor.sent-list'
  | 'executor.noted'
  | 'executor.replayed'
>;
type Request = MessageOf<
  'scheduler.resolve' | 'scheduler.count-call' | 'scheduler.check-start' | 'scheduler.outbound'
>;
type Take<Answer> = (answer: Result<Answer>) => void;

/** Caches answers, so that an attempt asks only once for each name. */
class Answers<Answer> {
  /** For each name, the answer or the callbacks that are waiting for it. */
  readonly #known = new WeakMap<LocalAttempt, Map<string, Result<Answer> | Take<Answer>[]>>();

  get(
    local: LocalAttempt,
    name: string,
    ask: (then: Take<Answer>) => void,
    then: Take<Answer>,
  ): void {
    const byName = this.#known.get(local) ?? new Map<string, Result<Answer> | Take<Answer>[]>();
    this.#known.set(local, byName);
    const known = byName.get(name);
    if (Array.isArray(known)) known.push(then);
    else if (known !== undefined) then(known);
    else {
      const waiting = [then];
      byName.set(name, waiting);
      ask((answer) => {
        byName.set(name, answer);
        for (const take of waiting) take(answer);
      });
    }
  }
}

interface SchedulerRequestsOptions {
  readonly ports: Ports;
  readonly executor: ExecutorId;
  readonly incarnation: number;
  readonly definitions: Definitions;
}

export class SchedulerRequests {
  readonly #options: SchedulerRequestsOptions;
  readonly #requests: Requests<Reply>;
  readonly #invoked = new Answers<Invoked>();
  readonly #started = new Answers<readonly Parameter[]>();
  readonly #shielded = new Answers<undefined>();
  readonly #mismatches = new Answers<undefined>();

  constructor(options: SchedulerRequestsOptions) {
    this.#options = options;
    this.#requests = new Requests(options.ports, options.incarnation);
  }

  onReply(reply: Reply): void {
    // Keep the definitions even if the attempt has ended, since the scheduler counts them as sent.
    if ('outcome' in reply && 'definitions' in reply.outcome)
      this.#options.definitions.add(reply.outcome.definitions);
    this.#requests.onReply(reply.request, reply);
  }

  close(): void {
    this.#requests.close();
  }

  /** `then` does not run if the call exceeds the space's limit. */
  count(local: LocalAttempt, id: CallId, then: () => void): void {
    this.#send(local, { type: 'scheduler.count-call', ...this.#fieldsOf(local, id) }, then);
  }

  resolve(local: LocalAttempt, caller: CallId, name: string, then: Take<Invoked>): void {
    this.#invoked.get(local, name, (take) => this.#ask(local, caller, { name }, take), then);
  }

  /** The parameters of the function or DAG that a `cloud.start` names. */
  parametersOf(
    local: LocalAttempt,
    caller: CallId,
    name: string,
    then: Take<readonly Parameter[]>,
  ): void {
    const ask = (take: typeof then): void =>
      this.#send(
        local,
        { type: 'scheduler.check-start', ...this.#fieldsOf(local, caller), name },
        (reply) => {
          if (reply.type !== 'executor.start-checked') return;
          const { outcome } = reply;
          take('failure' in outcome ? fail(outcome.failure) : succeed(outcome.parameters));
        },
      );
    this.#started.get(local, name, ask, then);
  }

  /** The scheduler passes it on to the gateway, like a `fetch`. */
  loadParts(
    local: LocalAttempt,
    list: CallId,
    parts: string[],
    then: (loaded: LoadedParts) => void,
  ): void {
    const ask = { type: 'parts', parts } as const;
    this.#send(
      local,
      { type: 'scheduler.outbound', ...this.#fieldsOf(local, list), ask },
      (reply) => {
        if (reply.type === 'executor.parts-loaded') then(reply.outcome);
      },
    );
  }

  askSent(
    local: LocalAttempt,
    list: CallId,
    tag: string,
    then: (sent: SentList | undefined) => void,
  ): void {
    const ask = { type: 'sent-list', list: tag } as const;
    this.#send(
      local,
      { type: 'scheduler.outbound', ...this.#fieldsOf(local, list), ask },
      (reply) => {
        if (reply.type === 'executor.sent-list') then(reply.list);
      },
    );
  }

  /**
   * `then` runs once cancellations can no longer end the segment. It never runs if a cancellation came first.
   */
  shield(local: LocalAttempt, node: CallId, then: () => void): void {
    const ask = (take: Take<undefined>): void =>
      this.#send(
        local,
        { type: 'scheduler.outbound', ...this.#fieldsOf(local, node), ask: { type: 'shield' } },
        () => take(succeed(undefined)),
      );
    this.#shielded.get(local, '', ask, then);
  }

  /** `then` runs once the scheduler knows that it must not validate the attempt in the past. */
  tellMismatch(local: LocalAttempt, path: string, then: () => void): void {
    const ask = (take: Take<undefined>): void =>
      this.#send(
        local,
        {
          type: 'scheduler.outbound',
          ...this.#fieldsOf(local, { path }),
          ask: { type: 'mismatch' },
        },
        () => take(succeed(undefined)),
      );
    this.#mismatches.get(local, '', ask, then);
  }

  /** `then` runs once the server has the result of a call that has made an unsafe request. */
  tellResult(call: Call, value: EncodedValue | undefined, then: () => void): void {
    if (value === undefined || value.length > LOGGED_RESULTS_LENGTH_MAX) return then();
    const ask = { type: 'returned', value } as const;
    const fields = this.#fieldsOf(call.local, call);
    return this.#send(call.local, { type: 'scheduler.outbound', ...fields, ask }, then);
  }

  /**
   * `then` runs once the repeat guard knows that this try replaces the earlier tries, whose requests it might
   * never repeat.
   */
  tellNextTry(local: LocalAttempt, call: CallId, then: () => void): void {
    const ask = { type: 'next-try', call: call.name } as const;
    this.#send(local, { type: 'scheduler.outbound', ...this.#fieldsOf(local, call), ask }, then);
  }

  askReplay(
    local: LocalAttempt,
    path: string,
    ask: ReplayAsk,
    then: (answer: ReplayAnswer) => void,
  ): void {
    const fields = this.#fieldsOf(local, { path });
    this.#send(local, { type: 'scheduler.outbound', ...fields, ask }, (reply) => {
      if (reply.type === 'executor.replayed') then(reply.answer);
    });
  }

  #ask(
    local: LocalAttempt,
    caller: CallId,
    asked: Pick<MessageOf<'scheduler.resolve'>, 'name' | 'hasLostDefinitions'>,
    then: Take<Invoked>,
  ): void {
    const { executor, definitions } = this.#options;
    const fields = { ...this.#fieldsOf(local, caller), ...asked, executor };
    this.#send(local, { type: 'scheduler.resolve', ...fields }, (reply) => {
      if (reply.type !== 'executor.resolved') return;
      const { outcome } = reply;
      if ('failure' in outcome) {
        then(fail(outcome.failure));
        return;
      }
      const functions = new Map<string, FunctionDefinition>();
      for (const name of outcome.versions.keys()) {
        const found = definitions.find(local.space, name, outcome.versions);
        if ('missing' in found) {
          this.#ask(local, caller, { ...asked, hasLostDefinitions: true }, then);
          return;
        }
        functions.set(name, found);
      }
      const { name } = asked;
      const node =
        outcome.subDags === undefined ? { id: name, function: name } : { id: name, dag: name };
      then(succeed({ node, callees: { functions, subDags: outcome.subDags } }));
    });
  }

  #fieldsOf({ invocation, attempt }: LocalAttempt, { path }: Pick<CallId, 'path'>) {
    const from = executorAddress(this.#options.executor);
    return { request: this.#requests.nextNumber(), from, invocation, attempt, node: path };
  }

  #send(local: LocalAttempt, message: Request, then: (reply: Reply) => void): void {
    const cancel = (): void => this.#requests.cancel(message.request);
    local.cancels.add(cancel);
    const onReply = (reply: Reply): void => {
      local.cancels.delete(cancel);
      then(reply);
    };
    this.#requests.send(SCHEDULER, message, onReply, { retryMs: REQUEST_RETRY_MS });
  }
}
