/**
 * Closed-loop timings of several requests, interleaved so that background load affects all alike.
 */
export interface Contestant {
  readonly name: string;
  readonly call: () => Promise<void>;
}

export interface Figures {
  readonly name: string;
  readonly calls: number;
  readonly medianUs: number;
  readonly p99Us: number;
}

export const quantile = (sorted: readonly number[], share: number): number =>
  sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * share))] ?? Number.NaN;

const timeUs = async (call: () => Promise<void>): Promise<number> => {
  const start = process.hrtime.bigint();
  await call();
  return Number(process.hrtime.bigint() - start) / 1_000;
};

/** Caps the settling calls: core placement hardly matters for a contestant this slow. */
const SETTLE_MS_MAX = 1_000;

/**
 * Each batch begins with unmeasured calls. Until the kernel has settled client and server on their cores,
 * a bare route takes between half and twice its steady time.
 *
 * @param calls measured calls per contestant, in batches of `batch`
 * @param settle unmeasured calls before each batch
 */
export const measure = async (
  contestants: readonly Contestant[],
  {
    calls,
    batch,
    settle,
  }: {
    readonly calls: number;
    readonly batch: number;
    readonly settle: number;
  },
): Promise<readonly Figures[]> => {
  const durations = new Map(contestants.map(({ name }) => [name, [] as number[]]));
  for (let done = 0; done < calls; done += batch) {
    for (const { name, call } of contestants) {
      const settled = performance.now() + SETTLE_MS_MAX;
      for (let n = 0; n < settle && performance.now() < settled; n += 1) await call();
      for (let n = 0; n < batch; n += 1) durations.get(name)?.push(await timeUs(call));
    }
  }
  return [...durations].map(([name, taken]) => {
    const sorted = taken.toSorted((a, b) => a - b);
    return {
      name,
      calls: sorted.length,
      medianUs: quantile(sorted, 0.5),
      p99Us: quantile(sorted, 0.99),
    };
  });
};

/** The share of a batch in which client and server settle on their cores. */
const SETTLE_SHARE = 0.25;

/** Calls for `ms`, at least once. Returns the durations in ms of the calls that ended after settling. */
export async function timeBatch({ call }: Contestant, ms: number): Promise<number[]> {
  const start = performance.now();
  const durations: number[] = [];
  for (let elapsed = 0; elapsed <= ms;) {
    const us = await timeUs(call);
    elapsed = performance.now() - start;
    if (elapsed > ms * SETTLE_SHARE) durations.push(us / 1_000);
  }
  return durations;
}

/** Closed-loop clients call while `continues`. Returns the calls a second. */
export async function callsPerSecond(
  clients: number,
  continues: (calls: number, elapsedMs: number) => boolean,
  call: (index: number) => Promise<void>,
): Promise<number> {
  const start = performance.now();
  let calls = 0;
  const client = async (): Promise<void> => {
    while (continues(calls, performance.now() - start)) {
      calls += 1;
      await call(calls - 1);
    }
  };
  await Promise.all(Array.from({ length: clients }, client));
  return (calls * 1_000) / (performance.now() - start);
}
