/**
 * Reads this machine's budgets and promised work, and sets the conditions that follow from them.
 */
import {
  budgetNamed,
  BUDGETS,
  type BudgetStatus,
  type ClusterStatus,
  fullestOf,
  type Readings,
  type Usage,
  WORK,
  workNamed,
  type WorkStatus,
} from '@stormglass/contract';
import { within } from '@stormglass/control';
import { ignoreRefusal } from '@stormglass/runtime';
import type { Cluster } from './cluster.ts';

const NEARLY_FULL = 0.8;
/** A budget stays nearly full down to this share, so that its condition does not come and go. */
const RELIEVED = 0.7;
const LOOK_MS = 5_000;
/** A source that takes longer counts with its last readings. A machine's status must come within 750 ms. */
const SOURCE_WAIT_MS = 250;

export interface Source {
  readonly read: () => Readings | Promise<Readings | readonly Readings[]>;
  /** No condition follows from it, so it is read only for somebody who asks. */
  readonly isOnDemand?: true;
}

type Judged = Pick<ClusterStatus, 'budgets' | 'work' | 'files'>;

function isNearlyFull(name: string, { used, limit, keepsMs = 0 }: Usage, was: boolean): boolean {
  const { ample = Infinity, keepsMsMin = Infinity } = budgetNamed(name) ?? {};
  const share = was ? RELIEVED : NEARLY_FULL;
  return used >= limit * share && limit - used < ample && keepsMs < keepsMsMin;
}

/** The fullest of each budget, in the order of the table. @param near those that were nearly full */
export function budgetsOf(
  all: readonly Readings[],
  near: ReadonlySet<string> = new Set(),
): BudgetStatus[] {
  const found = Map.groupBy(
    all.flatMap(({ budgets = {} }) => Object.entries(budgets)),
    ([name]) => name,
  );
  return Object.keys(BUDGETS).flatMap((name) => {
    const usages = found.get(name)?.flatMap(([, usage]) => usage ?? []) ?? [];
    const nearlyFull = usages.filter((candidate) => isNearlyFull(name, candidate, near.has(name)));
    const usage = fullestOf(nearlyFull) ?? fullestOf(usages);
    if (usage === undefined) return [];
    return { name, ...usage, ...(nearlyFull.length > 0 && { isNearlyFull: true as const }) };
  });
}

function workOf(all: readonly Readings[]): WorkStatus[] {
  const found = Map.groupBy(
    all.flatMap(({ work = {} }) => Object.entries(work)),
    ([name]) => name,
  );
  return Object.keys(WORK).flatMap((name) => {
    const backlogs = found.get(name)?.flatMap(([, backlog]) => backlog ?? []) ?? [];
    if (backlogs.length === 0) return [];
    const count = backlogs.reduce((sum, backlog) => sum + backlog.count, 0);
    const ages = backlogs.flatMap(({ oldestMs }) => oldestMs ?? []);
    if (ages.length === 0) return { name, count };
    const oldestMs = Math.round(Math.max(...ages));
    const isLate = oldestMs >= (workNamed(name)?.late?.afterMs ?? Infinity);
    return { name, count, oldestMs, ...(isLate && { isLate }) };
  });
}

const joined = (sentences: readonly string[]): string | undefined =>
  sentences.length === 0 ? undefined : sentences.join(' ');

/** It has no figure that changes, so a warning that somebody has closed stays closed. */
export const nearlyFullText = (budgets: readonly BudgetStatus[]): string | undefined =>
  joined(
    budgets.flatMap(({ name, of, isNearlyFull: isNear }) => {
      const budget = isNear && budgetNamed(name);
      if (budget === undefined) return [];
      const { title, atLimit, remedy } = budget;
      const where = of === undefined ? '' : ` (${of})`;
      return `${title}${where}: nearly full. At the limit: ${atLimit} ${remedy}`;
    }),
  );

const lateText = (work: readonly WorkStatus[]): string | undefined =>
  joined(
    work.flatMap(({ name, isLate }) => {
      const { title, late } = (isLate && workNamed(name)) ?? {};
      if (late === undefined) return [];
      return `${title}: the oldest has waited for over ${late.afterMs / 60_000} min. ${late.remedy}`;
    }),
  );

/** A source with its last readings. One that hangs is not asked again meanwhile. */
interface Reader extends Source {
  last: readonly Readings[];
  /** Set while it is read. Resolves when that has ended, or has taken too long. */
  reading?: Promise<void> | undefined;
}

/** The gauges of each machine whose app has started. */
const running = new WeakMap<Cluster, Gauges>();

export const gaugesOf = (cluster: Cluster): Gauges | undefined => running.get(cluster);

export class Gauges {
  readonly #cluster: Cluster;
  readonly #readers: readonly Reader[];
  #near: ReadonlySet<string> = new Set();
  #timer: NodeJS.Timeout | undefined;

  constructor(cluster: Cluster, sources: readonly Source[]) {
    this.#cluster = cluster;
    this.#readers = sources.map((source) => ({ ...source, last: [] }));
  }

  start(): void {
    running.set(this.#cluster, this);
    const look = (): void => void this.read(true).catch(this.#cluster.ports.onBug);
    this.#timer = setInterval(look, LOOK_MS).unref();
  }

  stop(): void {
    clearInterval(this.#timer);
    if (running.get(this.#cluster) === this) running.delete(this.#cluster);
  }

  /** Also brings the conditions up to date. @param isBrief nothing but that is wanted */
  async read(isBrief = false): Promise<Judged> {
    const { conditions, machines } = this.#cluster;
    const readers = this.#readers.filter(({ isOnDemand }) => !(isBrief && isOnDemand));
    await Promise.all(readers.map((reader) => this.#refresh(reader)));
    const all = readers.flatMap(({ last }) => last);
    const [budgets, work] = [budgetsOf(all, this.#near), workOf(all)];
    const own = budgets.filter(({ name }) => budgetNamed(name)?.isOfSpace !== true);
    this.#near = new Set(own.flatMap((one) => (one.isNearlyFull ? one.name : [])));
    // A full disk has a condition of its own.
    const isDiskFull = conditions.all().some(({ type }) => type === 'storage-full');
    const coming = own.filter(({ name }) => !(isDiskFull && name === 'disk'));
    conditions.set('nearly-full', nearlyFullText(coming));
    conditions.set('work-late', lateText(work));
    const files = all
      .flatMap((one) => Object.entries(one.files ?? {}))
      .map(([name, bytes]) => ({ name, machine: machines.self, bytes }));
    return {
      budgets: budgets.map((budget) => ({ ...budget, machine: machines.self })),
      ...(work.length > 0 && { work }),
      ...(files.length > 0 && { files }),
    };
  }

  #refresh(reader: Reader): Promise<void> {
    const { timers, onBug } = this.#cluster.ports;
    if (reader.reading !== undefined) return reader.reading;
    const read = async (): Promise<void> => {
      reader.last = [await reader.read()].flat();
    };
    const done = read()
      .catch(ignoreRefusal)
      .catch(onBug)
      .finally(() => {
        reader.reading = undefined;
      });
    reader.reading = within(timers, SOURCE_WAIT_MS, done);
    return reader.reading;
  }
}
