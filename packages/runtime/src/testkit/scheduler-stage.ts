/**
 * A scheduler with a pool of workers, on a clock that the test advances.
 */
import { MAIN_SPACE } from '@stormglass/core';
import type { MessageOf } from '../protocol/role-message.ts';
import { lostReason } from '../protocol/values/restart-reason.ts';
import { Scheduler, type SchedulerOptions } from '../scheduler/scheduler.ts';
import { poolBy } from '../scheduler/workers/worker-pool.ts';
import { HashRing } from '../storage/hash-ring.ts';
import { RoleStage } from './role-stage.ts';

export function startScheduler(
  workers: number,
  workersMax = 6,
  options?: Pick<SchedulerOptions, 'labels' | 'openBorrowing' | 'queueMs' | 'hadOutageSince'> & {
    /** The executors do not report that they have reached an attempt. */
    readonly isSilent?: boolean;
    readonly cores?: number;
  },
) {
  const stage = new RoleStage();
  const added: (() => void)[] = [];
  /** The workers that the scheduler has asked to end. */
  const ended: string[] = [];
  const scheduler = new Scheduler({
    ports: stage.ports,
    ring: new HashRing(['s1']),
    incarnation: 1,
    ...options,
    attemptTimeoutMs: 60_000,
    onOvertime: (worker) => ended.push(worker),
    pool: poolBy({
      workersMax,
      cores: options?.cores ?? 2,
      add: (over) => added.push(over),
      drain: () => {},
      missing: () => 0,
    }),
  });
  scheduler.start();
  for (let keyspace = 0; keyspace < 2; keyspace += 1) {
    for (const { request } of stage.take('storage.scan')) {
      scheduler.receive({
        type: 'storage.scan-result',
        request,
        from: 's1',
        entries: [],
        complete: true,
      });
    }
  }
  const join = (worker: string) =>
    scheduler.receive({
      type: 'scheduler.worker',
      worker,
      executors: [`${worker}/e1`],
      status: 'joined',
    });
  for (let number = 1; number <= workers; number += 1) join(`w${number}`);
  /**
   * Takes the start messages. An executor that is asked to report the start does so immediately, as if the
   * call had to wait.
   */
  function takeStarts(): MessageOf<'executor.start'>[] {
    const starts = stage.take('executor.start');
    if (starts.length === 0 || options?.isSilent === true) return starts;
    for (const { reportsStart, schedule, session } of starts) {
      const { invocation, attempt } = session;
      for (const { executor } of reportsStart === true ? schedule.values() : [])
        scheduler.receive({ type: 'scheduler.started', invocation, attempt, executor });
    }
    return [...starts, ...takeStarts()];
  }
  /** The attempts that were started since the last call. */
  const started = () => [
    ...new Map(
      takeStarts().map(({ session: { invocation }, schedule, sliceMs }) => [
        invocation,
        {
          invocation,
          sliceMs,
          workers: [...new Set(schedule.values().map(({ worker }) => worker))],
        },
      ]),
    ).values(),
  ];
  /** Invokes a DAG of two parallel nodes. */
  function invoke(space: string, invocation = space, source = '', timeoutMs?: number) {
    const registry = scheduler.registryOf(space);
    const limits = { timeoutMs: 2_000, memoryMb: 32 };
    registry.putFunction({
      name: 'f',
      version: registry.nextFunctionVersion('f'),
      language: 'javascript',
      source,
      javascript: '',
      parameters: [],
      ...limits,
    });
    registry.putDag({
      name: 'd',
      version: 1,
      nodes: ['a', 'b'].map((id) => ({ id, function: 'f' })),
      edges: [],
    });
    return invokeAgain(space, invocation, timeoutMs);
  }
  /** Invokes the DAG as it was last defined. */
  function invokeAgain(space: string, invocation: string, timeoutMs?: number, sharesTurn?: true) {
    const envelope = { type: 'scheduler.invoke', request: 1, from: 'client' } as const;
    scheduler.receive({
      ...envelope,
      space: space === MAIN_SPACE ? undefined : space,
      invocation,
      target: { dag: 'd' },
      arguments: new Map(),
      timeoutMs,
      sharesTurn,
      trace: true,
    });
    return started();
  }
  function cutOff(invocation: string) {
    const restart = { type: 'scheduler.restart', attempt: 1, node: 'a', isCutOff: true } as const;
    scheduler.receive({
      ...restart,
      invocation,
      reason: lostReason('secret is long'),
      participants: [],
    });
    return started();
  }
  /** The node asks to send a message. Returns the attempts that were started. */
  function askToSend(invocation: string, attempt = 1, node = 'a') {
    const envelope = { type: 'scheduler.effect', request: 1, from: 'executor' } as const;
    scheduler.receive({ ...envelope, invocation, attempt, node });
    return started();
  }
  const cancel = (invocation: string) =>
    scheduler.receive({ type: 'scheduler.cancel', invocation });
  return {
    scheduler,
    stage,
    added,
    ended,
    cancel,
    join,
    started,
    invoke,
    invokeAgain,
    cutOff,
    askToSend,
  };
}
