/**
 * Claims about a played schedule, such as `cleo price=12,10 and stored price!=nothing`.
 */

export type Condition =
  | { readonly kind: 'restarted' | 'refused'; readonly run: string }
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

/** The outcome of a played schedule. Values are written as in lessons: `9`, `a|b`, `nothing`. */
export interface Facts {
  /** The values that the run's answered attempt read of the key, in order. */
  readonly reads: (run: string, key: string) => readonly string[];
  readonly stored: (key: string) => string;
  /** How often workers asked the store for the key. */
  readonly trips: (key: string) => number;
  readonly hasRestarted: (run: string) => boolean;
  readonly isRefused: (run: string) => boolean;
}

/** Returns `undefined` if the text is no claim. */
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
  const [, subject, key = '', sign, value = ''] =
    /^(\S+) ([^\s=!]+)(!?=)([^=]+)$/u.exec(text) ?? [];
  if (subject === undefined) return undefined;
  const comparison = { key, isEqual: sign === '=', value };
  if (subject === 'stored' || subject === 'trips') return { kind: subject, ...comparison };
  return { kind: 'read', run: subject, ...comparison };
}

export const isTrue = (claim: Claim, facts: Facts): boolean =>
  claim.alternatives.some((conditions) => conditions.every((each) => isMet(each, facts)));

function isMet(condition: Condition, facts: Facts): boolean {
  switch (condition.kind) {
    case 'restarted':
      return facts.hasRestarted(condition.run);
    case 'refused':
      return facts.isRefused(condition.run);
    case 'trips':
      return compare([String(facts.trips(condition.key))], condition);
    case 'stored':
      return compare([facts.stored(condition.key)], condition);
    case 'read': {
      const { run, key } = condition;
      return compare(facts.isRefused(run) ? [] : facts.reads(run, key), condition);
    }
  }
}

/** One value is compared with the last of `found`, a list of values with all of them. */
function compare(found: readonly string[], { value, isEqual }: Comparison): boolean {
  const wanted = value.split(',');
  const compared = wanted.length > 1 ? found : found.slice(-1);
  const isSame =
    compared.length === wanted.length &&
    compared.every((each, at) => (wanted[at] === '*' ? each !== 'nothing' : each === wanted[at]));
  return isSame === isEqual;
}
