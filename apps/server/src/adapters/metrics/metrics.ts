/**
 * The contents of `/metrics`. Invocations and events are counted as they occur; the rest is read on
 * request.
 */
import { type ClusterStatus, type LogEntry, readCountsOf } from '@stormglass/contract';
import { LRUCache } from 'lru-cache';
import {
  type DefinitionKind,
  type InvocationRecord,
  type InvocationService,
  isTrial,
  type MachineScaling,
  needsPerson,
  statusOf,
} from '@stormglass/control';
import type { Cluster } from '../cluster/cluster.ts';
import { AnswerCounts } from './answer-counts.ts';
import { budgetMetrics } from './budget-metrics.ts';
import { clusterMetrics } from './cluster-metrics.ts';
import { counter, Counts, Durations, gauge, histogram } from './exposition.ts';
import { MachineMetrics } from './machine-metrics.ts';
import { processMetrics } from './process-metrics.ts';
import { scalingMetrics } from './scaling-metrics.ts';
import { useMetrics } from './use-metrics.ts';

export const METRICS_TYPE = 'text/plain; version=0.0.4; charset=utf-8';

/**
 * Only this many recently run functions, and as many DAGs, have metrics: each name costs two dozen series.
 */
const NAMES_MAX = 250;

class Invocations {
  readonly ended = new Counts('status', ['succeeded', 'failed', 'cancelled']);
  readonly durations = new Durations();

  add(status: string, seconds: number): void {
    this.ended.add(status);
    this.durations.add(seconds);
  }
}

const byName = (): LRUCache<string, Invocations> =>
  new LRUCache({ max: NAMES_MAX, memoMethod: () => new Invocations() });

