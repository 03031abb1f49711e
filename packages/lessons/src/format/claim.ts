/**
 * Claims about a played schedule, such as `cleo price=12,10 and stored price!=nothing`.
 */
import type { StoryFacts } from '../story/played-story.ts';

export type Condition =
  | { readonly kind: 'restarted' | 'refused'; readonly run: string }
  | { readonly kind: 'changed'; readonly run: string; readonly key: string }
  | ({ readonly kind: 'read'; readonly run: string } & Comparison)
  | ({ readonly kind: 'stored' | 'trips' } & Comparison);

interface Comparison {
  readonly key: string;
  readonly isEqual: boolean;
  readonly value: string;
}

export interface Claim {
  readonly text: string;
  /** The claim is true if all conditions of one of these lists are. */
  readonly alternatives: readonly (readonly Condition[])[];
}

/** Returns `undefined` if the text is not a claim. */
export function parseClaim(text: string): Claim | undefined {
  const alternatives: Condition[][] = [];
  for (const alternative of text.split(' or ')) {
    const conditions = alternative.split(' and ').map(parseCondition);
    if (!conditions.every((condition) => condition !== undefined)) return undefined;
    alternatives.push(conditions);
  }
  return { text, alternatives };
}

function parseCondition(text: string): Condition | undefined {
  const [, run = '', event] = /^(\S+) (\S+)$/u.exec(text) ?? [];
  if (event === 'restarted' || event === 'refused') return { kind: event, run };
  const [, reader = '', readKey] = /^(\S+) ([^\s=]+) changed$/u.exec(text) ?? [];
  if (readKey !== undefined) return { kind: 'changed', run: reader, key: readKey };
  const [, subject, key = '', sign, value = ''] =
    /^(\S+) ([^\s=!]+)(!?=)([^=]+)$/u.exec(text) ?? [];
  if (subject === undefined) return undefined;
  const comparison = { key, isEqual: sign === '=', value };
  if (subject === 'stored' || subject === 'trips') return { kind: subject, ...comparison };
  return { kind: 'read', run: subject, ...comparison };
}

export const isTrue = (claim: Claim, facts: StoryFacts): boolean =>
  claim.alternatives.some((conditions) => conditions.every((each) => isMet(each, facts)));

function isMet(condition: Condition, { runs, keys }: StoryFacts): boolean {
  if (!('run' in condition)) {
    const { stored = 'nothing', trips = 0 } = keys.find(({ key }) => key === condition.key) ?? {};
    return compare([condition.kind === 'stored' ? stored : String(trips)], condition);
  }
  const {
    attempts = 0,
    failure,
    reads = [],
  } = runs.find(({ name }) => name === condition.run) ?? {};
  const isRefused = failure !== undefined;
  if (!('key' in condition)) return condition.kind === 'refused' ? isRefused : attempts > 1;
  const values = isRefused
    ? []
    : reads.filter(({ key }) => key === condition.key).map(({ value }) => value);
  return condition.kind === 'changed' ? new Set(values).size > 1 : compare(values, condition);
}

/** One value is compared with the last of `found`, a list of values with all of them. */
function compare(found: readonly string[], { value, isEqual }: Comparison): boolean {
  const wanted = value.split(',').map((each) => each.split('|').toSorted().join('|'));
  const compared = wanted.length > 1 ? found : found.slice(-1);
  const isSame =
    compared.length === wanted.length &&
    compared.every((each, at) => (wanted[at] === '*' ? each !== 'nothing' : each === wanted[at]));
  return isSame === isEqual;
}
