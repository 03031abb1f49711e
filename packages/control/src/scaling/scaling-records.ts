/**
 * The records that scaling keeps over a restart and a change of controller: its settings, the machines that
 * it wants, and the time for which each objective was missed.
 */
import type { ScalingSettings, ScalingSettingsBody } from '@stormglass/contract';
import { TABLES } from '../tables/all-tables.ts';
import type { Misses, Wanted } from '../tables/records.ts';
import { Table, type TableCluster } from '../tables/table.ts';
import { fail, type Failure, MACHINES_MAX, type Result, succeed } from '@stormglass/core';

const DAY_MS = 86_400_000;
const BUDGET_DAYS = 30;
const BUDGET_MS = 0.001 * BUDGET_DAYS * DAY_MS;

const KEY = 'cluster';
const DEFAULTS: ScalingSettings = { machinesMin: 1, machinesMax: MACHINES_MAX, isPaused: false };

const recent = (misses: Misses, wallMs: number): Misses =>
  misses.filter(({ day }) => day > wallMs / DAY_MS - BUDGET_DAYS - 1);

const sumOf = (misses: Misses): number => misses.reduce((sum, { missedMs }) => sum + missedMs, 0);

const crossed = ({ machinesMin, machinesMax }: ScalingSettings): Failure => ({
  type: 'invalid-request',
  detail:
    `\`machinesMin\` would be ${machinesMin}, which is above \`machinesMax\`, ` +
    `${machinesMax}. Send both.`,
});

export class ScalingRecords {
  readonly #cluster: TableCluster;
  readonly #settings: Table<ScalingSettings>;
  readonly #wanted: Table<Wanted>;
  readonly #misses: Table<Misses>;

  constructor(cluster: TableCluster) {
    this.#cluster = cluster;
    this.#settings = new Table(cluster, TABLES.scalingSettings);
    this.#wanted = new Table(cluster, TABLES.scalingWanted);
    this.#misses = new Table(cluster, TABLES.scalingMisses);
  }

  async load(term: AbortSignal): Promise<void> {
    await Promise.all([
      this.#settings.lead(term),
      this.#wanted.lead(term),
      this.#misses.lead(term),
    ]);
  }

  get settings(): ScalingSettings {
    return this.#settings.get(KEY) ?? DEFAULTS;
  }

  configure(body: ScalingSettingsBody): Promise<Result<undefined>> {
    return this.#settings.change(() => {
      const before = this.settings;
      const objective = body.objective === undefined ? before.objective : body.objective;
      const next = {
        ...(objective && { objective }),
        machinesMin: body.machinesMin ?? before.machinesMin,
        machinesMax: body.machinesMax ?? before.machinesMax,
        isPaused: body.isPaused ?? before.isPaused,
      };
      return next.machinesMin > next.machinesMax ? fail(crossed(next)) : succeed([[KEY, next]]);
    });
  }

  /** The last controller's decision, unless the whole cluster has restarted since. */
  get wanted(): number | undefined {
    const saved = this.#wanted.get(KEY);
    return saved?.generation === this.#cluster.machines.view().generation
      ? saved.wanted
      : undefined;
  }

  async saveWanted(wanted: number): Promise<void> {
    const { generation } = this.#cluster.machines.view();
    const saved = this.#wanted.get(KEY);
    if (saved?.wanted === wanted && saved.generation === generation) return;
    await this.#wanted.change(() => succeed([[KEY, { wanted, generation }]]));
  }

  budgetLeft(id: string, wallMs: number): number {
    return Math.max(0, 1 - sumOf(recent(this.#misses.get(id) ?? [], wallMs)) / BUDGET_MS);
  }

  /** Charges a period to the budgets of these objectives, and forgets misses that no longer count. */
  async charge(ids: readonly string[], spanMs: number, wallMs: number): Promise<void> {
    const today = Math.floor(wallMs / DAY_MS);
    const charged = (id: string): Misses => {
      const misses = recent(this.#misses.get(id) ?? [], wallMs);
      const missedMs = spanMs + sumOf(misses.filter(({ day }) => day === today));
      return [...misses.filter(({ day }) => day !== today), { day: today, missedMs }];
    };
    await this.#misses.change(() => {
      const old = this.#misses.sorted().filter(([, misses]) => recent(misses, wallMs).length === 0);
      return succeed([
        ...old.map(([id]) => [id, undefined] as const),
        ...ids.map((id) => [id, charged(id)] as const),
      ]);
    });
  }
}
