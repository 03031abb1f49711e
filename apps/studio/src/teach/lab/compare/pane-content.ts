/** The figure, values and sentence of both panes at a step. Pure. */
import { explainRead, isStaleRead } from '@stormglass/contract';
import { type LabAccess, verbOf } from '@stormglass/contract/lab';
import { wallMsOf } from '@stormglass/core';
import { showVersionsOf } from '../../../base/run/marks/access-versions.ts';
import { namesText } from '../../../base/text/phrases.ts';
import { countText } from '../../../base/text/format-amount.ts';
import { levelWords } from '../../../base/text/levels.ts';
import { cellOfMove, isRead, leadAccess, nodeName } from '../play/cells.ts';
import type { Comparison, Side } from './comparison.ts';
import {
  type Both,
  failureOf,
  mapBoth,
  readRecordOf,
  restartOf,
  type StepFacts,
} from './differences.ts';
import { cardsOf, replacedCards, timestampOf, type ValueCard, writesOf } from './value-cards.ts';
import { differenceOf } from '../../../base/caches-and-store/excerpt.ts';

export interface PaneContent {
  /** The large words: the value, "2 values", "restarts". */
  readonly figure: string;
  readonly cards: readonly ValueCard[];
  readonly areSiblings?: boolean;
  readonly sentence: string;
  /** The key of the cards. */
  readonly key?: string | undefined;
}

const runsText = (attempt: number): string =>
  attempt > 2 ? `restarts ${attempt - 1} times` : 'restarts';

/** The reason for several cards; `undefined` for one or none. */
function conflictSentence([winner, ...others]: readonly ValueCard[]): string | undefined {
  if (winner === undefined || others.length === 0) return undefined;
  if (others[0]?.isReplaced !== true) {
    return others.length === 1
      ? 'Neither write saw the other, so both are kept until somebody joins them.'
      : 'None of these writes saw another, so all are kept until somebody joins them.';
  }
  const leadMs = wallMsOf(timestampOf(winner)) - wallMsOf(Math.max(...others.map(timestampOf)));
  const later = leadMs > 0 ? `${leadMs} ms later` : 'later';
  const losers = namesText(others.map(({ writer }) => `${writer}’s`));
  return `${winner.writer}’s clock was ${later}, so its value replaced ${losers}. Nobody was told.`;
}

function accessSentence({ play }: Side, facts: StepFacts, access: LabAccess): string {
  const read = readRecordOf(facts, access);
  if (read === undefined) return `It ${verbOf(access.operation)} ${access.key}.`;
  const isStale = play.records
    .slice(0, read.seq)
    .some(
      (record) =>
        record.kind === 'storage.merged' &&
        record.key === read.key &&
        isStaleRead(read, { ...record, version: record.after }),
    );
  const reason = explainRead(read, showVersionsOf(read));
  return isStale ? `${reason} It is stale: the store already has a newer version.` : reason;
}

/** The content for a step at which a run restarts, or that does not happen. */
function interruptionOf({ level }: Side, facts: StepFacts): PaneContent | undefined {
  const restart = restartOf(facts);
  if (restart !== undefined)
    return {
      figure: runsText(restart.attempt),
      cards: [],
      sentence: restart.cause ?? 'The run restarts.',
    };
  if (facts.status !== 'skipped') return undefined;
  const sentence = `This step does not happen at ${levelWords(level)}. ${facts.reason ?? ''}`;
  return { figure: 'does not happen', cards: [], sentence };
}

/** The content for a step that shows no key. */
function plainContent({ move, returned }: StepFacts, step: number): PaneContent {
  const cards =
    returned === undefined ? [] : [{ writer: 'result', step, value: returned.value, version: {} }];
  return { figure: '', cards, sentence: `${cellOfMove(move).label}.` };
}

