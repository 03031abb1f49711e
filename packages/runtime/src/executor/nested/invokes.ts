/**
 * Serves the `cloud.invoke` requests of one call. A callee is a branch: it begins with its caller's session,
 * and is joined into it when it ends.
 */
import {
  type CallId,
  type EncodedValue,
  type Failure,
  FLOW_LIMITS,
  nestedCallId,
  type ProtocolStrategies,
  type Session,
  undroppable,
} from '@stormglass/core';
import type { CloudReply, CloudRequest } from '../../ports/function-host.ts';
import { reasonOf } from '../../protocol/values/restart-reason.ts';
import { argumentSources } from '../attempt/argument-sources.ts';
import type { CallEnd } from '../attempt/call-end.ts';
import type { CallRunner } from '../call-runner.ts';
import { CallTally } from '../attempt/call-tally.ts';
import { argumentErrorOf, parametersOf } from '../attempt/callees.ts';
import { awaited, type Call, type Callings, OUTERMOST } from '../attempt/local-attempt.ts';
import { type RunStep, Steps } from './frame.ts';
import type { Invoked } from './scheduler-requests.ts';
import { Starts, type StartsOptions } from './starts.ts';
import { deferredOf } from '../attempt/deferred-request.ts';

type Request = Extract<CloudRequest, { type: 'invoke' }>;
type Reply = (reply: CloudReply) => void;

export interface InvokesOptions extends StartsOptions {
  readonly calls: CallRunner;
  readonly strategies: ProtocolStrategies;
  readonly runnerOf: (node: Invoked['node']) => RunStep;
}

export const tooDeep = (name: string): Failure => ({
  type: 'function-failed',
  detail: `With ${name}, calls would be nested more than ${FLOW_LIMITS.nestingMax} levels deep.`,
});

const replyOfFailure = (failure: Failure): CloudReply =>
  failure.type === 'function-failed' && failure.error !== undefined
    ? { status: 'threw', error: failure.error }
    : { status: 'refused', failure };

/**
 * A wrong name or argument is an error in the caller's code. If it goes uncaught, it must not be blamed on
 * the run's request.
 */
function callerErrorReply(failure: Failure): CloudReply {
  if (failure.type === 'no-placement' || failure.type === 'nested-wait')
    return { status: 'refused', failure };
  const error = { name: 'Error', message: failure.detail, stack: '', code: failure.type };
  return { status: 'threw', error };
}

const replyOfResult = (value: EncodedValue | undefined): CloudReply => ({
  status: 'values',
  values: [value],
});

export class Invokes implements Callings {
  readonly #options: InvokesOptions;
  readonly #call: Call;
  readonly #tally: CallTally;
  /** The invokes so far, by name. */
  readonly #counts = new Map<string, number>();
  readonly #running = new Set<Steps>();
  /** In a sequential attempt, the invokes that are waiting for the current invoke to end. */
  readonly #waiting: (() => void)[] = [];
  #starts: Starts | undefined;
  #unanswered = 0;
  #isAborted = false;
  #onIdle: (() => void) | undefined;

  constructor(options: InvokesOptions, call: Call) {
    this.#options = options;
    this.#call = call;
    this.#tally = call.nesting?.tally ?? new CallTally(call.local.traceRoom);
    call.local.hasInvoked = true;
  }

