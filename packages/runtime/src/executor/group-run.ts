/**
 * Runs a call group through its linear DAG, node by node, with each node's calls as one list (ADR 43). It
 * handles only calls that soon return a short result. At anything else the group dissolves: each member
 * goes on alone from the node that it has reached, and the call under way passes to its member.
 */
import {
  callAddress,
  type EncodedValue,
  type ExecutorId,
  type FunctionDefinition,
  must,
  type NodeId,
  type WorkerId,
} from '@stormglass/core';
import { GROUP_VALUES_LENGTH_MAX, WINDOW_MS } from '../limits.ts';
import type { CallListener, FunctionCall, FunctionHost, NextCall } from '../ports/function-host.ts';
import type { Ports } from '../ports/ports.ts';
import { SCHEDULER } from '../protocol/address.ts';
import type { MessageOf } from '../protocol/role-message.ts';
import type { PathTime } from '../protocol/values/path-time.ts';
import { lostReason } from '../protocol/values/restart-reason.ts';
import type { Pieces } from '../turns/pieces.ts';
import { runningUs } from '../turns/running-time.ts';
import {
  emitFinished,
  emitStarted,
  emitTriggered,
  originOf,
  type TracedCall,
} from './attempt/call-events.ts';
import { type CallRunner, isLost } from './call-runner.ts';
import { pathAfter } from './attempt/call-timer.ts';
import { functionOf } from './attempt/callees.ts';
import type { LocalAttempt } from './attempt/local-attempt.ts';
import type { NodeRunner } from './node-runner.ts';
import { TraceBudget } from './attempt/trace-budget.ts';
import type { Trigger } from './attempt/trigger-inbox.ts';

/** Calls share the time limit of an entry if their own differ by at most this. */
const LIMIT_SLACK_MS = 1;

interface GroupRunOptions {
  readonly executor: ExecutorId;
  readonly worker: WorkerId;
  readonly ports: Ports;
  readonly host: FunctionHost;
  readonly calls: CallRunner;
  readonly nodes: NodeRunner;
  readonly pieces: Pieces;
  readonly onAttemptDone: (local: LocalAttempt) => void;
}

/** A node of the DAG. */
interface Stage {
  readonly node: NodeId;
  readonly definition: FunctionDefinition;
  readonly before: NodeId | undefined;
  readonly after: NodeId | undefined;
  /** The parameters that get the result of the node before. */
  readonly ports: ReadonlySet<string | undefined>;
}

interface Member {
  readonly local: LocalAttempt;
  /** The result of its latest node, and the times up to there. */
  value: EncodedValue | undefined;
  time: PathTime | undefined;
}

interface MemberCall extends TracedCall, NextCall {
  readonly member: Member;
  readonly leftMs: number;
  traceBudget: TraceBudget | undefined;
}

/** The call of a member that goes on alone. */
interface Passed {
  readonly call: FunctionCall;
  readonly listener: CallListener;
}

export class GroupRun {
  readonly #options: GroupRunOptions;
  readonly #sliceMs: number | undefined;
  #stage: Stage;
  /** The members that have not begun the stage, the first one last. */
  #waiting: Member[];
  /** The members that have ended it. */
  #done: Member[] = [];
  #current: MemberCall | undefined;
  #passed: Passed | undefined;
  #isOver = false;
  /** The time that the ended calls of all members have computed. */
  #computedMs = 0;

  /** The hosts that measure add to it, and each call takes its part. */
  readonly #meter = {
    computedMs: 0,
    setWaitsForInstance: (waits: boolean): void => {
      if (waits || this.#isOver) this.#dissolve()?.call.meter?.setWaitsForInstance(waits);
    },
  };

  constructor(options: GroupRunOptions, locals: readonly LocalAttempt[]) {
    const first = must(locals[0], 'a group has a member');
    const source = must(first.sourcesOn(options.executor)[0], 'a DAG has a source');
    this.#options = options;
    this.#sliceMs = first.start.sliceMs;
    this.#stage = stageOf(first, source.id, undefined);
    this.#waiting = [];
    for (const local of locals.toReversed()) {
      local.group = this;
      this.#waiting.push({ local, value: undefined, time: undefined });
    }
  }

  start(): void {
    this.#options.calls.busy.begin();
    this.#goOn();
  }

