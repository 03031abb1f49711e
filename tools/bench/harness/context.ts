/**
 * The context of one evaluation: servers that end with it, turns, progress, and the list of
 * contestants that were left out.
 */
import { ApiClient } from './api-client.ts';
import { quantile, timeBatch, type Contestant } from './measure.ts';
import type { ChildServer } from './child-server.ts';
import { startContestant, startStormglass, type ContestantName } from './servers.ts';
import { isStormglass, type Bar } from './plot.ts';
import { callBatch, type FirstCalls, shortened, warmUp, type WarmUp } from './warm-up.ts';

export interface LeftOut {
  readonly name: string;
  readonly reason: string;
}

/** A warm-up that has happened, with the first calls of each contestant. */
export interface WarmedUp extends WarmUp {
  /** The word for its calls, where an evaluation has several warm-ups: "puts". */
  readonly of?: string;
  readonly first: readonly (FirstCalls & { readonly name: string })[];
}

export const reasonOf = (error: unknown): string =>
  error instanceof Error ? error.message : String(error);

export function barOf(name: string, durations: readonly number[]): Bar {
  const sorted = durations.toSorted((a, b) => a - b);
  return {
    name,
    median: quantile(sorted, 0.5),
    p99: quantile(sorted, 0.99),
    samples: sorted.length,
  };
}

const TURN_TIMEOUT_MS = 120_000;

/** Keeps a contestant that hangs from holding up the run. */
function inTime<T>(turn: Promise<T>): Promise<T> {
  const { promise: overdue, reject } = Promise.withResolvers<never>();
  const timer = setTimeout(
    () => reject(new Error(`a turn took over ${TURN_TIMEOUT_MS / 1_000} s`)),
    TURN_TIMEOUT_MS,
  );
  return Promise.race([turn, overdue]).finally(() => clearTimeout(timer));
}

export class Context {
  /** Whether to take fewer measurements. */
  readonly quick: boolean;
  /** Prints a line about what is running now. */
  readonly progress: (text: string) => void;
  readonly leftOut: LeftOut[] = [];
  readonly warmUps: WarmedUp[] = [];
  readonly #cleanUps: (() => unknown)[] = [];

  constructor(quick: boolean, progress: (text: string) => void) {
    this.quick = quick;
    this.progress = progress;
  }

  /** Runs `cleanUp` when the evaluation ends, fails or is interrupted; the last one given runs first. */
  defer(cleanUp: () => unknown): void {
    this.#cleanUps.push(cleanUp);
  }

  /** A client that is closed with the evaluation. */
  clientOf({ url }: ChildServer): ApiClient {
    const api = new ApiClient(url);
    this.defer(() => api.close());
    return api;
  }

  /** Starts a Stormglass with an empty store. */
  stormglass(env: NodeJS.ProcessEnv = {}): Promise<ChildServer> {
    return this.#own(startStormglass(undefined, env));
  }

  /**
   * Installs what a server of `contestants/` needs, and starts it.
   *
   * @param name what the plot calls it
   * @returns `undefined` if it is left out
   */
  contestant(
    name: string,
    file: ContestantName,
    env: NodeJS.ProcessEnv = {},
  ): Promise<ChildServer | undefined> {
    this.progress(`Starting ${name}`);
    return this.attempt(name, () => this.#own(startContestant(file, env)));
  }

  /** Starts a Redis. Returns the path of its Unix socket, or `undefined` if it is left out. */
  async redis(name: string, { fsync }: { readonly fsync: boolean }): Promise<string | undefined> {
    const server = await this.contestant(name, 'redis', { REDIS_FSYNC: String(fsync) });
    return server && `${server.dataDir}/redis.sock`;
  }

  /** Leaves the contestant out if `work` fails. A failure of Stormglass fails the evaluation instead. */
  async attempt<T>(name: string, work: () => Promise<T>): Promise<T | undefined> {
    try {
      return await work();
    } catch (error) {
      if (isStormglass(name)) throw new Error(`${name}: ${reasonOf(error)}`, { cause: error });
      this.leaveOut(name, reasonOf(error));
      return undefined;
    }
  }

  isLeftOut(name: string): boolean {
    return this.leftOut.some((other) => other.name === name);
  }

  leaveOut(name: string, reason: string): void {
    if (this.isLeftOut(name)) return;
    this.leftOut.push({ name, reason });
    this.progress(`${name} is left out: ${reason}`);
  }

  /**
   * Gives each contestant the same calls, a twentieth of them in a quick run. The result's page states them.
   * A contestant that fails is left out.
   */
  async warmUp(
    contestants: readonly {
      readonly name: string;
      readonly call: (client: number) => Promise<unknown>;
    }[],
    wanted: Omit<WarmedUp, 'first'>,
  ): Promise<void> {
    const plan = { ...wanted, calls: shortened(wanted.calls, this.quick) };
    this.progress(`Warming up with ${plan.calls} ${plan.of ?? 'calls'} each`);
    const firstCalls = await warmUp(contestants, plan, async ({ name, call }, batch) => {
      if (!this.isLeftOut(name)) await this.attempt(name, () => inTime(callBatch(batch, call)));
    });
    const first = [...firstCalls].map(([{ name }, figures]) => ({ name, ...figures }));
    this.warmUps.push({ ...plan, first: first.filter(({ name }) => !this.isLeftOut(name)) });
  }

  /**
   * Gives each contestant `rounds` turns, A B A B, so that background load affects all alike. A contestant
   * that fails is left out with all its turns.
   *
   * @param turn its `round` counts from 1
   * @returns the results of each contestant's turns
   */
  async inTurns<C extends { readonly name: string }, T>(
    contestants: readonly C[],
    rounds: number,
    turn: (contestant: C, round: number) => Promise<T>,
  ): Promise<Map<C, T[]>> {
    const results = new Map(contestants.map((contestant): [C, T[]] => [contestant, []]));
    for (let round = 1; round <= rounds; round += 1) {
      for (const [contestant, taken] of results) {
        if (this.isLeftOut(contestant.name)) continue;
        await this.attempt(contestant.name, async () =>
          taken.push(await inTime(turn(contestant, round))),
        );
      }
    }
    return new Map([...results].filter(([{ name }]) => !this.isLeftOut(name)));
  }

  /** One client's latencies in ms, in turns of `turnMs`. A call throws if its answer is wrong. */
  async latencies(contestants: readonly Contestant[], { rounds, turnMs }: Turns): Promise<Bar[]> {
    const turns = await this.inTurns(contestants, rounds, (one) => timeBatch(one, turnMs));
    return [...turns].map(([{ name }, batches]) => barOf(name, batches.flat()));
  }

  /** Ends everything that was started so far. */
  async end(): Promise<void> {
    for (let cleanUp = this.#cleanUps.pop(); cleanUp; cleanUp = this.#cleanUps.pop()) {
      try {
        await cleanUp();
      } catch (error) {
        this.progress(`Cleaning up failed: ${reasonOf(error)}`);
      }
    }
  }

  async #own(starting: Promise<ChildServer>): Promise<ChildServer> {
    const server = await starting;
    this.defer(() => server.dispose());
    return server;
  }
}

interface Turns {
  readonly rounds: number;
  readonly turnMs: number;
}
