/**
 * The warm-up of all benches and evaluations. V8 optimises after a number of calls, not after a time, so
 * every side of a comparison gets the same number. By the clock, the slower side would get fewer.
 */

/** The calls of a warm-up. A server of Stormglass gets quicker for over 10,000. */
export const WARM_UP_CALLS = {
  small: 20_000,
  /** For calls of several milliseconds, of which 20,000 would take minutes. */
  heavy: 4_000,
};

/** The calls that are timed as a figure of their own, because users meet them after every start. */
export const FIRST_CALLS = 1_000;

/** The sides alternate in batches: one that idled through another's whole warm-up measured a tenth slower. */
const BATCH_CALLS = 4_000;

/** One client would take several times as long for the same calls. */
const CLIENTS_MIN = 8;

/** The share of a warm-up that a quick run takes. */
const QUICK_SHARE = 1 / 20;

export interface WarmUp {
  readonly calls: number;
  /** The clients of the measurement, which also make the first calls. */
  readonly clients: number;
}

/** The start of one side's warm-up: {@link FIRST_CALLS}, or all of a shorter one. */
export interface FirstCalls {
  readonly calls: number;
  readonly seconds: number;
}

export const shortened = (calls: number, quick: boolean): number =>
  quick ? Math.ceil(calls * QUICK_SHARE) : calls;

/** @param run makes exactly the calls of `batch`, with its clients */
export async function warmUp<Side>(
  sides: readonly Side[],
  { calls, clients }: WarmUp,
  run: (side: Side, batch: WarmUp) => Promise<unknown>,
): Promise<Map<Side, FirstCalls>> {
  const first = Math.min(calls, FIRST_CALLS);
  const firstCalls = new Map<Side, FirstCalls>();
  for (const side of sides) {
    const startMs = performance.now();
    await run(side, { calls: first, clients });
    firstCalls.set(side, { calls: first, seconds: (performance.now() - startMs) / 1_000 });
  }
  for (let left = calls - first; left > 0; left -= BATCH_CALLS) {
    const batch = { calls: Math.min(left, BATCH_CALLS), clients: Math.max(clients, CLIENTS_MIN) };
    for (const side of sides) await run(side, batch);
  }
  return firstCalls;
}

/** Makes the calls of a batch from closed-loop clients. After a failure, no client begins another. */
export async function callBatch(
  { calls, clients }: WarmUp,
  call: (client: number) => Promise<unknown>,
): Promise<void> {
  let left = calls;
  const callInTurn = async (_: unknown, client: number): Promise<void> => {
    try {
      while (left > 0) {
        left -= 1;
        await call(client);
      }
    } finally {
      left = 0;
    }
  };
  await Promise.all(Array.from({ length: clients }, callInTurn));
}
