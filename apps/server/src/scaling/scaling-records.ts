/**
 * The records that scaling keeps over a restart and a change of controller: its settings, the machines that
 * it wants, and the time for which each objective was missed.
 */
import {
  type ScalingSettings,
  type ScalingSettingsBody,
  shownObjective,
} from '@stormglass/contract';
import { refusalDuringUpgrade } from '@stormglass/control';
import { fail, type Failure, MACHINES_MAX, type Result, succeed } from '@stormglass/core';
import * as z from 'zod';
import type { Cluster } from '../cluster/cluster.ts';
import { SharedTable, type TableChanges, type TableDependencies } from '../cluster/shared-table.ts';

const DAY_MS = 86_400_000;
const BUDGET_DAYS = 30;
const BUDGET_MS = 0.001 * BUDGET_DAYS * DAY_MS;

const KEY = 'cluster';
const DEFAULTS: ScalingSettings = { machinesMin: 1, machinesMax: MACHINES_MAX, isPaused: false };

const settingsRecord = z.object({
  objective: shownObjective.optional(),
  machinesMin: z.number(),
  machinesMax: z.number(),
  isPaused: z.boolean(),
});
const wantedRecord = z.object({ wanted: z.number(), generation: z.number() });
/** `day` counts from 1970. */
const missesRecord = z.array(z.object({ day: z.number(), missedMs: z.number() }));
type Misses = z.infer<typeof missesRecord>;

const recent = (misses: Misses, wallMs: number): Misses =>
  misses.filter(({ day }) => day > wallMs / DAY_MS - BUDGET_DAYS - 1);

const sumOf = (misses: Misses): number => misses.reduce((sum, { missedMs }) => sum + missedMs, 0);

const crossed = ({ machinesMin, machinesMax }: ScalingSettings): Failure => ({
  type: 'invalid-request',
  detail: `\`machinesMin\` would be ${machinesMin}, and so above \`machinesMax\`, ${machinesMax}. Send both.`,
});

export class ScalingRecords {
  readonly #cluster: TableDependencies['cluster'];
  readonly #settings: SharedTable<ScalingSettings>;
  readonly #wanted: SharedTable<z.infer<typeof wantedRecord>>;
  readonly #misses: SharedTable<Misses>;

  constructor(
    cluster: Pick<Cluster, 'space' | 'ownStore' | 'machines'>,
    warn: TableDependencies['warn'],
  ) {
    this.#cluster = cluster;
    // Without `machines`, because only the controller reads these tables.
    const deps = {
      cluster: { space: cluster.space, ownStore: cluster.ownStore },
      isCopy: false,
      warn,
    };
    const table = <T>(name: string, schema: z.ZodType<T>) =>
      new SharedTable(deps, { name, title: 'Scaling', schema });
    this.#settings = table('scaling-settings', settingsRecord);
    this.#wanted = table('scaling-wanted', wantedRecord);
    this.#misses = table('scaling-misses', missesRecord);
  }

  async load(): Promise<void> {
    await Promise.all([this.#settings.load(), this.#wanted.load(), this.#misses.load()]);
  }

  get settings(): ScalingSettings {
    return this.#settings.get(KEY) ?? DEFAULTS;
  }

  configure(body: ScalingSettingsBody): Promise<Result<undefined>> {
    return this.#change(this.#settings, () => {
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

  /** The last controller's decision, unless the whole cluster has started since. */
  get wanted(): number | undefined {
    const saved = this.#wanted.get(KEY);
    return saved?.generation === this.#cluster.machines?.view().generation
      ? saved?.wanted
      : undefined;
  }

  async saveWanted(wanted: number): Promise<void> {
    const generation = this.#cluster.machines?.view().generation;
    if (generation === undefined) return;
    const saved = this.#wanted.get(KEY);
    if (saved?.wanted === wanted && saved.generation === generation) return;
    await this.#change(this.#wanted, () => succeed([[KEY, { wanted, generation }]]));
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
    await this.#change(this.#misses, () => {
      const old = this.#misses
        .entries()
        .filter(([, misses]) => recent(misses, wallMs).length === 0);
      return succeed([
        ...old.map(([id]) => [id, undefined] as const),
        ...ids.map((id) => [id, charged(id)] as const),
      ]);
    });
  }

  async #change<T>(
    table: SharedTable<T>,
    decide: () => Result<TableChanges<T>>,
  ): Promise<Result<undefined>> {
    const refusal = refusalDuringUpgrade(this.#cluster, 'The settings of scaling', 19);
    return refusal === undefined ? table.change(decide) : fail(refusal);
  }
}