function valuesAt(
  { experiment, sides, differences }: Comparison,
  at: 0 | 1,
  step: number,
  followed: string | undefined,
) {
  const difference = differences.find((candidate) => candidate.step === step);
  const { accesses = [], stored = [] } = sides[at].steps[step - 1] ?? {};
  if (difference?.kind === 'result') return undefined;
  const isStored = difference?.kind === 'stored';
  const lead =
    difference?.accesses === undefined ? leadAccess(accesses, followed) : difference.accesses[at];
  const access = isStored ? undefined : lead;
  const state = access ?? stored.find(({ key }) => key === followed);
  if (state === undefined) return undefined;
  const writes = writesOf(experiment, sides[at], state.key, step);
  const { key } = state;
  if (access === undefined || isRead(access))
    return { key, access, writes, cards: cardsOf(state, writes) };
  const { value, version, worker } = access;
  return {
    key,
    access,
    writes,
    cards: value === undefined ? [] : [{ writer: nodeName(access), step, value, version, worker }],
  };
}

/** The content for a side that continues while the other one restarts. */
function continuationOf({ steps }: Side, step: number, run: string): PaneContent {
  const restart = steps
    .slice(0, step)
    .map(restartOf)
    .findLast((one) => one?.invocation === run);
  return {
    figure: restart === undefined ? 'continues' : runsText(restart.attempt),
    cards: [],
    sentence: 'The run continues with what it has read.',
  };
}

/** One card for each version of the key that the latest attempt of a run has read. */
function versionsRead(
  { play }: Side,
  step: number,
  run: string,
  key: string | undefined,
): ValueCard[] {
  const reads = play.accesses.filter(
    (access) => access.run === run && access.key === key && access.step <= step && isRead(access),
  );
  const ofAttempt = reads.filter(({ attempt }) => attempt === reads.at(-1)?.attempt);
  return [...new Map(ofAttempt.map((one) => [JSON.stringify(one.version), one])).values()].map(
    (read) => ({
      writer: `${nodeName(read)} read`,
      step: read.step,
      value: read.value,
      version: read.version,
    }),
  );
}

function figureOf(cards: readonly ValueCard[], others: readonly ValueCard[]): string {
  const [only, second] = cards;
  if (only === undefined) return 'no value';
  return second === undefined
    ? differenceOf(only.value, others[0]?.value)
    : countText(cards.length, 'value');
}

export function paneContents(
  comparison: Comparison,
  step: number,
  followed: string | undefined,
): Both<PaneContent> {
  const { sides } = comparison;
  const values = mapBoth(sides, (_side, at) => valuesAt(comparison, at, step, followed));
  const [restart] = sides
    .flatMap(({ steps }) => steps.slice(step - 1, step))
    .flatMap((one) => restartOf(one) ?? []);
  return mapBoth(sides, (side, at) => {
    const facts = side.steps[step - 1];
    if (facts === undefined)
      return { figure: '', cards: [], sentence: 'Nothing has happened yet.' };
    const interruption = interruptionOf(side, facts);
    const failure = failureOf(facts);
    if (failure !== undefined)
      return {
        figure: 'fails',
        cards: values[at]?.cards ?? [],
        key: values[at]?.key,
        sentence: failure.detail,
      };
    if (restart !== undefined) {
      const cards = versionsRead(side, step, restart.invocation, followed);
      return {
        ...(interruption ?? continuationOf(side, step, restart.invocation)),
        cards,
        key: followed,
      };
    }
    const own = values[at];
    if (own === undefined) return interruption ?? plainContent(facts, step);
    const cards = [
      ...own.cards,
      ...replacedCards(own.cards, values[1 - at]?.cards ?? [], own.writes),
    ];
    return {
      key: own.key,
      figure: figureOf(own.cards, values[1 - at]?.cards ?? []),
      cards,
      areSiblings: own.cards.length > 1,
      sentence:
        conflictSentence(cards) ??
        (own.access === undefined
          ? `The store now has this value of ${followed}.`
          : accessSentence(side, facts, own.access)),
    };
  });
}
