/**
 * Runs nested calls: the nodes with `each`, `repeat`, `dag` or `wait`, and the callees of `cloud.invoke`.
 * Except for the shares of a list, they all run entirely on this executor, and none of them waits for a free
 * call slot.
 */
import {
  type CallId,
  callIdOf,
  type DagNode,
  digestsOf,
  type EncodedValue,
  type ExecutorId,
  type Failure,
  FLOW_LIMITS,
  type Key,
  levelTraits,
  must,
  type Parameter,
  type ProtocolStrategies,
  type Session,
  type SubDagNode,
  type Wait,
  type WorkerId,
} from '@stormglass/core';
import { DEADLINE_SLACK_US, NESTED_CALLS_IN_PROGRESS_MAX, runLimitsOf } from '../../limits.ts';
import type { Ports } from '../../ports/ports.ts';
import { executorAddress } from '../../protocol/address.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import { STATE, textOf } from '../../protocol/values/given.ts';
import { shareIdOf } from '../../protocol/values/shares.ts';
import type { SubDag } from '../../protocol/values/sub-dag.ts';
import { Pieces } from '../../turns/pieces.ts';
import { runningUs } from '../../turns/running-time.ts';
import { absentReference, referredValue } from '../attempt/argument-sources.ts';
import { type Abort, type CallEnd, type CallOutcome, STOPPED } from '../attempt/call-end.ts';
import type { CallRunner } from '../call-runner.ts';
import { CallTally } from '../attempt/call-tally.ts';
import { CallTimer } from '../attempt/call-timer.ts';
import { type Definitions, functionOf, subDagOf } from '../attempt/callees.ts';
import type { CloudApi } from '../cloud/cloud-api.ts';
import { isNew, outcomeOfGiven, pending, recalled, returned } from '../attempt/given-calls.ts';
import {
  type Call,
  type Callings,
  type LocalAttempt,
  OUTERMOST,
} from '../attempt/local-attempt.ts';
import { Retries } from '../attempt/retries.ts';
import { stallsIn, stallsWithin, type Timeouts } from '../attempt/timeouts.ts';
import { Chains, itemsAmong, type ListCall } from './chains.ts';
import {
  failedAt,
  type Frame,
  NOTHING_TO_ABORT,
  type RunStep,
  type Step,
  Steps,
  withValue,
} from './frame.ts';
import { Invokes, tooDeep } from './invokes.ts';
import { type Join, joinWith } from './join.ts';
import { DealtList, itemsOf } from './lists.ts';
import { OuterCall } from './outer-call.ts';
import { runRounds } from './rounds.ts';
import { SchedulerRequests } from './scheduler-requests.ts';
import { SubDagRun } from './sub-dag-run.ts';
import { judged, openWait } from './wait.ts';
import { checkKeys, outlineTextOf } from './list-keys.ts';
import { originOf } from '../attempt/call-events.ts';
import { TraceBudget } from '../attempt/trace-budget.ts';
import { latestMsOf } from '../../ports/clock.ts';

/**
 * A call that ends synchronously starts the next call on the same stack. Beyond this depth, the next call
 * starts in a later event-loop turn.
 */
const STACKED_CALLS_MAX = 16;

interface NestedRunnerOptions {
  readonly executor: ExecutorId;
  readonly worker: WorkerId;
  readonly incarnation: number;
  readonly ports: Ports;
  readonly calls: CallRunner;
  readonly timeOuts: Timeouts;
  readonly cloud: CloudApi;
  readonly strategies: ProtocolStrategies;
  readonly definitions: Definitions;
}

/** A node of the run's own DAG that makes nested calls. */
interface OutermostCall extends Pick<Step, 'sources' | 'mayDrop' | 'hasTimeoutEdge'> {
  readonly node: DagNode;
  readonly timer: CallTimer;
  /** The key that the result is also written to. */
  readonly store: Key | undefined;
}

type Then = (end: CallEnd) => void;

