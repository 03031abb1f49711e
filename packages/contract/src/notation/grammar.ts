/**
 * The grammar that the Lab's schedules and scripted schedules share: names, keys, and the common lines.
 */
export const NAME = String.raw`[^\s.@>:]+`;
/** Keys with white space, quotes, `,` or `=` are written as JSON strings. */
export const KEY = String.raw`(?:"(?:[^"\\]|\\.)*"|[^\s",=]+)`;
export const KEYS = `${KEY}(?:,${KEY})*`;
const everyKey = new RegExp(KEY, 'gu');

/** Whether a trimmed line is blank or a comment. */
export const isRemark = (line: string): boolean => line === '' || line.startsWith('#');

/** JSON data, or else the text itself. */
export function parseValue(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}

export const parseKey = (text = ''): string =>
  text.startsWith('"') ? String(parseValue(text)) : text;
export const parseKeys = (text = ''): string[] =>
  (text.match(everyKey) ?? []).map((key) => parseKey(key));

export interface Form<Line> {
  readonly pattern: RegExp;
  readonly build: (...groups: (string | undefined)[]) => Line | undefined;
}

export const form = <Line>(pattern: string, build: Form<Line>['build']): Form<Line> => ({
  pattern: new RegExp(`^${pattern}$`, 'su'),
  build,
});

/** The first form that matches decides. Returns `undefined` if the text has none of the forms. */
export function parseForms<Line>(forms: readonly Form<Line>[], text: string): Line | undefined {
  for (const { pattern, build } of forms) {
    const match = pattern.exec(text);
    if (match !== null) return build(...match.slice(1));
  }
  return undefined;
}

export type CommonLine =
  | { kind: 'push'; keys: string[]; worker: string }
  | { kind: 'evict'; keys: string[]; worker: string }
  | { kind: 'gossip'; key: string; from: string; to: string }
  | { kind: 'erase'; key: string }
  | { kind: 'crash'; worker: string };

export const commonForms: readonly Form<CommonLine>[] = [
  form(`push (${KEYS}) to (${NAME})`, (keys, worker = '') => ({
    kind: 'push',
    keys: parseKeys(keys),
    worker,
  })),
  form(`evict (${NAME}):(${KEYS})`, (worker = '', keys) => ({
    kind: 'evict',
    worker,
    keys: parseKeys(keys),
  })),
  form(`gossip (${KEY}) from (${NAME}) to (${NAME})`, (key, from = '', to = '') => ({
    kind: 'gossip',
    key: parseKey(key),
    from,
    to,
  })),
  form(`erase (${KEY})`, (key) => ({ kind: 'erase', key: parseKey(key) })),
  form(`crash (${NAME})`, (worker = '') => ({ kind: 'crash', worker })),
];
