/**
 * One executor on a {@link RoleStage}. The test plays the functions, the cache and the other roles.
 */
import {
  type Capsule,
  type ConsistencyLevel,
  NO_DEPENDENCIES,
  recordRead,
  type Session,
  startSession,
} from '@stormglass/core';
import { Executor } from '../executor/executor.ts';
import type {
  CallListener,
  CpuBudget,
  FunctionCall,
  FunctionHost,
} from '../ports/function-host.ts';
import type { MessageOf } from '../protocol/role-message.ts';
import { RoleStage } from './role-stage.ts';

/** Runs its part of the DAG f → g, with f on w1 and g on w2. */
export class ExecutorStage extends RoleStage {
  readonly calls: CallListener[] = [];
  readonly cpuBudgets: (CpuBudget | undefined)[] = [];
  readonly meters: FunctionCall['meter'][] = [];
  readonly started: FunctionCall[] = [];
  readonly cancelled: string[] = [];
  returnsAtOnce = false;
  readonly #host: FunctionHost = {
    returnsAtOnce: () => this.returnsAtOnce,
    start: (call, listener) => {
      this.started.push(call);
      this.cpuBudgets.push(call.cpuBudget);
      this.meters.push(call.meter);
      this.calls.push(listener);
    },
    cancel: (id) => void this.cancelled.push(id),
    pinnedFunctions: () => [],
    close: () => undefined,
  };
  readonly executor: Executor;
  readonly session: Session;

  constructor(worker: 'w1' | 'w2', level: ConsistencyLevel = 'causal-cut') {
    super();
    const { ports } = this;
    const id = `${worker}/e1`;
    this.executor = new Executor({
      id,
      worker,
      incarnation: 1,
      ports,
      ring: { nodes: ['s1', 's2'], ownerOf: () => 's1' },
      host: this.#host,
    });
    this.session = startSession({ invocation: 'i1', attempt: 1, level });
  }

  start(more: Partial<MessageOf<'executor.start'>> = {}, parameters: readonly string[] = []): void {
    const definition = (name: string) => ({
      space: more.space,
      name,
      version: 1,
      source: '',
      javascript: '',
      language: 'javascript' as const,
      parameters: parameters.map((parameter) => ({ name: parameter, required: true })),
      timeoutMs: 1_000,
      memoryMb: 8,
    });
    this.executor.receive({
      type: 'executor.start',
      dag: 'fg',
      nodes: [
        { id: 'f', function: 'f' },
        { id: 'g', function: 'g' },
      ],
      edges: [{ from: 'f', to: 'g', parameter: 'x' }],
      schedule: new Map([
        ['f', { worker: 'w1', executor: 'w1/e1' }],
        ['g', { worker: 'w2', executor: 'w2/e1' }],
      ]),
      arguments: new Map(),
      withoutCloud: [],
      definitions: [definition('f'), definition('g')],
      versions: new Map([
        ['f', 1],
        ['g', 1],
      ]),
      session: this.session,
      timeoutMs: 10_000,
      trace: false,
      ...more,
    });
  }

  trigger(session = this.session): void {
    this.executor.receive({
      type: 'executor.trigger',
      invocation: 'i1',
      attempt: 1,
      from: 'f',
      to: 'g',
      session,
    });
  }

  lose(): void {
    this.executor.receive({
      type: 'executor.lost',
      invocation: 'i1',
      attempt: 1,
      nodes: ['f'],
      cause: 'The worker w1 was lost.',
    });
  }

  /** The cache answers a request with a version of its key. */
  answer(sent: MessageOf<'cache.get'>, capsule: Capsule, closure = NO_DEPENDENCIES): void {
    const [key = ''] = sent.keys;
    this.executor.receive({
      type: 'cache.get-result',
      request: sent.request,
      found: [capsule],
      session: recordRead(sent.session, { key, capsule, self: 'w1', closure }),
    });
  }
}
