/**
 * The sentences about a search, shared by the Lab, `npm run simulate` and `stormglass races`.
 */
import type { Grain } from './experiment.ts';
import type { BlindSpot } from './play-result.ts';
import {
  conclusionOf,
  type FoundInterleaving,
  type Odds,
  type SearchResult,
  type Verdict,
} from './search-result.ts';

export const grainText: Readonly<Record<Grain, string>> = {
  call: 'A whole call is a step',
  access: 'Each access is a step',
};

function estimateText(ways: number): string {
  if (ways >= 1e15) return 'more than 1000 trillion';
  const rounded = Number(ways.toPrecision(2));
  if (rounded < 1e6) return `about ${rounded}`;
  return `about ${rounded.toLocaleString('en', { notation: 'compact', compactDisplay: 'long' })}`;
}

export function oddsText({ broken, ways, isExact }: Odds): string {
  if (ways === 0) return 'not tried';
  if (isExact) return `${broken === 0 ? 'none' : broken} of ${ways}`;
  if (broken === ways && ways > 1) return `all ${ways} tries`;
  if (broken === 0 || broken === ways)
    return `${broken} of ${ways} ${ways === 1 ? 'try' : 'tries'}`;
  return `about ${Math.min(99, Math.max(1, Math.round((100 * broken) / ways)))} %`;
}

export function triedText({ status, tried, ways, smallest, isConcurrent }: SearchResult): string {
  const from = smallest?.setup === undefined ? '' : ' from this setup';
  if (status === 'complete' && tried > 1) return `All ${tried} orders${from} tried`;
  if (status === 'complete')
    return isConcurrent ? `The only order${from} tried` : 'Nothing runs beside it';
  if (smallest !== undefined) return `${tried} of ${estimateText(ways)} orders${from} tried`;
  return `${tried} ${tried === 1 ? 'order' : 'orders'} tried${status === 'sampled' ? ', not all' : ''}`;
}

const momentText = (step: number): string =>
  step === 0 ? 'before the first step' : `after step ${step}`;

export function verdictText({ status, step, error = '', blindSpots }: Verdict): string {
  if (status === 'holds')
    return `The rule holds.${blindSpots ? ` ${blindSpotsText(blindSpots)}` : ''}`;
  if (status === 'unjudged') return 'The rule could not be judged: a run did not get far enough.';
  if (status === 'broken') return `The rule is broken ${momentText(step)}.`;
  return `The rule failed ${momentText(step)}: ${error.replace(/\.$/u, '')}.`;
}

function foundText({ verdict: { step }, decidedStep, stair, setup }: FoundInterleaving): string {
  const { isExact = false, ways = 0 } = stair[decidedStep] ?? {};
  if (isExact && decidedStep === 0)
    return (
      `Decided ${setup === undefined ? 'before the first step' : 'by its setup'}: whatever ` +
      'happens, the rule breaks.'
    );
  const broken = `Broken in ${step} ${step === 1 ? 'step' : 'steps'}.`;
  if (isExact) return `${broken} After step ${decidedStep} that was unavoidable.`;
  return `${broken} It broke in all ${ways} tries from ${decidedStep === 0 ? 'the start' : `step ${decidedStep}`}.`;
}

export function searchText(result: SearchResult): string {
  const { status, tried, broken, unjudged, smallest, failure } = result;
  if (failure !== undefined) return verdictText(failure.verdict);
  if (status === 'searching')
    return `${triedText(result)}. ${broken === 0 ? 'None' : broken} ${broken > 1 ? 'break' : 'breaks'} it so far.`;
  if (smallest !== undefined) return foundText(smallest);
  if (unjudged === tried) return 'The rule could not be judged: no order got far enough.';
  if (status === 'sampled')
    return `There are too many orders to try all. None of a sample of ${tried} broke the rule.`;
  if (unjudged > 0)
    return `Only ${tried - unjudged} of ${tried} orders could be judged. None of them broke it.`;
  if (!result.isConcurrent) return 'No verdict: nothing ran side by side.';
  return (
    'No order breaks the rule. ' +
    (tried === 1 ? 'They are all equivalent.' : `All ${tried} were tried.`)
  );
}

