/**
 * The read rule of each level as the same seven lines, and the line that has decided a read
 * (docs/studio/step.md#the-read-rule). Pure.
 */
import type { ReadCandidate, ReadFacts, VersionVector } from '@stormglass/contract';
import { type ConsistencyLevel, levelTraits, type ReadRule } from '@stormglass/core';

/** A read as its event tells it. One that was refused has no `version`. */
export interface RuledRead extends Pick<ReadFacts, 'rule' | 'required' | 'held'> {
  readonly version?: VersionVector | undefined;
}

export interface RuleCopy extends Pick<ReadCandidate, 'source' | 'from' | 'dependsOn'> {
  /** `skipped`: it would do, but the read had to ask the store, as a fresh session's first one has. */
  readonly verdict: ReadCandidate['verdict'] | 'skipped';
  /** Absent if the place had no copy. */
  readonly version: VersionVector | undefined;
}

export interface RuleLine {
  readonly number: number;
  readonly text: string;
  /** The copies that the line has considered. */
  readonly copies: readonly RuleCopy[];
}

export const NEED_LINE = 2;
export const COMMIT_LINE = 8;

const CAUSAL = [
  'if the run wrote key: return its write',
  'need = join(readSet[key], dependencies[key])',
  'if this cache covers need: take its copy',
  'else if a cache upstream does: take that',
  'else if the store does: take that',
  'else start the run again',
  'add it and its dependencies to the session',
];

const PASSED_ON = 'need = what an earlier run passed on';
const AFTER_REFUSAL = 'need = what refused the last attempt';
const FITS = 'if this cache fits need: take its copy';

const KEPT = 'if this cache kept a copy for this run: take that';

export const FITS_MEANING =
  'Fits: covers it, equals any earlier read of the key, and depends on nothing newer than the read set.';

/** By number, the lines that differ from those of Causal. An empty one is absent. */
const changes: Readonly<Record<ConsistencyLevel, Readonly<Record<number, string>>>> = {
  lww: { 2: 'need = nothing', 4: '', 7: '' },
  'single-key-causal': { 2: PASSED_ON, 4: '', 7: '' },
  'multi-key-causal': {
    2: PASSED_ON,
    3: 'if this cache’s cut covers need: take its copy',
    4: '',
    7: 'renew this cache’s copies of its dependencies',
  },
  'repeatable-read': {
    2: 'need = readSet[key]',
    3: 'if this cache has exactly need: take its copy',
    7: 'add it to the read set',
  },
  causal: {},
  'causal-cut': { 3: FITS },
  serializable: { 3: FITS, [COMMIT_LINE]: 'at the commit, check the read set at the store' },
};

const lineOfSource: Readonly<Record<ReadCandidate['source'], number>> = {
  'own-write': 1,
  pin: 3,
  snapshot: 3,
  local: 3,
  upstream: 4,
  store: 5,
};

/** `source`: the rule serves from several places, so the copy that was served decides. */
const lineOfRule: Readonly<Record<ReadRule, number | 'source'>> = {
  'session/own-write': 1,
  'lww/local': 3,
  'lww/store': 5,
  'single-key-causal/local': 3,
  'single-key-causal/store': 5,
  'multi-key-causal/cut': 3,
  'multi-key-causal/admit': 5,
  'repeatable-read/first-local': 3,
  'repeatable-read/local-same': 3,
  'repeatable-read/pinned': 3,
  'repeatable-read/upstream': 4,
  'repeatable-read/first-store': 5,
  'repeatable-read/store-same': 5,
  'repeatable-read/lost': 6,
  'causal/first-local': 3,
  'causal/local-covers': 3,
  'causal/pinned': 3,
  'causal/fetch-upstream': 4,
  'causal/admit': 5,
  'causal/unmet': 6,
  'causal-cut/first-local': 3,
  'causal-cut/local-covers': 3,
  'causal-cut/pinned': 3,
  'causal-cut/same': 'source',
  'causal-cut/older': 'source',
  'causal-cut/fetch-upstream': 4,
  'causal-cut/admit': 5,
  'causal-cut/too-new': 6,
  'causal-cut/lost': 6,
  'causal-cut/unmet': 6,
};

export function decidingLineOf({ rule, held }: RuledRead): number {
  const line = lineOfRule[rule];
  if (line !== 'source') return line;
  const taken = held.find(
    ({ source, verdict }) => source !== 'own-write' && ['served', 'joined'].includes(verdict),
  );
  return lineOfSource[taken?.source ?? 'local'];
}

/**
 * Whether the cache served the copy that it keeps for the run, although the session asked for none. That
 * happens when a parallel branch on the same worker has read the key first.
 */
export const servesOtherBranch = ({ required, held }: RuledRead): boolean =>
  required === undefined &&
  held.some(({ source, verdict }) => source === 'pin' && verdict === 'served');

function needText(level: ConsistencyLevel, read: RuledRead | undefined, followsRefusal: boolean) {
  if (followsRefusal) return AFTER_REFUSAL;
  // A run that continues after a checkpoint reads its own earlier writes at every level.
  return level === 'lww' && read?.required !== undefined ? PASSED_ON : undefined;
}

/**
 * @param read absent at a step that reads nothing
 * @param followsRefusal the need comes from what made an earlier attempt start again
 */
export function ruleLinesOf(
  level: ConsistencyLevel,
  read: RuledRead | undefined,
  followsRefusal = false,
): RuleLine[] {
  const lit = read && decidingLineOf(read);
  // The other levels keep a copy only to know what a put replaces, and never serve it.
  const considered = (read?.held ?? []).filter(
    ({ source }) => source !== 'pin' || levelTraits[level].pinsVersions,
  );
  const copies = considered.map((copy): RuleCopy => {
    const isSkipped = copy.verdict === 'unused' && lineOfSource[copy.source] < (lit ?? 0);
    return {
      ...copy,
      verdict: isSkipped ? 'skipped' : copy.verdict,
      version: copy.verdict === 'served' ? read?.version : copy.version,
    };
  });
  const texts: Readonly<Record<number, string | undefined>> = {
    ...Object.fromEntries(CAUSAL.map((text, at) => [at + 1, text])),
    ...changes[level],
    ...(read && servesOtherBranch(read) && { 3: KEPT }),
  };
  return Object.entries(texts).flatMap(([digit, text = '']) => {
    const number = Number(digit);
    if (text === '') return [];
    return {
      number,
      text: (number === NEED_LINE && needText(level, read, followsRefusal)) || text,
      copies: copies
        .filter(({ source }) => lineOfSource[source] === number)
        .toSorted((a, b) => Number(b.source === 'local') - Number(a.source === 'local')),
    };
  });
}

/** Whether line 3 asks for the very version that the run has read, and for no newer one. */
export const asksForSame = (level: ConsistencyLevel): boolean =>
  levelTraits[level].repeatsReads && !levelTraits[level].isCausal;
