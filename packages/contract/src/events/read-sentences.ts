/**
 * The one place that turns the facts of a read into sentences: the exact one of the `because` field,
 * the cause of a restart, and the plain ones that the studio shows.
 */
import {
  type CacheId,
  consistencyLevels,
  type Key,
  levelTraits,
  type ReadRule,
  versionText,
} from '@stormglass/core';
import type { VersionVector } from '../values/version-vector.ts';
import type { ReadCandidate } from './read-candidate.ts';

/** Every `cache.read` event has these fields. */
export interface ReadFacts {
  readonly key: Key;
  readonly worker: CacheId;
  readonly rule: ReadRule;
  /** The version returned; for a restart, the one that the invocation had read before. */
  readonly version: VersionVector;
  readonly required?: VersionVector | undefined;
  readonly from?: string | undefined;
  readonly held: readonly ReadCandidate[];
  readonly commitsAfter?: readonly string[] | undefined;
}

type Source = ReadCandidate['source'];

const isEmpty = (version: VersionVector): boolean => Object.keys(version).length === 0;

/** The versions of its key that a read's sentences may name. */
const versionsOf = ({ version, required, held }: ReadFacts): readonly VersionVector[] =>
  [version, required, ...held.map((candidate) => candidate.version)].filter(
    (one) => one !== undefined,
  );

/** Every read builds a sentence, and most have nothing to compare. */
const comparedOf = (read: ReadFacts): readonly VersionVector[] =>
  versionsOf(read).every((version) => version === read.version) ? [] : versionsOf(read);

const inSentence = (read: ReadFacts, version: VersionVector = {}): string =>
  isEmpty(version) ? '(absent)' : versionText(version, comparedOf(read));