/** The short form for a list of levels. Only a complete search says that the rule holds. */
export function levelText(result: SearchResult): string {
  const { status, tried, unjudged, retried, smallest } = result;
  // The stair leaves out the tries that were steered along the find.
  const odds = smallest?.stair[0];
  if (status === 'failed') return 'the rule failed';
  if (odds !== undefined)
    return `${odds.broken} of ${odds.ways} ${status === 'complete' ? 'break it' : 'tries'}`;
  if (unjudged > 0) return `${unjudged} of ${tried} not judged`;
  if (conclusionOf(result) === 'nothing-concurrent') return 'no verdict';
  if (status !== 'complete') return `none of ${tried} tries`;
  // A misspelt key makes a rule hold without testing anything.
  const [missingKey] = result.missingKeys;
  if (missingKey !== undefined) return `holds, but no key ${missingKey} exists`;
  if (result.blindSpots !== undefined) return 'holds, but not all was judged';
  if (retried === 0) return 'holds';
  return `holds; a run restarts in ${retried} ${retried === 1 ? 'order' : 'orders'}`;
}

const KEYS_NAMED_MAX = 12;

function missingKeysText({ missingKeys, keys }: SearchResult): string {
  const more = keys.length > KEYS_NAMED_MAX ? ', and more' : '';
  const known =
    keys.length === 0
      ? 'The store stayed empty.'
      : `The store had ${keys.slice(0, KEYS_NAMED_MAX).join(', ')}${more}.`;
  return `No order ever had a key ${missingKeys.join(' or ')}. ${known}`;
}

const blindSpotTexts: Readonly<Record<BlindSpot, string>> = {
  mail: 'the messages of cloud.send and cloud.recv',
  fetch: 'what fetch reads or changes at another service',
  expiry: 'a value that expires between two steps',
  'discarded-flush': 'what an attempt flushed before it was discarded',
  signal: 'what cloud.resume and cloud.cancel do to a run outside the experiment',
  start: 'the runs that cloud.start or a trigger starts',
  handler: 'an onFailure whose handler the experiment lacks',
  resume: 'what follows a wait that has neither declared answers nor a value in the experiment',
  poll: 'the orders in which a run wakes early from its third sleep or pause, or a later one',
};

export const blindSpotsText = (spots: readonly BlindSpot[]): string =>
  `Not judged: ${spots.map((spot) => blindSpotTexts[spot]).join('; ')}.`;

/** The causes that kept the runs of a search from doing their work. */
export function coverageCaveats({ coverage }: SearchResult) {
  const { missingResponses = [], missingCallees = [], failedRuns = [] } = coverage ?? {};
  const lacks = [
    ...missingResponses.map((request) => ({
      cause: 'missing-response' as const,
      text: `The Lab sends nothing, and has no response for ${request}.`,
    })),
    ...missingCallees.map((name) => ({
      cause: 'missing-callee' as const,
      text: `The code calls ${name}, but no function or DAG of that name is available.`,
    })),
  ];
  const failures = failedRuns.map(
    ({ target, reason }) => `Every run of ${target} failed: ${reason}`,
  );
  // Such a lack is the reason for the failures.
  return lacks.length > 0
    ? lacks
    : [...new Set(failures)].map((text) => ({ cause: 'failed-runs' as const, text }));
}

/** The reasons to trust a result less than its headline suggests. */
export function searchCaveats(result: SearchResult): string[] {
  const { status, tried, unjudged, unfinished, unfinishedReason, missing } = result;
  if (status === 'searching' || status === 'failed') return [];
  return [
    conclusionOf(result) === 'nothing-concurrent' &&
      'A race needs a second run, a parallel branch or a write from outside.',
    result.blindSpots !== undefined && result.broken === 0 && blindSpotsText(result.blindSpots),
    ...coverageCaveats(result).map(({ cause, text }) => cause !== 'failed-runs' && text),
    result.missingKeys.length > 0 && missingKeysText(result),
    missing.length > 0 && `No order had ${missing.join(' or ')}. Check the spelling.`,
    unfinished > 0 &&
      `A run did not succeed in ${unfinished} of ${tried} orders: ${unfinishedReason}`,
    unjudged > 0 &&
      unjudged < tried &&
      `${unjudged} of ${tried} orders did not get far enough to be judged.`,
  ].filter((text) => text !== false);
}
