/**
 * Takes one node from its triggers to its result: merges the incoming sessions, resolves the arguments,
 * calls the function, and sends result and session to the next nodes, or from a sink to the scheduler.
 */
import { PREVIEW_LENGTH_MAX, type RuntimeEvent } from '@stormglass/contract';
import {
  callAddress,
  type EncodedValue,
  type ExecutorId,
  type Failure,
  isCausal,
  type NodeId,
  type ProtocolStrategies,
  type Session,
  setOwn,
  type WorkerId,
} from '@stormglass/core';
import { lostReason, reasonOf, type RestartReason } from '../protocol/values/restart-reason.ts';
import type { MessageOf } from '../protocol/role-message.ts';
import { SCHEDULER } from '../protocol/address.ts';
import { CALLS_PER_EXECUTOR_MAX } from '../limits.ts';
import type { FunctionHost, Outcome } from '../ports/function-host.ts';
import type { Ports } from '../ports/ports.ts';
import type { Address } from '../ports/transport.ts';
import { absentReference, argumentSources, type ArgumentSource } from './argument-values.ts';
import type { CacheLink } from './cache-link.ts';
import { CloudApi } from './cloud-api.ts';
import { Mailbox } from './mailbox.ts';
import type { Messenger } from './messenger.ts';
import type { Call, LocalAttempt } from './local-attempt.ts';
import type { Trigger } from './trigger-inbox.ts';
import { TraceBudget } from './trace-budget.ts';
import { triggerNext } from './trigger-next.ts';
import { Utilisation } from './utilisation.ts';

export interface NodeRunnerOptions {
  readonly executor: ExecutorId;
  readonly worker: WorkerId;
  readonly address: Address;
  readonly ports: Ports;
  readonly host: FunctionHost;
  readonly cache: CacheLink;
  readonly messenger: Messenger;
  readonly strategies: ProtocolStrategies;
  /** Called when all of the attempt's nodes on this executor have finished. */
  readonly onAttemptDone: (local: LocalAttempt) => void;
}

export class NodeRunner {
  readonly #options: NodeRunnerOptions;
  readonly #cloud: CloudApi;
  readonly #waiting: (() => void)[] = [];
  readonly #utilisation: Utilisation;
  #running = 0;