  /** Takes a cancelled attempt out of the group. */
  drop(local: LocalAttempt): void {
    const current = this.#current;
    local.group = undefined;
    this.#waiting = this.#waiting.filter((member) => member.local !== local);
    this.#done = this.#done.filter((member) => member.local !== local);
    if (current?.local !== local) return;
    this.#options.host.cancel(current.id);
    emitFinished(this.#options.ports, current, { status: 'cancelled' }, false);
    this.#current = undefined;
    this.#meter.computedMs = 0;
    this.#goOn();
  }

  /** Begins the next entry, in this stage or the next. */
  #goOn(): void {
    const { after, node } = this.#stage;
    const [first] = this.#done;
    if (after === undefined) this.#report();
    else if (this.#waiting.length === 0 && first !== undefined) {
      this.#stage = stageOf(first.local, after, node);
      this.#waiting = this.#done.splice(0).toReversed();
    }
    const member = this.#waiting.at(-1);
    const values = member && this.#valuesOf(member);
    if (member === undefined || values === undefined) {
      this.#dissolve();
      return;
    }
    const { definition } = this.#stage;
    const { id, leftMs } = this.#begin(member, values, this.#leftMsOf(member));
    const limitMs = Math.min(leftMs, definition.timeoutMs);
    this.#options.host.start(
      {
        id,
        definition,
        arguments: values,
        leftMs,
        sliceMs: this.#sliceMs,
        meter: this.#meter,
        onWait: () => void this.#dissolve(),
        next: (value) => this.#handOver(value, limitMs),
      },
      this.#listener,
    );
  }

  readonly #listener: CallListener = {
    request: (request, reply) => this.#dissolve()?.listener.request(request, reply),
    log: (level, text) => {
      const call = this.#current;
      this.#passed?.listener.log(level, text);
      if (call?.local.trace !== true) return;
      call.traceBudget ??= new TraceBudget(this.#options.ports.events, originOf(call));
      call.traceBudget.log(level, text);
    },
    finished: (outcome) => {
      if (!this.#isOver && outcome.status === 'returned' && isShort(outcome.value)) {
        this.#end(outcome.value);
        // No member may wait for all the long calls of a node before it gets to the next.
        if (this.#computedMs > WINDOW_MS) this.#dissolve();
        else this.#goOn();
        return;
      }
      if (outcome.status === 'failed' && isLost(outcome)) this.#restartDone(outcome.failure.detail);
      // The scheduler hears of a cut-off before another member can hold the thread.
      this.#dissolve(({ call: { meter }, listener }) => {
        if (meter !== undefined) meter.computedMs += this.#meter.computedMs;
        listener.finished(outcome);
      });
    },
  };

  #handOver(value: EncodedValue | undefined, limitMs: number): NextCall | undefined {
    const member = this.#waiting.at(-1);
    if (member === undefined || !isShort(value)) return undefined;
    const values = this.#valuesOf(member);
    const leftMs = this.#leftMsOf(member);
    const ownLimitMs = Math.min(leftMs, this.#stage.definition.timeoutMs);
    if (values === undefined || Math.abs(ownLimitMs - limitMs) > LIMIT_SLACK_MS) return undefined;
    this.#end(value);
    return this.#begin(member, values, leftMs);
  }

  /** A call that has returned may have left the work that failed the entry, so its result does not count. */
  #restartDone(cause: string): void {
    for (const { local } of this.#done.splice(0)) {
      local.group = undefined;
      this.#options.calls.restart(local, this.#stage.node, local.start.session, lostReason(cause));
    }
  }

  #leftMsOf({ local }: Member): number {
    return Math.max(1, (local.deadlineUs - runningUs(this.#options.ports)) / 1_000);
  }

  /** `undefined` if one of the node's defaults refers to a key. */
  #valuesOf({ local, value }: Member): NextCall['arguments'] | undefined {
    const { node, definition, ports } = this.#stage;
    const given = local.argumentsOf(node);
    const values: (EncodedValue | undefined)[] = [];
    for (const { name } of definition.parameters) {
      const argument = ports.has(name) ? { value } : given?.get(name);
      if (argument !== undefined && 'ref' in argument) return undefined;
      values.push(argument?.value);
    }
    return values;
  }

  /** Begins the call of the first member that waits. */
  #begin(member: Member, values: NextCall['arguments'], leftMs: number): MemberCall {
    const { executor, worker, ports } = this.#options;
    const { node, definition } = this.#stage;
    const { local } = member;
    const { session } = local.start;
    const { invocation, attempt } = session;
    const call = {
      member,
      local,
      executor,
      worker,
      definition,
      session,
      leftMs,
      id: callAddress({ executor, invocation, attempt, node }),
      path: node,
      retry: 0,
      arguments: values,
      startedUs: ports.clock.nowUs(),
      traceBudget: undefined,
    };
    this.#waiting.pop();
    this.#current = call;
    emitStarted(ports, call, values);
    return call;
  }

  #end(value: EncodedValue | undefined): void {
    const { ports } = this.#options;
    const { after, definition } = this.#stage;
    const call = must(this.#current, 'a call of the group is under way');
    const { member, local, session } = call;
    emitFinished(ports, call, { status: 'returned', value }, false);
    if (after !== undefined && local.trace && ports.events.isListening('function.triggered'))
      emitTriggered(ports, call, after, { session, value });
    member.value = value;
    member.time = pathAfter(member.time, definition.name, this.#meter.computedMs);
    local.nodesLeft -= 1;
    this.#computedMs += this.#meter.computedMs;
    this.#meter.computedMs = 0;
    this.#current = undefined;
    this.#done.push(member);
  }

  /** Sends the results of the members that have ended the last stage. */
  #report(): void {
    const { ports, onAttemptDone } = this.#options;
    const level = this.#done[0]?.local.start.session.level;
    if (level === undefined) return;
    const results: MessageOf<'scheduler.results'>['results'] = [];
    for (const { local, value, time } of this.#done.splice(0)) {
      local.group = undefined;
      onAttemptDone(local);
      results.push({ invocation: local.invocation, value, time });
    }
    const { node } = this.#stage;
    ports.transport.send(SCHEDULER, { type: 'scheduler.results', node, level, results });
  }

  /**
   * Lets all members go on alone, unless they do already. Returns the call that was under way.
   * @param first gets that call before any other member goes on
   */
  #dissolve(first?: (passed: Passed) => void): Passed | undefined {
    const { node, before, after } = this.#stage;
    const current = this.#current;
    if (!this.#isOver) this.#options.calls.busy.end();
    this.#isOver = true;
    this.#current = undefined;
    if (current !== undefined) {
      const start: FunctionHost['start'] = (call, listener) => (this.#passed = { call, listener });
      current.local.begun = { startedUs: current.startedUs, start };
      this.#release(current.member, before, node);
    }
    if (after === undefined) this.#report();
    if (this.#passed !== undefined) first?.(this.#passed);
    for (const member of this.#done.splice(0))
      this.#releaseLater(member, node, must(after, 'the last stage has reported'));
    for (const member of this.#waiting.splice(0).toReversed())
      this.#releaseLater(member, before, node);
    return this.#passed;
  }

  /**
   * The host would only queue calls that begin while it reports, and their durations would include each
   * other's. The executor also reads cancellations in between.
   */
  #releaseLater(member: Member, from: NodeId | undefined, to: NodeId): void {
    this.#options.pieces.later(() => this.#release(member, from, to));
  }

  #release({ local, value, time }: Member, from: NodeId | undefined, to: NodeId): void {
    const { invocation, attempt, start } = local;
    const triggers = new Map<NodeId, Trigger>();
    if (from !== undefined) {
      const edge = { from, to, value, time, session: start.session };
      triggers.set(from, { type: 'executor.trigger', invocation, attempt, ...edge });
    }
    local.group = undefined;
    this.#options.nodes.start(local, to, triggers);
  }
}

const isShort = (value: EncodedValue | undefined): boolean =>
  value === undefined || value.length <= GROUP_VALUES_LENGTH_MAX;

function stageOf(local: LocalAttempt, node: NodeId, before: NodeId | undefined): Stage {
  const { function: name, timeoutMs } = local.nodeOf(node);
  const definition = functionOf(local.callees, must(name, `${node} is one function`));
  const edges = before === undefined ? [] : local.outgoing(before).edges;
  return {
    node,
    definition: timeoutMs === undefined ? definition : { ...definition, timeoutMs },
    before,
    after: local.outgoing(node).targets[0],
    ports: new Set(edges.map(({ parameter }) => parameter)),
  };
}