export class NestedRunner {
  readonly requests: SchedulerRequests;
  readonly #options: NestedRunnerOptions;
  readonly #retries: Retries;
  readonly #pieces: Pieces;
  readonly #join: Join;
  #stacked = 0;

  constructor(options: NestedRunnerOptions) {
    this.#options = options;
    this.requests = new SchedulerRequests(options);
    this.#retries = new Retries(options, (...args) => this.requests.tellNextTry(...args));
    this.#pieces = new Pieces(options.ports.timers);
    this.#join = joinWith(options.strategies, options.calls);
  }

  close(): void {
    this.requests.close();
    this.#pieces.close();
  }

  run(local: LocalAttempt, call: OutermostCall, session: Session, then: Then): void {
    const { node, timer, store, sources, mayDrop, hasTimeoutEdge } = call;
    const frame = this.#outermostFrame(local, timer, new CallTally(local.traceRoom));
    const step = { frame, id: callIdOf(node.id), sources, mayDrop, store, hasTimeoutEdge };
    if (!this.#give(node, step, session, then)) this.#runNode(node, step, session, then);
  }

  /** Creates the handler for the call's `cloud.invoke` and `cloud.start` requests. */
  callingsOf(call: Call): Callings {
    const { calls, ports, strategies: given } = this.#options;
    // In a sequential attempt a callee overlaps only with its caller, which has chosen not to await it.
    const strategies: ProtocolStrategies =
      call.local.start.isSequential === true
        ? { ...given, mergeSessions: (sessions) => given.mergeSessions(sessions, true) }
        : given;
    const runnerOf = (node: DagNode): RunStep => this.#nestedNode(node);
    const { requests } = this;
    const { clock } = ports;
    return new Invokes({ calls, strategies, requests, runnerOf, clock }, call);
  }

  /** Runs a share of another executor's list, and answers with its results. */
  runShare(local: LocalAttempt, message: MessageOf<'executor.share'>, then: () => void): void {
    const { ports } = this.#options;
    const { invocation, attempt, node, share, from } = message;
    if (local.shares.has(node)) return;
    const tally = new CallTally({ left: message.traceRoom });
    const frame = this.#outermostFrame(local, new CallTimer(ports.clock, [], undefined), tally);
    const sources = message.sources.map(({ parameter, value, ref, change }) =>
      ref === undefined ? { parameter, value } : { parameter, ref, change },
    );
    const step = { frame, id: callIdOf(node), sources, mayDrop: false };
    const list = this.#listOf(local.nodeOf(node), step, () => message.digests ?? '');
    const chains = new Chains(list, message, (end) => {
      const { session, outcome } = this.#join(local, step.id, end.sessions);
      local.inProgress.delete(shareIdOf(node, share));
      if (end.isStopped || outcome?.status === 'stopped') return;
      const mismatch = outcome?.status === 'failed' && {
        index: -1,
        failure: outcome.failure,
        isCatchable: false,
      };
      ports.transport.send(executorAddress(from), {
        type: 'executor.share-ended',
        invocation,
        attempt,
        node,
        share,
        results: end.results,
        failed: mismatch || end.failed,
        traceRoom: tally.room.left,
        omittedCalls: tally.omitted,
        ...local.knowledge,
        session,
      });
      then();
    });
    local.shares.set(node, chains);
    local.inProgress.add(shareIdOf(node, share));
    chains.start(message.session);
  }

  #outermostFrame(local: LocalAttempt, timer: CallTimer, tally: CallTally): Frame {
    return {
      ...OUTERMOST,
      local,
      callees: local.callees,
      timer,
      tally,
      width: 1,
      given: local.start.given,
      isTraced: local.trace,
    };
  }