export class Metrics {
  readonly machine = new MachineMetrics();
  #scaling: Pick<MachineScaling, 'refused' | 'verdict'> | undefined;
  readonly #all = new Invocations();
  readonly #of = { dag: byName(), function: byName() };
  readonly #failures = new Counts('type', [
    'function-failed',
    'timeout',
    'overloaded',
    'unavailable',
    'no-placement',
    'serialization-failure',
    'storage-full',
    'internal',
  ]);
  readonly #reads = new Counts('outcome', ['hit', 'miss', 'upstream']);
  #attempts = 0;
  #unhandled = 0;
  #refusedByHold = 0;
  #crashes = 0;
  #forwarded = 0;
  #watches = { size: 0 };
  readonly #answers: AnswerCounts;

  constructor(answers = new AnswerCounts()) {
    this.#answers = answers;
  }

  countRefusalByHold(): void {
    this.#refusedByHold += 1;
  }

  /** Only `main` has metrics by name: in other spaces the same name means something else. */
  countInvocation(record: InvocationRecord, isInMain: boolean, isAccepted = false): void {
    const { answer, program } = record;
    if (answer === undefined) return;
    const status = statusOf(record);
    const seconds = answer.durationUs / 1e6;
    this.#all.add(status, seconds);
    this.#attempts += answer.attempts;
    if (answer.failure !== undefined) this.#failures.add(answer.failure.type);
    if (!isInMain || isTrial(record)) return;
    if (needsPerson(record, isAccepted)) this.#unhandled += 1;
    if (program.kind === 'dag') this.#of.dag.memo(program.name).add(status, seconds);
    const failedFunction = answer.failure?.function;
    for (const { name } of program.functions) {
      // When one function fails, the DAG's other functions count as cancelled.
      this.#of.function
        .memo(name)
        .add((failedFunction ?? name) === name ? status : 'cancelled', seconds);
    }
  }

  countEvent(entry: LogEntry): void {
    const { read, line } = entry;
    const counts = line && readCountsOf(line.letters);
    if (counts !== undefined)
      for (const [outcome, count] of Object.entries(counts))
        if (count > 0) this.#reads.add(outcome, count);
    if (read !== undefined) this.#reads.add(read.outcome, entry.count);
    if (entry.kind !== 'cluster.changed') return;
    const event = entry.event();
    if (event.kind === 'cluster.changed' && event.change === 'worker-crashed') this.#crashes += 1;
  }

  watchScaling(scaling: Pick<MachineScaling, 'refused' | 'verdict'>): void {
    this.#scaling = scaling;
  }

  watchConnections(watches: { readonly size: number }): void {
    this.#watches = watches;
  }

  countForwarded(): void {
    this.#forwarded += 1;
  }

  async read(
    status: ClusterStatus,
    runs: InvocationService['load'],
    { merges, supervisor }: Pick<Cluster, 'merges' | 'supervisor'>,
  ): Promise<string> {
    const { ended, durations } = this.#all;
    return [
      await processMetrics(),
      counter(
        'stormglass_invocations_total',
        'Invocations that ended, by status.',
        ended.samples(),
      ),
      histogram(
        'stormglass_invocation_duration_seconds',
        'From acceptance to the end, over all attempts.',
        durations.samples(),
      ),
      counter(
        'stormglass_invocation_attempts_total',
        'Attempts of the invocations that ended.',
        this.#attempts,
      ),
      counter(
        'stormglass_invocation_failures_total',
        'Failures, by problem type.',
        this.#failures.samples(),
      ),
      counter(
        'stormglass_invocations_unhandled_total',
        'Failed runs of main that need attention: no handler has started, and the platform has not refused them.',
        this.#unhandled,
      ),
      counter(
        'stormglass_invocations_refused_total',
        'Calls answered with overloaded or too-many-runs, by what had no room for them.',
        Object.entries({ ...this.#scaling?.refused, 'run-limit': runs.refused }).map(
          ([reason, count]) => [{ reason }, count],
        ),
      ),
      counter(
        'stormglass_calls_on_hold_total',
        'Synchronous calls that a hold has refused.',
        this.#refusedByHold,
      ),
      gauge('stormglass_invocations_held', 'Accepted runs waiting for a run limit.', runs.held),
      this.#named('dag', 'Invocations of a DAG'),
      this.#named('function', 'Invocations of a function, and of DAGs that use it'),
      counter(
        'stormglass_cache_reads_total',
        'Reads of traced invocations, by where the value came from.',
        this.#reads.samples(),
      ),
      counter(
        'stormglass_worker_crashes_total',
        'Workers that exited unexpectedly, or were killed.',
        this.#crashes,
      ),
      counter(
        'stormglass_cold_starts_total',
        'Calls for which a worker had to open an instance of their function.',
        supervisor.coldStarts(),
      ),
      gauge(
        'stormglass_python_memory_bytes',
        'Memory of the jails of Python functions, which PYTHON_MEMORY_MB bounds.',
        supervisor.pythonBytes(),
      ),
      counter(
        'stormglass_forwarded_requests_total',
        'Requests that this machine passed on to the controller.',
        this.#forwarded,
      ),
      counter(
        'stormglass_storage_merges_total',
        'Writes of keys that storage nodes here have accepted, as the owner or as a replica.',
        Object.entries(merges).map(([role, count]) => [{ role }, count]),
      ),
      gauge(
        'stormglass_watch_connections',
        'Open connections that watch keys.',
        this.#watches.size,
      ),
      useMetrics(supervisor, NAMES_MAX),
      this.#answers.read(),
      clusterMetrics(status, runs.queued),
      budgetMetrics(status),
      this.machine.read(),
      scalingMetrics(this.#scaling?.verdict()),
    ].join('');
  }

  #named(kind: DefinitionKind, what: string): string {
    const samplesOf = (part: 'ended' | 'durations') =>
      [...this.#of[kind]].flatMap(([name, invocations]) =>
        invocations[part].samples({ [kind]: name }),
      );
    return (
      counter(`stormglass_${kind}_invocations_total`, `${what}, by status.`, samplesOf('ended')) +
      histogram(
        `stormglass_${kind}_invocation_duration_seconds`,
        `${what}, start to end.`,
        samplesOf('durations'),
      )
    );
  }
}
