/**
 * The gauge of the runs in To do. Only the controller has it.
 */
import { within } from '@stormglass/control';
import { ignoreRefusal, type Timers } from '@stormglass/runtime';
import { Counts, gauge } from './exposition.ts';

/** The first count reads all failed runs of the history. A scrape does not wait longer than this for it. */
const COUNT_WAIT_MS = 1_000;

interface ListedRun {
  readonly id: string;
  readonly runStatus?: string | undefined;
  readonly group: { readonly status: string };
}

interface AttentionDependencies {
  /** The runs in To do, once for each of their groups. `undefined` on a machine that is not the controller. */
  readonly listRuns: () => Promise<readonly ListedRun[]> | undefined;
  readonly timers: Timers;
  readonly onBug: (error: unknown) => void;
}

export class AttentionMetrics {
  readonly #deps: AttentionDependencies;
  #counting: Promise<void> | undefined;
  #counts: Counts | undefined;

  constructor(deps: AttentionDependencies) {
    this.#deps = deps;
  }

  /** Uses the previous count if the new one takes too long, and has no samples before the first. */
  async read(): Promise<string> {
    const { timers, onBug } = this.#deps;
    this.#counting ??= this.#count()
      .catch(ignoreRefusal)
      .catch(onBug)
      .finally(() => (this.#counting = undefined));
    await within(timers, COUNT_WAIT_MS, this.#counting);
    return gauge(
      'stormglass_runs_needing_attention',
      'Runs of main that are in To do, by their status.',
      this.#counts?.samples() ?? [],
    );
  }

  async #count(): Promise<void> {
    const runs = await this.#deps.listRuns();
    const counts = new Counts('status', ['failed', 'succeeded', 'suspended']);
    const statuses = new Map(runs?.map((run) => [run.id, run.runStatus ?? run.group.status]));
    for (const status of statuses.values()) counts.add(status);
    this.#counts = runs && counts;
  }
}
