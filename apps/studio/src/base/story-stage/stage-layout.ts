/** Lays out a whole story once, so that nothing on its stage moves from one event to the next. Pure. */

/** A function that one person runs on one worker. */
export interface CastCard {
  readonly id: string;
  readonly person: string;
  readonly name: string;
  readonly worker: string;
}

/** Everything that appears at any event of a story, at any of the levels that it is played at. */
export interface StageCast {
  /** In the order in which they stack. */
  readonly cards: readonly CastCard[];
  /** The edges of DAGs, as the ids of their cards. */
  readonly edges: readonly (readonly [from: string, to: string])[];
  /** The keys that each cache holds at some time. A pair may repeat. */
  readonly cached: readonly { readonly worker: string; readonly key: string }[];
  /** The names of the store's tiles. */
  readonly tiles: readonly string[];
  readonly hasVectors: boolean;
  readonly hasVerdict: boolean;
}

export interface PlacedCard extends CastCard {
  /** The index of the person's colour and shape, for `RunBadge`. */
  readonly look: number;
  /** The number of lines that the card shows at a time. */
  readonly shownLines: number;
  /** The side on which an edge of its DAG arrives. */
  readonly entry: 'left' | 'right' | 'top' | undefined;
}

export interface StageColumn {
  readonly worker: string;
  readonly cards: readonly PlacedCard[];
  /** Each card is a single row, because the stack would be too high otherwise. */
  readonly isFolded: boolean;
  readonly keys: readonly string[];
}

export interface StageLayout extends Omit<StageCast, 'cards' | 'cached'> {
  readonly columns: readonly StageColumn[];
}

const REGULAR_NAMES = ['Ann', 'Ben', 'Cleo', 'Dan'];
const GREY_LOOK = -1;
const UNFOLDED_CARDS_MAX = 2;

/** Ann, Ben, Cleo and Dan have the same look in every story. Other names take the free looks, then grey. */
export function lookOf(person: string, people: readonly string[]): number {
  if (REGULAR_NAMES.includes(person)) return REGULAR_NAMES.indexOf(person);
  const free = REGULAR_NAMES.flatMap((name, look) => (people.includes(name) ? [] : look));
  const others = [...new Set(people)].filter((name) => !REGULAR_NAMES.includes(name));
  return free[others.indexOf(person)] ?? GREY_LOOK;
}

/** The height of the tallest stack of cards, as in `FixedStage.module.css`. */
export const functionsHeightEmOf = ({ columns }: StageLayout): number =>
  Math.max(
    0,
    ...columns.map(({ cards, isFolded }) =>
      cards.reduce(
        (sum, { shownLines }) => sum + (isFolded ? 0 : 2) + 2.3 * shownLines + 0.45,
        0.25,
      ),
    ),
  );

/** @param people all names of the story, in the order in which they take the free looks */
export function layOutStage(cast: StageCast, people: readonly string[]): StageLayout {
  const { cards, cached, ...rest } = cast;
  const workers = [...new Set([...cards, ...cached].map(({ worker }) => worker))].toSorted((a, b) =>
    a.localeCompare(b, 'en', { numeric: true }),
  );
  const entryOf = ({ id, worker }: CastCard): PlacedCard['entry'] => {
    const [from] = cast.edges.find(([, to]) => to === id) ?? [];
    const sender = cards.find((card) => card.id === from);
    if (sender === undefined) return undefined;
    if (sender.worker === worker) return 'top';
    return workers.indexOf(sender.worker) < workers.indexOf(worker) ? 'left' : 'right';
  };
  const stackOn = (worker: string) => cards.filter((card) => card.worker === worker);
  const keysOn = (worker: string) => [
    ...new Set(cached.flatMap((copy) => (copy.worker === worker ? copy.key : []))),
  ];
  // A slide has the height for two open cards on a worker, unless a cache has several vectors.
  const isCrowded = workers.some(
    (worker) =>
      stackOn(worker).length > UNFOLDED_CARDS_MAX || (cast.hasVectors && keysOn(worker).length > 1),
  );
  const columns = workers.map((worker) => {
    const stack = stackOn(worker);
    return {
      worker,
      isFolded: isCrowded && stack.length > 1,
      cards: stack.map((card) => ({
        ...card,
        look: lookOf(card.person, people),
        shownLines: stack.length > 1 ? 1 : 2,
        entry: entryOf(card),
      })),
      keys: keysOn(worker),
    };
  });
  return { ...rest, columns };
}
