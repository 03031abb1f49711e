/**
 * Chooses values of `Math.random()` that a search should try besides those of the seed.
 *
 * A search plays every interleaving with the same seeded values, so it never enters a branch such as
 * `if (Math.random() < 0.01)`. The lowest and the highest value enter it. But if every draw returned the
 * same extreme, the search would report races that no server has: two runs would generate the same id, and
 * overwrite each other's key. Two rules prevent that:
 *
 * - Only one more draw of a call is fixed at a time, and only if that changes what the runs do. An id that is
 *   made of many draws therefore stays random, and a loop that draws until it has a new value still ends.
 * - The runs get different values near the extreme, as far apart as they can be while they still take the
 *   extreme's branch. An id that is made of one draw then differs, but a choice among a few shards does not.
 */
import {
  type Experiment,
  type FixedDraw,
  isSameDraw,
  type Observation,
  type RandomDraw,
} from '@stormglass/contract/lab';

const EXTREMES = [0, 1 - 2 ** -53];
/** The distances from an extreme within which the runs' values may lie, widest first. */
const SPREADS = [1e-3, 1e-6, 1e-9, 1e-12];
/** Each set of values costs a whole search. */
const RANDOM_SEARCHES_MAX = 8;
const RANDOM_PROBES_MAX = 500;

/** Plays one interleaving of the experiment, and resolves to its last state. */
type Play = (experiment: Experiment) => Promise<Observation>;

export interface ExtremeDraws {
  /** Each is the field `random` of a further search. */
  readonly variants: readonly (readonly FixedDraw[])[];
  /** Whether the limits have left out values that change what the runs do. */
  readonly isCutOff: boolean;
}

/** The steps that a run has taken, without its keys and values, which may contain the drawn number. */
function pathOf({ accesses, lists = [], runs, draws = [] }: Observation, name: string): string {
  const isOwn = ({ run }: { readonly run: string }): boolean => run === name;
  return JSON.stringify([
    accesses.filter(isOwn).map(({ node, operation }) => [node, operation]),
    lists.filter(isOwn).length,
    draws.filter(isOwn).length,
    runs.find((run) => run.name === name)?.status,
  ]);
}

/** The runs' paths, and the keys at which they meet. */
function behaviourOf(end: Observation): string {
  const shared = [...Map.groupBy(end.accesses, ({ key }) => key)]
    .filter(([, accesses]) => new Set(accesses.map(({ run }) => run)).size > 1)
    .map(([key]) => key);
  return JSON.stringify([end.runs.map(({ name }) => pathOf(end, name)), shared.toSorted()]);
}

class Prober {
  probes = 0;
  readonly #experiment: Experiment;
  readonly #play: Play;

  constructor(experiment: Experiment, play: Play) {
    this.#experiment = experiment;
    this.#play = play;
  }

  play(random: readonly FixedDraw[]): Promise<Observation> {
    this.probes += 1;
    return this.#play({ ...this.#experiment, random: [...random] });
  }

  /** @param draws the same draw in each run that makes it. The first gets the extreme itself */
  async near(extreme: number, draws: readonly RandomDraw[], fixed: readonly FixedDraw[]) {
    const at = (distance: number): number => Math.abs(extreme - distance);
    const [first] = draws;
    let spread = 0;
    if (first !== undefined && draws.length > 1) {
      const pathAt = async (distance: number): Promise<string> =>
        pathOf(await this.play([...fixed, { ...first, value: at(distance) }]), first.run);
      const wanted = await pathAt(0);
      for (const candidate of SPREADS) {
        if ((await pathAt(candidate / 2)) !== wanted) continue;
        spread = candidate;
        break;
      }
    }
    const step = spread / 2 / Math.max(1, draws.length - 1);
    return [...fixed, ...draws.map((draw, rank) => ({ ...draw, value: at(rank * step) }))];
  }
}

/** @param seen the draws of all interleavings that were played with the seed's values */
export async function chooseExtremeDraws(
  experiment: Experiment,
  seen: readonly RandomDraw[],
  play: Play,
): Promise<ExtremeDraws> {
  const prober = new Prober(experiment, play);
  const behaviours = new Set([behaviourOf(await prober.play([]))]);
  const changing: (readonly FixedDraw[])[] = [];
  // A probe plays a single interleaving, so these may still matter in another.
  const unchanging: (readonly FixedDraw[])[] = [];
  const queue = [{ fixed: [] as readonly FixedDraw[], draws: seen }];
  let isCutOff = false;
  for (const { fixed, draws } of queue) {
    const open = draws.filter((draw) => !fixed.some((other) => isSameDraw(draw, other)));
    for (const group of Map.groupBy(open, ({ node, index }) => `${index} ${node}`).values()) {
      for (const extreme of EXTREMES) {
        isCutOff ||= prober.probes > RANDOM_PROBES_MAX || changing.length > RANDOM_SEARCHES_MAX;
        if (isCutOff) break;
        const variant = await prober.near(extreme, group, fixed);
        const end = await prober.play(variant);
        const behaviour = behaviourOf(end);
        if (behaviours.has(behaviour)) {
          if (fixed.length === 0) unchanging.push(variant);
          continue;
        }
        behaviours.add(behaviour);
        changing.push(variant);
        queue.push({ fixed: variant, draws: end.draws ?? [] });
      }
    }
  }
  return {
    variants: [...changing, ...unchanging].slice(0, RANDOM_SEARCHES_MAX),
    isCutOff: isCutOff || changing.length > RANDOM_SEARCHES_MAX,
  };
}
