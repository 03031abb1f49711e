/**
 * The metrics that only a machine of a cluster has.
 */
import { CONTROLLER, type ClusterView, type EngineMeter } from '@stormglass/runtime';
import type { Machines } from '@stormglass/control';
import { counter, Durations, gauge, histogram } from './exposition.ts';

/** The median of a save is taken over this many. */
const RECENT_SAVES = 101;

const termsHeld = ({ holders }: ClusterView, { self }: Machines): readonly string[] =>
  [...holders]
    .filter(([store, { machine }]) => machine === self && store !== CONTROLLER)
    .map(([store, { term }]) => `${store}.${term}`);

export class MachineMetrics implements EngineMeter {
  readonly #saves = new Durations();
  readonly #recentMs: number[] = [];
  #saved = 0;
  #loads = 0;
  #takeovers = 0;
  #machines: Machines | undefined;

  readonly onSave = (durationMs: number): void => {
    this.#saves.add(durationMs / 1_000);
    this.#recentMs[this.#saved % RECENT_SAVES] = durationMs;
    this.#saved += 1;
  };

  readonly onLoad = (count: number): void => {
    this.#loads += count;
  };

  /** The median duration of the recent saves; 0 before the first. */
  readonly saveMs = (): number => {
    const medianMs = this.#recentMs.toSorted((a, b) => a - b)[this.#recentMs.length >> 1] ?? 0;
    return Math.round(medianMs * 100) / 100;
  };

  /** Call once the machine is ready. The nodes that it holds by then count as taken over. */
  watch(machines: Machines): void {
    this.#machines = machines;
    this.#takeovers = termsHeld(machines.view(), machines).length;
    machines.onChange((view, before) => {
      const held = termsHeld(before, machines);
      this.#takeovers += termsHeld(view, machines).filter((term) => !held.includes(term)).length;
    });
  }

  read(): string {
    const machines = this.#machines;
    if (machines === undefined) return '';
    const view = machines.view();
    const { engineMs, storageMs } = machines.waits();
    return [
      gauge(
        'stormglass_machines',
        'Members of the cluster, as this machine knows them.',
        view.machines.length,
      ),
      gauge(
        'stormglass_storage_nodes_held',
        'Storage nodes that this machine holds.',
        termsHeld(view, machines).length,
      ),
      counter(
        'stormglass_storage_takeovers_total',
        'Storage nodes that this machine has taken over.',
        this.#takeovers,
      ),
      histogram(
        'stormglass_engine_save_duration_seconds',
        'Statements that save batches in the database.',
        this.#saves.samples(),
      ),
      counter('stormglass_engine_loads_total', 'Records requested from the database.', this.#loads),
      gauge(
        'stormglass_engine_stall_seconds',
        'How long the database has not acknowledged a heartbeat, a save or a read; 0 below 3 s.',
        engineMs / 1_000,
      ),
      gauge(
        'stormglass_storage_wait_seconds',
        'The age of the oldest request that a storage node has not answered.',
        storageMs / 1_000,
      ),
      gauge(
        'stormglass_link_backlog_bytes',
        'Bytes that wait on the links to other machines.',
        machines.backlogBytes(),
      ),
    ].join('');
  }
}
