/**
 * Converts the stored record of a waiting run into its progress between segments, and into what users see.
 */
import { type EndedWait, type OpenWait, PREVIEW_LENGTH_MAX } from '@stormglass/contract';
import {
  type Failure,
  Mask,
  maskSealed,
  PLACEHOLDER_TAG_LENGTH,
  withoutSealedMarks,
} from '@stormglass/core';
import {
  type ArgumentMap,
  endOfWait,
  type Given,
  type GivenOutcomes,
  type Progress,
  waitsIn,
  earlyPathsIn,
  sentPathOf,
} from '@stormglass/runtime';
import type { RunMasking, Unrecorded } from '../ports/masking.ts';
import type { AcceptedInvocation, WaitingRun } from '../protocol/accepted-records.ts';
import { isoTimeOf } from '../service/calendar.ts';

/** Events and lists show this many waits of a run. */
const SHOWN_WAITS_MAX = 100;
/** The mark that `seal` puts in place of a secret's value. */
const SEAL = new RegExp(
  String.raw`\[secret ([\w-]{1,64}) [\da-f]{${PLACEHOLDER_TAG_LENGTH}}\]`,
  'u',
);

export function mapGiven(given: GivenOutcomes, change: (text: string) => string): GivenOutcomes {
  const changed = (outcome: Given): Given => {
    if (outcome.status === 'returned')
      return { ...outcome, value: outcome.value && change(outcome.value) };
    if (outcome.status === 'waiting')
      return { ...outcome, question: outcome.question && change(outcome.question) };
    if (outcome.status === 'skipped') return outcome;
    const { detail, error } = outcome.failure;
    const thrown = error && {
      ...error,
      message: change(error.message),
      stack: change(error.stack),
    };
    return { ...outcome, failure: { ...outcome.failure, detail: change(detail), error: thrown } };
  };
  return new Map(Array.from(given, ([path, one]) => [path, changed(one)]));
}

export const progressOf = ({ request, waiting }: WaitingRun): Progress => ({
  given: request.given ?? new Map(),
  kept: waiting.kept,
});

export const withProgress = (run: WaitingRun, { given, kept }: Progress): WaitingRun => ({
  ...run,
  request: { ...run.request, given },
  waiting: { ...run.waiting, kept },
});

export const withState = (run: WaitingRun, state: Partial<WaitingRun['waiting']>): WaitingRun => ({
  ...run,
  waiting: { ...run.waiting, ...state },
});

/** @param isShort leaves out long questions, and all but the first waits */
export function openWaitsOf(run: WaitingRun, masking: RunMasking, isShort: boolean): OpenWait[] {
  const { given, kept } = progressOf(run);
  const open = waitsIn(given).filter(([node]) => !kept.has(node));
  const lengthMax = isShort ? PREVIEW_LENGTH_MAX : Infinity;
  const isKept = run.waiting.unrecorded?.bodies !== true || !isShort;
  return open.slice(0, isShort ? SHOWN_WAITS_MAX : undefined).map(([node, wait]) => {
    const { prompt, question: text, untilMs } = wait;
    const isShown = text !== undefined && text.length <= lengthMax && isKept;
    const question: unknown = isShown
      ? JSON.parse(masking.inJson(run.id, masking.unseal(text)))
      : undefined;
    return { node, prompt, question, until: isoTimeOf(untilMs) };
  });
}

/** The waits that have received their value, while the segment that takes it has not begun. */
export function resumedWaitsOf(run: WaitingRun, masking: RunMasking): EndedWait[] {
  const { given, kept } = progressOf(run);
  return waitsIn(given).flatMap(([node, wait]) => {
    const resume = kept.get(node);
    if (resume === undefined) return [];
    const { by, actor, caller, value } = resume;
    const text = masking.unseal(endOfWait(wait, by === 'timeout' ? undefined : value).value);
    const isShown = text.length <= PREVIEW_LENGTH_MAX && run.waiting.unrecorded?.bodies !== true;
    const result = isShown ? masking.inJson(run.id, text) : undefined;
    return { node, invocation: run.id, by, actor, caller, result };
  });
}

/** The values for the next rounds of a loop that the run still has. */
export function leftValuesOf({ waiting }: AcceptedInvocation): AcceptedInvocation['leftValues'] {
  const paths = earlyPathsIn(waiting?.kept ?? new Map());
  return paths[0] === undefined ? undefined : { node: sentPathOf(paths[0]), count: paths.length };
}

const textsOf = (parameters: ReturnType<ArgumentMap['get']>): readonly string[] =>
  [...(parameters?.values() ?? [])].flatMap((parameter) =>
    'value' in parameter ? parameter.value : [],
  );

/** The failure of a run whose next segment needs a former value of a secret, which is stored nowhere. */
export function lostSecretOf(
  { request, target }: AcceptedInvocation,
  { isReady, unseal }: RunMasking,
): Failure | undefined {
  if (!isReady || request === undefined) return undefined;
  const given: GivenOutcomes = request.given ?? new Map();
  const { nodes = [], edges = [] } = target.kind === 'dag' ? target.dag : {};
  // Ignore results that no remaining node reads, such as a result that was only used as a wait's question.
  const unread = new Set(nodes.map(({ id }) => id));
  for (const { from, to } of edges) if (!given.has(to)) unread.delete(from);
  const needed = [
    ...[...request.arguments].flatMap(([node, args]) => (given.has(node) ? [] : textsOf(args))),
    ...[...given].flatMap(([path, outcome]) =>
      outcome.status === 'returned' && !unread.has(path) ? [outcome.value ?? ''] : [],
    ),
  ];
  return lostSecretIn(needed.map(unseal));
}

const LOST_KEY: Failure = {
  type: 'secret-not-found',
  detail:
    'The run kept a credential that was encrypted with another SECRETS_KEY. Put that key back.',
};

/** @param texts already unsealed, so any remaining placeholder stands for a secret's former value */
export function lostSecretIn(texts: readonly string[]): Failure | undefined {
  const name = texts.map((text) => SEAL.exec(text)?.[1]).find((one) => one !== undefined);
  if (name === undefined)
    return texts.some((text) => maskSealed(text) !== text) ? LOST_KEY : undefined;
  const detail =
    `The run kept a value of the secret ${name}, which was changed or deleted during its ` +
    'wait. Read a secret after the wait, instead of passing it on.';
  return { type: 'secret-not-found', detail };
}

/**
 * Omits the credentials from the run's record if its arguments contain none of them, so no mask is needed.
 */
export function unrecordedToSave(
  unrecorded: Unrecorded,
  args: ArgumentMap,
  { sealCredential }: RunMasking,
): Unrecorded {
  const mask = new Mask(unrecorded.credentials.map((credential) => [credential, '']));
  const isGiven = args.values().some((arg) => textsOf(arg).some((text) => mask.mayBeIn(text)));
  return { ...unrecorded, credentials: isGiven ? unrecorded.credentials.map(sealCredential) : [] };
}

/**
 * Seals a value from outside before it is saved. Like an argument, it must not bring a secret into the store.
 */
export function sealedValue(value: string, { withPlaceholders, seal }: RunMasking): string {
  const masked = withPlaceholders(new Map([['', new Map([['', { value }]])]]))
    .get('')
    ?.get('');
  return seal(withoutSealedMarks(masked !== undefined && 'value' in masked ? masked.value : value));
}