  constructor(options: NodeRunnerOptions) {
    this.#options = options;
    this.#utilisation = new Utilisation(options.ports.clock);
    this.#cloud = new CloudApi({
      ports: options.ports,
      cache: options.cache,
      messenger: options.messenger,
      address: options.address,
      strategies: options.strategies,
      restart: (call, reason) => this.#restart(call.local, call.node, call.session, reason),
    });
  }

  /** @param triggers by upstream node; empty for a source */
  start(local: LocalAttempt, node: NodeId, triggers: ReadonlyMap<NodeId, Trigger>): void {
    if (local.isCancelled) return;
    local.starting.add(node);
    if (this.#running >= CALLS_PER_EXECUTOR_MAX) {
      this.#waiting.push(() => this.start(local, node, triggers));
      return;
    }
    if (triggers.size === 0) {
      const first = local.firstSession();
      if (first.ok) this.#resolve(local, node, first.value, argumentSources(local, node, triggers));
      else this.#fail(local, node, local.start.session, first.failure);
      return;
    }
    const merged = this.#options.strategies.mergeSessions(
      [...triggers.values()].map(({ session }) => session),
    );
    const [conflict] = merged.conflicts;
    if (conflict !== undefined) {
      const cause = `Two branches that meet at ${node} read ${conflict} in versions that do not go together.`;
      this.#restart(local, node, merged.session, reasonOf(merged, cause));
      return;
    }
    const [mismatched] = merged.mismatches;
    if (mismatched !== undefined) {
      this.#fail(local, node, merged.session, {
        type: 'lattice-mismatch',
        key: mismatched,
        detail: `Two branches that meet at ${node} wrote ${mismatched} as lattices of different kinds.`,
      });
      return;
    }
    this.#resolve(local, node, merged.session, argumentSources(local, node, triggers));
  }

  /** The share of the last period in which calls ran or waited here. */
  utilisation(): number {
    return this.#utilisation.share();
  }

  close(): void {
    this.#cloud.close();
  }

  cancelAll(local: LocalAttempt): void {
    local.isCancelled = true;
    for (const call of local.calls.values()) {
      this.#options.host.cancel(call.id);
      this.#emitFinished(call, { status: 'cancelled' });
      this.#close(call);
    }
  }

  onFlushed(message: MessageOf<'executor.flushed'>): void {
    this.#cloud.onFlushed(message);
  }

  #resolve(
    local: LocalAttempt,
    node: NodeId,
    session: Session,
    sources: readonly ArgumentSource[],
  ): void {
    const keys = sources.flatMap((source) => ('ref' in source ? [source.ref] : []));
    if (keys.length === 0) {
      const values = sources.map((source) => ('ref' in source ? undefined : source.value));
      this.#call(local, node, session, values);
      return;
    }
    const asker = { node, session, trace: local.trace, isOnlyCall: local.isOneCall, together: 0 };
    this.#options.cache.get(asker, keys, (result) => {
      if (result.restart !== undefined) {
        this.#restart(local, node, result.session, result.restart);
        return;
      }
      if (result.failure !== undefined) {
        this.#fail(local, node, result.session, result.failure);
        return;
      }
      const found = result.found.values();
      const { valueFor } = this.#options.strategies;
      const values = sources.map((source) =>
        'ref' in source
          ? valueFor(result.session, source.ref, found.next().value ?? 'absent')
          : source.value,
      );
      const absent = absentReference(local, node, sources, values);
      if (absent === undefined) this.#call(local, node, result.session, values);
      else this.#fail(local, node, result.session, absent);
    });
  }

  #call(
    local: LocalAttempt,
    node: NodeId,
    session: Session,
    values: readonly (EncodedValue | undefined)[],
  ): void {
    if (local.isCancelled) return;
    const { executor, worker, ports, host, messenger } = this.#options;
    const { invocation, attempt } = local;
    const place = { invocation, attempt, node, worker, executor };
    const call: Call = {
      local,
      node,
      worker,
      executor,
      id: callAddress({ executor, invocation, attempt, node }),
      definition: local.definitionOf(node),
      mailbox: new Mailbox(ports.timers),
      startedUs: ports.clock.nowUs(),
      session,
      traceBudget: local.trace ? new TraceBudget(ports.events, place) : undefined,
      readGroup: 0,
      writesWaiting: 0,
      waitedPuts: 0,
      pipeline: undefined,
      bulkShare: 0,
      onWritten: undefined,
    };
    local.starting.delete(node);
    local.calls.set(node, call);
    this.#running += 1;
    this.#utilisation.begin();
    messenger.open(call);
    if (local.trace) this.#emitStarted(call, values);
    const leftMs = Math.max(1, (local.deadlineUs - call.startedUs) / 1_000);
    host.start(
      {
        id: call.id,
        definition: call.definition,
        arguments: values,
        leftMs,
        sliceMs: local.start.sliceMs,
      },
      {
        request: (request, reply) => this.#cloud.onRequest(call, request, reply),
        log: (level, text) => {
          if (local.trace) ports.events.emit({ kind: 'log', ...originOf(call), level, text });
        },
        finished: (outcome) => this.#onFinished(call, outcome),
      },
    );
  }

  #onFinished(call: Call, outcome: Outcome): void {
    const { local, node } = call;
    if (local.calls.get(node) !== call) return;
    if (outcome.status === 'cut-off') {
      this.#emitFinished(call, { status: 'cancelled' });
      this.#close(call);
      const cause = `${call.definition.name} computes for long: it gets a worker of its own.`;
      this.#restart(local, node, call.session, lostReason(cause), true);
      return;
    }
    if (outcome.status === 'failed') {
      this.#emitFinished(call, outcome);
      this.#close(call);
      const { failure } = outcome;
      // The function threw nothing: another call broke the shared isolate, so the attempt may run again.
      const isLost = failure.type === 'unavailable' && failure.error === undefined;
      if (isLost) this.#restart(local, node, call.session, lostReason(failure.detail));
      else this.#fail(local, node, call.session, failure);
      return;
    }
    this.#cloud.whenWritten(call, (refused) => {
      if (refused === undefined) this.#onReturned(call, outcome.value);
      else this.#succeed(call, outcome.value, refused);
    });
  }

  #onReturned(call: Call, value: EncodedValue | undefined): void {
    const { local, node, session } = call;
    const { store } = local.start;
    if (local.calls.get(node) !== call) return;
    if (store === undefined || !local.isSink(node)) {
      this.#succeed(call, value, undefined);
      return;
    }
    const write = { type: 'put', value: value ?? 'null' } as const;
    const asker = { node, session, trace: local.trace, isOnlyCall: local.isOneCall };
    this.#options.cache.write(asker, { key: store, write }, (after, failure) => {
      call.session = after;
      this.#succeed(call, value, failure);
    });
  }

  #succeed(call: Call, value: EncodedValue | undefined, failure: Failure | undefined): void {
    const { local, node } = call;
    if (local.calls.get(node) !== call) return;
    if (failure !== undefined) {
      this.#emitFinished(call, { status: 'failed', failure });
      this.#close(call);
      this.#fail(local, node, call.session, failure);
      return;
    }
    this.#emitFinished(call, { status: 'returned', value });
    this.#close(call);
    const { ports, strategies, cache } = this.#options;
    if (local.isOneCall && isCausal(call.session.level)) cache.returned(node, call.session);
    triggerNext({ ports, strategies, cache, call, value });
  }

  #close(call: Call): void {
    if (!call.local.calls.delete(call.node)) return;
    this.#running -= 1;
    this.#utilisation.end();
    this.#options.messenger.close(call);
    this.#cloud.forget(call);
    call.local.nodesLeft -= 1;
    if (call.local.nodesLeft === 0) this.#options.onAttemptDone(call.local);
    this.#waiting.shift()?.();
  }

  #fail(local: LocalAttempt, node: NodeId, session: Session, failure: Failure): void {
    local.hasReported = true;
    this.#options.ports.transport.send(SCHEDULER, {
      type: 'scheduler.failed',
      invocation: local.invocation,
      attempt: local.attempt,
      node,
      failure: { ...failure, node, function: local.definitionOf(node).name },
      participants: [...session.participants],
      commitsAfter: session.commitsAfter && [...session.commitsAfter],
    });
  }

  #restart(
    local: LocalAttempt,
    node: NodeId,
    session: Session,
    reason: RestartReason,
    isCutOff?: boolean,
  ): void {
    local.hasReported = true;
    this.#options.ports.transport.send(SCHEDULER, {
      type: 'scheduler.restart',
      invocation: local.invocation,
      attempt: local.attempt,
      node,
      reason,
      participants: [...session.participants],
      isCutOff,
    });
  }

  #emitStarted(call: Call, values: readonly (EncodedValue | undefined)[]): void {
    if (!this.#options.ports.events.isListening('function.started')) return;
    const previews: Record<string, string> = {};
    call.definition.parameters.forEach(({ name }, index) => {
      const value = values[index];
      if (value !== undefined) setOwn(previews, name, preview(value));
    });
    this.#options.ports.events.emit({
      kind: 'function.started',
      ...originOf(call),
      function: call.definition.name,
      arguments: previews,
    });
  }

  #emitFinished(call: Call, outcome: Parameters<typeof describeOutcome>[0]): void {
    const { events, clock } = this.#options.ports;
    call.traceBudget?.close();
    if (!call.local.trace || !events.isListening('function.finished')) return;
    const nowUs = clock.nowUs();
    events.emit({
      kind: 'function.finished',
      ...originOf(call),
      function: call.definition.name,
      durationUs: nowUs - call.startedUs,
      ...describeOutcome(outcome),
    });
  }
}

type FinishedEvent = Extract<RuntimeEvent, { kind: 'function.finished' }>;

const describeOutcome = (
  outcome: Exclude<Outcome, { status: 'cut-off' }> | { readonly status: 'cancelled' },
): Pick<FinishedEvent, 'status' | 'result' | 'error'> => {
  switch (outcome.status) {
    case 'cancelled':
      return { status: 'cancelled' };
    case 'returned':
      return {
        status: 'succeeded',
        result: outcome.value === undefined ? undefined : preview(outcome.value),
      };
    case 'failed': {
      const { type, detail, error } = outcome.failure;
      return {
        status: 'failed',
        error: {
          type,
          name: error?.name ?? type,
          message: error?.message ?? detail,
          stack: error?.stack,
          line: error?.line,
          column: error?.column,
        },
      };
    }
  }
};

const originOf = (call: Call) => ({
  invocation: call.local.invocation,
  attempt: call.local.attempt,
  node: call.node,
  worker: call.worker,
  executor: call.executor,
});

const preview = (text: EncodedValue): string => text.slice(0, PREVIEW_LENGTH_MAX);