  invoke(request: Request, reply: Reply): void {
    const call = this.#call;
    const { name } = request;
    const count = this.#counts.get(name) ?? 0;
    this.#counts.set(name, count + 1);
    const answer = this.#awaited(reply);
    const resolve = (): void =>
      this.#options.requests.resolve(call.local, call, name, (invoked) => {
        if (this.#isAborted) return;
        const failure = invoked.ok
          ? argumentErrorOf(request, parametersOf(invoked.value.callees, invoked.value.node))
          : invoked.failure;
        const id = nestedCallId(call, `/${name}[${count}]`);
        if (failure !== undefined) answer(callerErrorReply(failure));
        else if (invoked.ok) this.#inTurn(() => this.#run(id, invoked.value, request, answer));
      });
    if ((call.nesting?.depth ?? 0) >= FLOW_LIMITS.nestingMax)
      answer({ status: 'refused', failure: tooDeep(name) });
    // The callee sees all writes that its caller requested earlier, whether or not they were awaited.
    else if (call.keyOrder === undefined) resolve();
    else call.keyOrder.flush(resolve);
  }

  defer(request: Parameters<Callings['defer']>[0], reply: Reply): void {
    const answer = this.#awaited((given) => {
      if (given.status === 'done' || given.status === 'values')
        this.#call.traceBudget?.deferred(deferredOf(request));
      reply(given);
    });
    this.#starts ??= new Starts(this.#options, this.#call);
    if (request.type !== 'start') {
      this.#starts.signal(request, (failure) =>
        answer(failure === undefined ? { status: 'done' } : replyOfFailure(failure)),
      );
      return;
    }
    this.#starts.start(request, (started) => {
      if (started.ok) answer(replyOfResult(JSON.stringify(started.value)));
      else if (started.failure.type === 'value-too-large') answer(replyOfFailure(started.failure));
      else answer(callerErrorReply(started.failure));
    });
  }

  /** Wraps a reply so that the call cannot end before it, even if the function does not await it. */
  #awaited(reply: Reply): Reply {
    this.#unanswered += 1;
    return (given) => {
      this.#unanswered -= 1;
      reply(given);
      if (this.#unanswered === 0) this.#onIdle?.();
    };
  }

  get isIdle(): boolean {
    return this.#unanswered === 0 || this.#isAborted;
  }

  whenIdle(then: () => void): void {
    if (this.isIdle) then();
    else this.#onIdle = then;
  }

  abort(): void {
    const onIdle = this.#onIdle;
    this.#isAborted = true;
    this.#onIdle = undefined;
    this.#waiting.length = 0;
    this.#starts?.abort();
    for (const steps of [...this.#running]) steps.abort();
    onIdle?.();
  }

  #inTurn(run: () => void): void {
    if (this.#call.local.start.isSequential === true && this.#running.size > 0)
      this.#waiting.push(run);
    else run();
  }

  #run(id: CallId, { node, callees }: Invoked, { values }: Request, answer: Reply): void {
    const call = this.#call;
    const { local, timer, session: before } = call;
    const outer = call.nesting ?? { ...OUTERMOST, isTraced: local.trace };
    const frame = {
      ...outer,
      local,
      callees,
      timer,
      width: 1,
      given: undefined,
      tally: this.#tally,
      // An invoked DAG adds its own level when it runs.
      depth: outer.depth + (node.dag === undefined ? 1 : 0),
      callers: outer.callers + 1,
    };
    const sources = argumentSources(parametersOf(callees, node), values, undefined);
    const steps = new Steps();
    this.#running.add(steps);
    const onEnd = awaited(call, (end: CallEnd) => {
      this.#running.delete(steps);
      if (!local.calls.has(call)) return;
      if (call.nesting === undefined) call.traceBudget?.omitCalls(this.#tally.omitted);
      const reply = this.#join(id, before, end);
      if (reply === undefined) return;
      this.#waiting.shift()?.();
      answer(reply);
    });
    steps.next(() =>
      this.#options.runnerOf(node)({ frame, id, sources, mayDrop: true }, before, onEnd),
    );
  }

  /** Joins the callee's session into its caller's. Returns no reply if the caller cannot continue. */
  #join(id: CallId, before: Session, { outcome, session }: CallEnd): CloudReply | undefined {
    const call = this.#call;
    const { calls, strategies } = this.#options;
    if (outcome.status === 'failed' && !outcome.isCatchable) {
      calls.failRun(call, outcome.failure);
      return undefined;
    }
    const kept = outcome.status === 'stopped' ? calls.drop(before, session) : session;
    const merged = strategies.mergeSessions(
      call.session === before ? [kept] : [call.session, kept],
    );
    const [conflict] = merged.conflicts;
    const [key] = merged.mismatches;
    call.session = before.lasting === undefined ? undroppable(merged.session) : merged.session;
    call.flushedWrites?.noteChanges(before, kept);
    if (conflict !== undefined) {
      const cause = `${id.path} and its caller read ${conflict} in incompatible versions.`;
      calls.restart(call.local, call.node, call.session, reasonOf(merged, cause));
    } else if (key !== undefined) {
      const detail = `${id.path} and its caller wrote ${key} as lattices of different kinds.`;
      calls.failRun(call, { type: 'lattice-mismatch', key, detail, node: id.path });
    } else if (outcome.status === 'returned') return replyOfResult(outcome.value);
    else if (outcome.status === 'failed') return replyOfFailure(outcome.failure);
    return undefined;
  }
}
