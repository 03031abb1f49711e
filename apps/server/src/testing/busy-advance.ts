/**
 * Tells the author of a test what keeps `advance` busy, since a frequent schedule makes it look like a hang.
 */
import type { InvocationRecord } from '@stormglass/control';

/** After so many runs of one origin, their pace is taken to be steady. */
const SAMPLE_RUNS = 500;
/** Fewer runs take only seconds. */
const MANY_RUNS = 5_000;

interface Advance {
  /** By trigger, or else by function or DAG: the runs so far, and the time of the first. */
  readonly counts: Map<string, { runs: number; readonly firstMs: number }>;
  readonly untilMs: number;
}

export class BusyAdvance {
  readonly #nowMs: () => number;
  readonly #inProgress = new Set<Advance>();

  constructor(nowMs: () => number) {
    this.#nowMs = nowMs;
  }

  async during(forMs: number, work: Promise<void>): Promise<void> {
    const advance = { untilMs: this.#nowMs() + forMs, counts: new Map() };
    this.#inProgress.add(advance);
    await work.finally(() => this.#inProgress.delete(advance));
  }

  /** Call when a run, or a further segment of one, begins. */
  onStarted({ trigger, program }: InvocationRecord): void {
    const origin = trigger === undefined ? program.name : `the trigger ${trigger}`;
    const nowMs = this.#nowMs();
    for (const { untilMs, counts } of this.#inProgress) {
      const count = counts.get(origin) ?? { runs: 0, firstMs: nowMs };
      counts.set(origin, count);
      count.runs += 1;
      // A burst at one moment tells no pace.
      if (count.runs !== SAMPLE_RUNS || nowMs === count.firstMs) continue;
      const everyMs = (nowMs - count.firstMs) / (SAMPLE_RUNS - 1);
      const expected = SAMPLE_RUNS + Math.round((untilMs - nowMs) / everyMs);
      if (expected < MANY_RUNS) continue;
      const remedy =
        trigger === undefined
          ? 'Advance by less, or hold it first.'
          : 'Name the triggers that this test needs, as in testFolder(folder, { triggers: [NAME] }).';
      process.emitWarning(
        `advance is busy with ${origin}. At its pace it runs about ${expected.toLocaleString('en')} times. ${remedy}`,
        'StormglassWarning',
      );
    }
  }
}
