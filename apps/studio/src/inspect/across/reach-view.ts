/** The texts and rows of the page of a version's reach, from the server's answer. */
import type { Reach, ReachQuery, ReachRow } from '@stormglass/contract';

export type Group = Reach['groups'][number];

export const idOfGroup = ({ step, kind, group }: Pick<Group, 'step' | 'kind' | 'group'>): string =>
  `${step} ${kind} ${group}`;

/** A request without its host, and a prefix with a star. */
export function labelOf({ kind, group }: Pick<Group, 'kind' | 'group'>): string {
  if (kind === 'key') return group.endsWith(':') ? `${group}*` : group;
  return kind === 'request' ? group.replace(/ [^/ ]*\/\/[^/]*(?=\/)/u, ' ') : group;
}

/** The group that matters most: the largest of requests, which cannot be undone, or else of runs. */
export function leadingGroup({ groups }: Reach, isBack: boolean): Group | undefined {
  const largest = (kind: Group['kind']) =>
    groups.filter((group) => group.kind === kind).toSorted((a, b) => b.count - a.count)[0];
  return isBack ? groups[0] : (largest('request') ?? largest('run'));
}

export function totalsOf({ rows }: Reach) {
  const keys = new Set(rows.flatMap((row) => (row.kind === 'key' ? row.key : [])));
  const count = (kind: ReachRow['kind']): number => rows.filter((row) => row.kind === kind).length;
  return {
    steps: rows.at(-1)?.step ?? 0,
    runs: count('run'),
    keys: keys.size,
    requests: count('request'),
  };
}

/** The value of `skip` that leaves out this group. Requests lead nowhere, so they have none. */
export function skipOf(group: Group, { rows }: Reach): string | undefined {
  if (group.kind === 'key') return `keys/${group.group}`;
  const row = rows.find((one) => idOfGroup(one) === idOfGroup(group));
  return row?.kind === 'run' ? `${row.target}s/${group.group}` : undefined;
}

const quoted = (word: string): string =>
  /^[\w@:./-]+$/u.test(word) ? word : `'${word.replaceAll("'", String.raw`'\''`)}'`;

export const commandOf = (
  { origin: { key, etag } }: Reach,
  { direction, skip = [] }: ReachQuery,
): string =>
  [
    'stormglass reach',
    quoted(`${key}@${etag}`),
    [
      ...(direction === 'back' ? ['--back'] : []),
      ...skip.map((name) => `--skip ${quoted(name)}`),
      '--json',
    ].join(' '),
  ].join(' \\\n  ');

export function responsesText({
  responses,
  delivery,
}: Extract<ReachRow, { kind: 'request' }>): string {
  const text = responses.map((status) => status ?? 'none').join(', then ');
  return delivery === 'unknown'
    ? `${text}, may have acted`
    : delivery === 'not-sent'
      ? 'not sent'
      : text;
}