/** `w1`, `w1 and w2`, `w1, w2 and w3`. */
const listText = (names: readonly string[]): string =>
  names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} and ${names.at(-1) ?? ''}`;

/** Whether the read returned this candidate, alone or joined with others. */
export const isTaken = ({ verdict }: ReadCandidate): boolean =>
  verdict === 'served' || verdict === 'joined';

const candidateAt = ({ held }: ReadFacts, source: Source): ReadCandidate | undefined =>
  held.find((candidate) => candidate.source === source);

const isTakenFrom = ({ held }: ReadFacts, source: Source): boolean =>
  held.some((candidate) => candidate.source === source && isTaken(candidate));

/** After a fetch, the copy from storage is the cache's live copy. */
const liveCopyOf = (read: ReadFacts): ReadCandidate | undefined =>
  candidateAt(read, 'store') ?? candidateAt(read, 'local');

const upstreamText = (held: readonly ReadCandidate[]): string =>
  listText(held.flatMap(({ source, from = '' }) => (source === 'upstream' ? [from] : [])));

const sendersText = ({ held }: ReadFacts): string => upstreamText(held.filter(isTaken));

/** The version served, without the invocation's own write, which no cache holds. */
function takenVersionOf({ held, version }: ReadFacts): VersionVector {
  const taken = held.filter((candidate) => candidate.source !== 'own-write' && isTaken(candidate));
  return (taken.length === 1 ? taken[0]?.version : undefined) ?? version;
}

const holdsText = (read: ReadFacts, version: VersionVector): string =>
  isEmpty(version)
    ? `${read.worker} knows that ${read.key} is absent`
    : `${read.worker} holds ${read.key} ${inSentence(read, version)}`;

/** Where the version came from, when no other cache was needed. */
function originText(read: ReadFacts): string {
  const version = takenVersionOf(read);
  const named = `${read.key} ${inSentence(read, version)}`;
  if (isTakenFrom(read, 'pin')) return `${read.worker} has kept ${named} for this run`;
  if (isTakenFrom(read, 'store')) return `${read.worker} got ${named} from storage`;
  return holdsText(read, version);
}

function coversText(read: ReadFacts): string {
  const origin = originText(read);
  if (read.required !== undefined) {
    return `${origin}, which covers ${inSentence(read, read.required)} that this session needs`;
  }
  return read.rule === 'causal/pinned'
    ? `${origin}, which another branch of this attempt has read`
    : `${origin}, and nothing that this session has seen asks for more`;
}

/** Why the cache's live copy was refused. */
function refusalText(read: ReadFacts): string {
  const { version, dependsOn } = liveCopyOf(read) ?? {};
  if (version === undefined) return `${read.worker} does not hold ${read.key}`;
  const holds = holdsText(read, version);
  if (dependsOn === undefined) {
    return `${holds}, which does not cover ${inSentence(read, read.required)} that this session needs`;
  }
  const newer = Object.entries(dependsOn).map(([key, clock]) => `${key} ${versionText(clock)}`);
  return `${holds}, which depends on a newer ${listText(newer)} than was read`;
}

function noHelpText(read: ReadFacts): string {
  const asked = upstreamText(read.held);
  return asked === '' ? refusalText(read) : `${refusalText(read)}, and ${asked} could not help`;
}

function earlierReadText(read: ReadFacts): string {
  const verb = read.rule.startsWith('repeatable-read') ? 'first read' : 'has read';
  return `This run ${verb} ${read.key} ${inSentence(read, takenVersionOf(read))}`;
}

const holderText = (read: ReadFacts): string =>
  isTakenFrom(read, 'store') ? 'the store has' : `${read.worker} holds`;

function sameVersion(read: ReadFacts): string {
  const earlier = earlierReadText(read);
  if (isTakenFrom(read, 'upstream')) {
    const live = liveCopyOf(read)?.version;
    const holds = live === undefined ? 'does not hold it' : `holds ${inSentence(read, live)}`;
    return `${earlier}; ${read.worker} ${holds}, so that version came from ${sendersText(read)}`;
  }
  return isTakenFrom(read, 'pin') || isTakenFrom(read, 'snapshot')
    ? `${earlier}, and ${read.worker} has kept that version for it`
    : `${earlier}, and ${holderText(read)} the same version`;
}

const takenText = (read: ReadFacts): string => inSentence(read, takenVersionOf(read));
const firstRead = (read: ReadFacts): string =>
  `First read of ${read.key}: ${holderText(read)} ${takenText(read)}, and later reads return this version`;
const fitsCut = (read: ReadFacts): string =>
  `${coversText(read)}; it depends on nothing newer than what was read`;
const lost = (read: ReadFacts): string =>
  `${earlierReadText(read)}, but no cache or store has that version any more, so the run restarts`;
const unmet = (read: ReadFacts): string =>
  `${noHelpText(read)}, and the store has nothing newer, so the run restarts`;
const allowedAs = (reason: string) => (read: ReadFacts) => `${originText(read)}; ${reason}`;

function tooNew(read: ReadFacts): string {
  const conflict =
    liveCopyOf(read)?.verdict === 'too-new'
      ? noHelpText(read)
      : `${earlierReadText(read)}, and something else that it has read ` +
        `depends on ${inSentence(read, read.required)}`;
  return `${conflict}, so the run restarts and reads that version or a newer one`;
}

const sentenceByRule: Readonly<Record<ReadRule, (read: ReadFacts) => string>> = {
  'session/own-write': (read) =>
    `This run wrote ${read.key} ${inSentence(read, read.version)} itself, and its own write comes first`,
  'lww/local': allowedAs('at this level whatever the cache holds may be served'),
  'lww/store': allowedAs('at this level whatever it has may be served'),
  'repeatable-read/first-local': firstRead,
  'repeatable-read/first-store': firstRead,
  'repeatable-read/pinned': (read) =>
    read.required === undefined
      ? `Another branch read ${read.key} ${takenText(read)} at ${read.worker}; this one reads the same`
      : sameVersion(read),
  'repeatable-read/local-same': sameVersion,
  'repeatable-read/upstream': sameVersion,
  'repeatable-read/store-same': sameVersion,
  'repeatable-read/lost': lost,
  'single-key-causal/local': allowedAs(
    'at this level only writes to the same key are ordered, so the copy here may be served',
  ),
  'single-key-causal/store': allowedAs(
    'at this level only writes to the same key are ordered, so it may be served',
  ),
  'multi-key-causal/cut': allowedAs(
    'everything it depends on is in the causal cut of this cache too',
  ),
  'multi-key-causal/admit': allowedAs(
    'it entered the causal cut of this cache together with everything it depends on',
  ),
  'causal/first-local': coversText,
  'causal/local-covers': coversText,
  'causal/pinned': coversText,
  'causal/fetch-upstream': (read) =>
    `${refusalText(read)}; joined with what ${sendersText(read)} sent it is ${takenText(read)}, ` +
    `which covers ${inSentence(read, read.required)}`,
  'causal/admit': coversText,
  'causal/unmet': unmet,
  'causal-cut/first-local': fitsCut,
  'causal-cut/local-covers': fitsCut,
  'causal-cut/pinned': fitsCut,
  'causal-cut/same': sameVersion,
  'causal-cut/older': (read) =>
    `${refusalText(read)}; ${keeperOf(read)} has kept the older ${takenText(read)}, which fits`,
  'causal-cut/fetch-upstream': (read) =>
    `${refusalText(read)}; with what ${sendersText(read)} sent it is ${takenText(read)}, which fits`,
  'causal-cut/admit': fitsCut,
  'causal-cut/too-new': tooNew,
  'causal-cut/lost': lost,
  'causal-cut/unmet': unmet,
};

const keeperOf = (read: ReadFacts): string =>
  isTakenFrom(read, 'upstream') ? sendersText(read) : read.worker;

const hasOwnShare = (read: ReadFacts): boolean =>
  read.rule !== 'session/own-write' && isTakenFrom(read, 'own-write');

/** Names keys and exact versions: the `because` of a read, or the cause of a restart. */
export function becauseOf(read: ReadFacts): string {
  const sentences = [sentenceByRule[read.rule](read)];
  if (hasOwnShare(read)) {
    sentences.push(`What this run wrote to ${read.key} itself is merged in`);
  }
  if (read.commitsAfter !== undefined) {
    sentences.push(`It is not durable yet, so this commits after ${listText(read.commitsAfter)}`);
  }
  return `${sentences.join('. ')}.`;
}

type ShowVersion = (version: VersionVector) => string;

const wantsSameVersion = ({ rule, required }: ReadFacts): boolean =>
  rule === 'causal-cut/same' || (rule.startsWith('repeatable-read') && required !== undefined);

/** At these levels, the run's earlier reads place no requirement on later ones. */
function ignoresEarlierReads({ rule }: ReadFacts): boolean {
  const level = consistencyLevels.find((name) => rule.startsWith(`${name}/`));
  return (
    level !== undefined && !levelTraits[level].repeatsReads && !levelTraits[level].bindsLaterReads
  );
}

function plainNeed(read: ReadFacts, show: ShowVersion): string {
  if (wantsSameVersion(read)) return 'This run needs the same version that it read before.';
  if (read.required !== undefined) {
    return `After what it has read, this run needs at least ${show(read.required)}.`;
  }
  return ignoresEarlierReads(read)
    ? 'This level asks for no more.'
    : 'Nothing that this run had seen asks for more.';
}

function plainFetch(read: ReadFacts, asked: string, show: ShowVersion): string {
  const found = candidateAt(read, 'local')?.version;
  const copy = wantsSameVersion(read) ? 'another version' : 'too old a version';
  const absence = wantsSameVersion(read) ? 'not what this run read' : 'too old';
  const had =
    found === undefined
      ? 'had no copy'
      : isEmpty(found)
        ? `remembered that there was none, which is ${absence}`
        : `had ${copy}`;
  return `${read.worker}’s cache ${had}, so it asked ${asked}. ${plainNeed(read, show)}`;
}

function plainHit(read: ReadFacts, show: ShowVersion): string {
  const cache = `${read.worker}’s cache`;
  const isRetained = isTakenFrom(read, 'pin') || isTakenFrom(read, 'snapshot');
  const has = isRetained ? 'has kept' : 'has';
  if (wantsSameVersion(read)) return `${cache} ${has} the version that this run read before.`;
  if (read.required !== undefined) {
    return `${cache} ${has} what this run needs after what it has read: at least ${show(read.required)}.`;
  }
  if (isRetained) return `${cache} has kept this version for this run.`;
  const knows = isEmpty(takenVersionOf(read)) ? 'knows that there is none' : 'has it';
  return ignoresEarlierReads(read)
    ? `${cache} ${knows}, and this level asks for no more.`
    : `${cache} ${knows}, and nothing that this run had seen asks for more.`;
}

function plainReason(read: ReadFacts, show: ShowVersion): string {
  if (read.rule === 'session/own-write') {
    return 'This run wrote it itself, and its own writes come first.';
  }
  if (read.commitsAfter !== undefined) return 'Another run just wrote it, and passed it on.';
  const dependsOn = liveCopyOf(read)?.dependsOn;
  if (dependsOn !== undefined) {
    const newer = `a newer ${listText(Object.keys(dependsOn))} than this run has read`;
    return (
      `The version in ${read.worker}’s cache depends on ${newer}. ${keeperOf(read)} has kept ` +
      'a compatible version.'
    );
  }
  if (isTakenFrom(read, 'upstream')) return plainFetch(read, sendersText(read), show);
  if (isTakenFrom(read, 'store')) return plainFetch(read, read.from ?? 'the store', show);
  return plainHit(read, show);
}

/** Why a read got its version, in plain words. A lesson passes `show`, to name a version by its value. */
export function explainRead(
  read: ReadFacts,
  show: ShowVersion = (version) => versionText(version, comparedOf(read)),
): string {
  const sentences = [plainReason(read, show)];
  if (hasOwnShare(read)) sentences.push('What this run wrote itself is merged in.');
  if (read.commitsAfter !== undefined) {
    sentences.push('It is not stored yet, so this run commits after the run that wrote it.');
  }
  return sentences.join(' ');
}

/** Why a key has several values. `writers` names who wrote each: `phone`, `laptop`. */
export function explainSiblings(writers: readonly string[]): string {
  const reason =
    writers.length > 2
      ? 'None had seen the others’ writes, so none may replace them.'
      : 'Neither had seen the other’s write, so neither may replace it.';
  return `${listText(writers)} wrote concurrently. ${reason}`;
}

const verdictWords: Readonly<Record<Exclude<ReadCandidate['verdict'], 'too-new'>, string>> = {
  served: 'served',
  joined: 'joined into what was served',
  none: 'had no copy',
  'no-answer': 'did not answer',
  'too-old': 'lacks what this run needs',
  different: 'not the version that this run read before',
  unused: 'would do, but was not needed',
};

/** A candidate of a read at `worker`, as a row of a list. */
function describeCandidate(
  { source, from = '', verdict, dependsOn = {} }: ReadCandidate,
  worker: CacheId,
): { readonly where: string; readonly words: string } {
  const places: Readonly<Record<Source, string>> = {
    'own-write': 'own write',
    pin: `pin at ${worker}`,
    snapshot: `snapshot at ${worker}`,
    local: `cache ${worker}`,
    upstream: `cache ${from}`,
    store: `store ${from}`,
  };
  const words =
    verdict === 'too-new'
      ? `depends on a newer ${listText(Object.keys(dependsOn))} than this run has read`
      : verdictWords[verdict];
  return { where: places[source], words };
}

interface CandidateRow {
  readonly where: string;
  readonly words: string;
  readonly isTaken: boolean;
  readonly outcome: 'hit' | 'miss' | 'upstream' | 'refused';
  /** `undefined` if the place had no copy, or exactly the version served. */
  readonly version: VersionVector | undefined;
}

function outcomeOf(candidate: ReadCandidate): CandidateRow['outcome'] {
  if (!isTaken(candidate)) return 'refused';
  if (candidate.source === 'store') return 'miss';
  return candidate.source === 'upstream' ? 'upstream' : 'hit';
}

/** Each copy that a read considered: where it was, and why it was or was not served. */
export const describeCandidates = ({ held, worker }: ReadFacts): readonly CandidateRow[] =>
  held.map((candidate) => {
    const { where, words } = describeCandidate(candidate, worker);
    const { version } = candidate;
    return { where, words, isTaken: isTaken(candidate), outcome: outcomeOf(candidate), version };
  });