  /** Runs a node of a sub-DAG, or a callee. */
  #nestedNode(node: DagNode): RunStep {
    return this.#admitted(node, (step, session, then) => {
      if (node.shield !== true) return this.#runNode(node, step, session, then);
      const steps = new Steps();
      this.requests.shield(step.frame.local, step.id, () => {
        if (steps.isAborted) then({ outcome: STOPPED, session });
        else steps.next(() => this.#runNode(node, step, session, then));
      });
      return steps.abort;
    });
  }

  /** Runs an item or a round of a node. */
  #nestedCall(node: DagNode): RunStep {
    return this.#admitted(node, (step, session, then) =>
      this.#withRetries(node, step, session, then),
    );
  }

  /** Ends the call with its given outcome, if it has one. Returns whether it did. */
  #give(node: DagNode, step: Step, session: Session, then: Then): boolean {
    const given = step.frame.given?.get(step.id.path);
    const outcome = outcomeOfGiven(step.id.path, given);
    if (outcome === undefined) return false;
    if (isNew(given)) this.#outerCall(node, step, session, then).give(judged(step, outcome));
    else then({ outcome, session });
    return true;
  }

  /** Counts a nested call, for the trace and for the limits, before it begins. */
  #admitted(node: DagNode, call: RunStep): RunStep {
    const run: RunStep = (step, session, then) =>
      this.#give(node, step, session, then) ? NOTHING_TO_ABORT : call(step, session, then);
    return (given, session, onEnd) => {
      const { local, tally } = given.frame;
      if (local.isCancelled || local.hasReported) return NOTHING_TO_ABORT;
      const known = recalled(given.frame.given, given.id.path);
      if (known !== undefined) {
        onEnd({ outcome: known, session });
        return NOTHING_TO_ABORT;
      }
      if (local.nestedInProgress >= NESTED_CALLS_IN_PROGRESS_MAX) {
        onEnd({ outcome: tooManyAt(given.id), session });
        return NOTHING_TO_ABORT;
      }
      local.nestedInProgress += 1;
      const then: Then = (end) => {
        local.nestedInProgress -= 1;
        onEnd(end);
      };
      const isTraced = local.trace && tally.take();
      const step =
        isTraced === given.frame.isTraced
          ? given
          : { ...given, frame: { ...given.frame, isTraced } };
      const isCounted = runLimitsOf(local.space).nestedCalls !== Infinity;
      if (!isCounted && this.#stacked < STACKED_CALLS_MAX) {
        this.#stacked += 1;
        try {
          return run(step, session, then);
        } finally {
          this.#stacked -= 1;
        }
      }
      const steps = new Steps();
      const begin = (): void => {
        if (steps.isAborted) then({ outcome: STOPPED, session });
        else if (!local.isCancelled) steps.next(() => run(step, session, then));
      };
      if (isCounted) this.requests.count(local, step.id, begin);
      else this.#pieces.later(begin);
      return steps.abort;
    };
  }

  #runNode(node: DagNode, step: Step, session: Session, then: Then): Abort {
    const { each, repeat } = node;
    if (each === undefined && repeat === undefined)
      return this.#withRetries(node, step, session, then);
    const outer = this.#outerCall(node, step, session, then);
    if (repeat === undefined) return this.#runList(node, step, outer);
    outer.start();
    const { clock } = this.#options.ports;
    const roundOptions = { runRound: this.#nestedCall(node), wallMs: () => latestMsOf(clock) };
    return runRounds(step, repeat, roundOptions, outer.before, outer.end);
  }

  #withRetries(node: DagNode, step: Step, session: Session, then: Then): Abort {
    const { retry } = node;
    if (retry === undefined) return this.#runOnce(node, step, session, then);
    const { frame, id } = step;
    const timer = new CallTimer(this.#options.ports.clock, [], undefined);
    // The failure before a retry is always traced, so the retry must be traced too.
    const retried = { ...frame, isTraced: frame.local.trace, given: undefined };
    const state = id.path + STATE.retry;
    const first = Number(textOf(frame.given?.get(state)) ?? 0);
    const once = (call: CallId, from: Session, end: Then): Abort =>
      this.#runOnce(
        node,
        { ...step, frame: call.retry > first ? retried : frame, id: call, mayDrop: true },
        from,
        call.retry === 0 ? end : (ended) => end(withState(ended, state, String(call.retry))),
      );
    return this.#retries.run(
      frame.local,
      { id, retry, timer, from: first },
      session,
      once,
      (end) => {
        frame.timer.absorb(timer, frame.width);
        then(end);
      },
    );
  }

  #runOnce(node: DagNode, step: Step, session: Session, then: Then): Abort {
    if (node.dag !== undefined)
      return this.#runSubDag(node, step, this.#outerCall(node, step, session, then));
    if (node.wait !== undefined)
      return this.#runWait(node, step, this.#outerCall(node, step, session, then));
    const { frame, id, sources, mayDrop } = step;
    const timer = new CallTimer(this.#options.ports.clock, [], undefined);
    const definition = functionOf(frame.callees, node.function);
    const spec = {
      id,
      definition,
      sources,
      timer,
      timeoutMs: node.timeoutMs,
      mayDrop,
      nesting: frame,
      next: step.next,
    };
    return this.#options.calls.run(frame.local, spec, session, (end) => {
      frame.timer.absorb(timer, frame.width);
      then(end);
    });
  }

  #outerCall(node: DagNode, step: Step, session: Session, then: Then): OuterCall {
    return new OuterCall(this.#options, node, step, session, then);
  }

  #listOf(node: DagNode, step: Step, digests: () => string): ListCall {
    const { each, continueOnError, concurrency: places = FLOW_LIMITS.concurrencyDefault } = node;
    const port = must(each, `${node.id} goes through a list`);
    const continuesOnError = continueOnError === true;
    const mayWait = node.dag !== undefined && step.frame.given !== undefined;
    // With a concurrency of 1, an item must see the writes of all earlier items.
    const keepsOrder = mayWait || places === 1;
    const { local, callees } = step.frame;
    const ahead = itemsAmong(step.id.path, keepsOrder ? [] : local.start.senders);
    // Items share an entry only in the first attempt: work that an item leaves behind causes a restart, and
    // must not cause another restart on each worker. Items never share an entry in a limited space, where the
    // scheduler counts each item before it begins.
    const sharesEntries =
      local.attempt === 1 &&
      local.start.isReplay === undefined &&
      node.function !== undefined &&
      node.retry === undefined &&
      ahead.size === 0 &&
      !runLimitsOf(local.space).isLimited &&
      step.sources.every((source) => source.parameter === port || !('ref' in source)) &&
      this.#options.calls.returnsAtOnce(functionOf(callees, node.function));
    const called = node.function === undefined ? undefined : functionOf(callees, node.function);
    const mayUseKeys =
      (node.dag ?? called?.cloudPosition ?? called?.runsAs ?? called?.isHandler) !== undefined;
    return {
      ...{ step, port, places, continuesOnError, ahead, sharesEntries, mayUseKeys },
      whole: { id: step.id, eachKey: node.eachKey, digests, isTold: false },
      runItem: this.#nestedCall(node),
      loadParts: (parts, then) => this.requests.loadParts(step.frame.local, step.id, parts, then),
    };
  }

  #runList(node: DagNode, step: Step, outer: OuterCall): Abort {
    const { ports, executor } = this.#options;
    let texts: readonly string[] = [];
    let digests: string | undefined;
    const list = this.#listOf(node, step, () => (digests ??= digestsOf(texts)));
    const steps = new Steps();
    // A list that was read from a key is saved in the checkpoint, since the key may change while the run is
    // suspended.
    const state = step.id.path + STATE.list;
    const kept = textOf(step.frame.given?.get(state));
    const isRead = step.sources.some((source) => source.parameter === list.port && 'ref' in source);
    const sources = kept === undefined ? step.sources : withValue(step.sources, list.port, kept);
    const port = { name: list.port, required: true };
    this.#withValueOf({ ...step, sources }, port, outer, outer.before, (text, session) => {
      const items = itemsOf(step.id.path, list.port, text);
      outer.start(items.ok ? items.value.length : undefined);
      if (steps.isAborted) outer.end({ outcome: STOPPED, session });
      else if (!items.ok) outer.end({ outcome: failedAt(step.id, items.failure), session });
      else {
        const options = { ports, executor, join: this.#join };
        const then: Then = (end) => {
          if (end.outcome.status !== 'pending') outer.end(end);
          else if (isRead || kept !== undefined) outer.end(withState(end, state, text));
          else outer.end(withState(end, step.id.path + STATE.outline, outlineTextOf(list, texts)));
        };
        texts = items.value;
        checkKeys(list, texts, this.#listKeyOptionsOf(step), (refusal) => {
          const outcome = steps.isAborted ? STOPPED : refusal;
          if (outcome !== undefined) outer.end({ outcome, session });
          else steps.next(() => new DealtList(options, list, texts, then).start(session));
        });
      }
    });
    return steps.abort;
  }

  #listKeyOptionsOf({ frame: { local }, id }: Step): Parameters<typeof checkKeys>[2] {
    const { ports, worker, executor } = this.#options;
    return {
      askSent: (tag, then) => this.requests.askSent(local, id, tag, then),
      warn: (text) => {
        const origin = originOf({ local, path: id.path, worker, executor });
        if (local.trace) new TraceBudget(ports.events, origin).log('warn', text);
      },
    };
  }

  #runWait(node: Extract<DagNode, { wait: Wait }>, step: Step, outer: OuterCall): Abort {
    const { frame, id } = step;
    const steps = new Steps();
    const portOf = (name: string): Parameter => ({ name, required: false });
    const end = (ended: CallOutcome, session: Session): void => {
      const outcome = steps.isAborted ? STOPPED : judged(step, ended);
      if (outcome.status !== 'pending') outer.start();
      outer.end({ outcome, session });
    };
    this.#withValueOf(step, portOf('question'), outer, outer.before, (question, asked) =>
      this.#withValueOf(step, portOf('until'), outer, asked, (until, session) => {
        const { ports, cloud } = this.#options;
        if (frame.local.start.isReplay) {
          const terms = JSON.stringify([node.wait, question, until]);
          cloud.replayed.ask(
            frame.local,
            id.path,
            session,
            { type: 'wait', terms },
            (answer, after) => {
              if (answer.status !== 'waited') return;
              const { value, isTimedOut } = answer;
              end({ status: 'returned', value, ...(isTimedOut && { isTimedOut }) }, after);
            },
          );
        } else
          end(
            openWait(frame, id, node.wait, { question, until }, latestMsOf(ports.clock)),
            session,
          );
      }),
    );
    return steps.abort;
  }

  /** Passes on the value of a port, which may have to be read first. If that fails, it ends the call. */
  #withValueOf(
    { frame, id, sources }: Step,
    port: Parameter,
    outer: OuterCall,
    before: Session,
    then: (value: EncodedValue | undefined, session: Session) => void,
  ): void {
    const { cloud, calls } = this.#options;
    const { local, isTraced } = frame;
    const source = must(
      sources.find(({ parameter }) => parameter === port.name),
      `${port.name} is a port`,
    );
    if (!('ref' in source)) {
      then(source.value, before);
      return;
    }
    const keys = [source.ref];
    cloud.readArguments(local, { path: id.path, isTraced }, before, keys, (result) => {
      const { session, restart, failure } = result;
      if (restart !== undefined) {
        calls.restart(local, id.node, session, restart);
        outer.end({ outcome: STOPPED, session });
      } else if (failure !== undefined) outer.refuse(failure, session);
      else {
        cloud.withArgumentValues(local, result, keys, ([read]) => {
          const values = [referredValue(source, read)];
          const absent = absentReference(id.path, [port], [source], values);
          if (absent === undefined) then(values[0], session);
          else outer.refuse(absent, session);
        });
      }
    });
  }

  #runSubDag(node: SubDagNode, step: Step, outer: OuterCall): Abort {
    const { ports, worker, executor } = this.#options;
    const { frame, id } = step;
    const { local } = frame;
    const dag = subDagOf(frame.callees, node.dag);
    const refusal =
      frame.depth >= FLOW_LIMITS.nestingMax
        ? tooDeep(node.dag)
        : levelRefusal(node.dag, dag, outer.before);
    if (refusal !== undefined) {
      outer.refuse(refusal, outer.before);
      return NOTHING_TO_ABORT;
    }
    const { timeoutMs = Infinity } = node;
    const ownDeadlineUs = runningUs(ports) + timeoutMs * 1_000;
    const inner = {
      ...frame,
      depth: frame.depth + 1,
      scope: { prefix: `${id.path}/`, nodes: dag.nodes },
      deadlineUs: Math.min(frame.deadlineUs, ownDeadlineUs),
    };
    const detail = `The DAG ${node.dag} ran longer than ${timeoutMs} ms.`;
    const timedOut = failedAt(id, { type: 'timeout', detail, dag: node.dag });
    const stallsBeforeUs = frame.timer.stallsUs();
    let stalls = { stalledUs: 0, ownStalledUs: 0 };
    let abortTimeOut: Abort | undefined;
    const timeOut = (): void => {
      const ofEndedUs = frame.timer.stallsUs();
      stalls = {
        stalledUs: Math.max(ofEndedUs, stallsIn(local)),
        ownStalledUs: Math.max(ofEndedUs - stallsBeforeUs, stallsWithin(local, id.path)),
      };
      run.stop(timedOut);
    };
    const runnerOf =
      (innerNode: DagNode): RunStep =>
      (innerStep, session, then) =>
        this.#nestedNode(innerNode)(innerStep, session, (end) => {
          // The host may end a call at the sub-DAG's deadline before our timer fires. No inner error edge may
          // catch that.
          const isLate =
            end.outcome.status === 'failed' && ownDeadlineUs - runningUs(ports) < DEADLINE_SLACK_US;
          if (isLate) timeOut();
          then(end);
        });
    const options = { ports, worker, executor, join: this.#join, runnerOf };
    const cancel =
      node.timeoutMs === undefined ? undefined : ports.timers.after(node.timeoutMs, timeOut);
    if (cancel !== undefined) local.cancels.add(cancel);
    const run = new SubDagRun(options, { ...step, frame: inner }, dag, (end) => {
      cancel?.();
      if (cancel !== undefined) local.cancels.delete(cancel);
      const times = { spanUs: timeoutMs * 1_000, ...stalls, cutShortUs: 0, mayHaveWaited: true };
      if (end.outcome === timedOut)
        abortTimeOut = this.#options.timeOuts.confirm(
          local,
          { node: id.path, ...times },
          end,
          outer.end,
        );
      else outer.end(end);
    });
    outer.start();
    run.start(outer.before);
    return () => {
      run.stop(STOPPED);
      abortTimeOut?.();
    };
  }
}

/** Adds an entry to the checkpoint of a call that is pending. */
function withState(end: CallEnd, path: string, value: string | undefined): CallEnd {
  const { outcome } = end;
  if (outcome.status !== 'pending') return end;
  return { ...end, outcome: pending([...outcome.inside, [path, returned(value)]]) };
}

/** This failure cannot be caught, because which call exceeds the limit depends on timing. */
function tooManyAt({ path }: CallId): CallOutcome {
  const detail =
    `With ${path}, more than ${NESTED_CALLS_IN_PROGRESS_MAX} nested calls would be in progress concurrently. ` +
    'Lower the concurrency, or await cloud.invoke in batches.';
  return {
    status: 'failed',
    failure: { type: 'value-too-large', node: path, detail },
    isCatchable: false,
  };
}

function levelRefusal(
  name: string,
  { consistency }: SubDag,
  { level }: Session,
): Failure | undefined {
  if (
    consistency === undefined ||
    !levelTraits[consistency].validatesAll ||
    levelTraits[level].validatesAll
  )
    return undefined;
  const detail = `The DAG ${name} is serializable, and this run is at ${level}. Run it at serializable.`;
  return { type: 'not-serializable', detail, dag: name };
}
