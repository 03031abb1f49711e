// Writes the figures of the page of limits from the constants that its rows name. The constants are read as
// text, since most are private to their files.
import type { RepositoryFile } from './repository.ts';

const MEGABYTE = 2 ** 20;
const DAY_MS = 24 * 3_600_000;
const UNITS = new Map([
  ['KB', 2 ** 10],
  ['MB', MEGABYTE],
  ['GB', 2 ** 30],
  ['second', 1_000],
  ['minute', 60_000],
  ['hour', 3_600_000],
  ['day', DAY_MS],
  ['year', 365 * DAY_MS],
]);

const figure = /`[^`]*`|\]\([^)]*\)|(?<number>\d(?:[\d,.]*\d)?)(?<gap> (?<unit>[A-Za-z]+?)s?\b)?/gu;
const row = /^(?<what>\|[^|]+\|)(?<limit>[^|]+)(?<rest>\|.*?(?:<!-- (?<names>.+) -->)?)$/gmu;

/** The text of the value of `NAME` or `NAME.field`, in TypeScript or Python. */
function definitionIn(text: string, path: string): string | undefined {
  const [name = '', field] = path.split('.');
  const head = `^(?:export )?(?:const )?${name}(?:: [^=]+)? = `;
  const value = field === undefined ? '([^;\\n]+)' : `\\{[^;]*?\\b${field}: ([^,}\\n]+)`;
  return new RegExp(head + value, 'mu').exec(text)?.[1]?.trim();
}

/** The value of a product of numbers and constants, such as `16 * 2 ** 20`, or of a difference of two. */
function evaluate(expression: string, valueOf: (name: string) => number): number {
  const parts = (operator: string): number[] =>
    expression.split(` ${operator} `).map((part) => evaluate(part, valueOf));
  if (expression.includes(' - ')) return parts('-').reduce((a, b) => a - b);
  if (expression.includes(' * ')) return parts('*').reduce((a, b) => a * b);
  if (expression.includes(' ** ')) return parts('**').reduce((a, b) => a ** b);
  if (/^[\d_.]+$/u.test(expression)) return Number(expression.replaceAll('_', ''));
  if (/^[A-Z][\w.]*$/u.test(expression)) return valueOf(expression);
  throw new Error(`${expression} is no product of numbers and constants`);
}

/** The value on which all these files agree, so that a limit which is repeated cannot drift. */
function constantOf(name: string, files: readonly RepositoryFile[]): number {
  const found = files.flatMap((file) => {
    const definition =
      file.text.includes(name.split('.')[0] ?? '') && definitionIn(file.text, name);
    if (!definition) return [];
    return [{ path: file.path, value: evaluate(definition, (part) => constantOf(part, [file])) }];
  });
  const [first] = found;
  if (first === undefined) throw new Error(`No constant is called ${name}`);
  if (found.every(({ value }) => value === first.value)) return first.value;
  const values = found.map(({ path, value }) => `${value} in ${path}`);
  throw new Error(`${name} is ${values.join(', and ')}`);
}

/** A constant in bytes, milliseconds or pieces. `reference` may begin with the end of a path and a colon. */
function referredValue(reference: string, files: readonly RepositoryFile[]): number {
  const [expression = '', ending = ''] = reference.split(': ').toReversed();
  const named = ending === '' ? files : files.filter(({ path }) => path.endsWith(`/${ending}`));
  const value = evaluate(expression, (name) => constantOf(name, named));
  return /_MB(?:_|$)|Mb/u.test(expression) ? value * MEGABYTE : value;
}

/**
 * The page with each figure of a table's second column set to its constant, in the unit that follows it.
 * A row ends with a comment that names one constant for each figure. Throws for a row that does not.
 */
export function withFigures(page: string, files: readonly RepositoryFile[]): string {
  return page.replaceAll(row, (line, what: string, limit: string, rest: string, names?: string) => {
    const references = names?.split(', ') ?? [];
    const written = limit.replaceAll(figure, (text, number?: string, gap = '', unit = '') => {
      if (number === undefined) return text;
      const reference = references.shift();
      if (reference === undefined) throw new Error(`No constant is named for ${number} in ${line}`);
      const value = referredValue(reference, files) / (UNITS.get(String(unit)) ?? 1);
      return `${value.toLocaleString('en')}${String(gap)}`;
    });
    if (references.length > 0) throw new Error(`No figure is left for ${references[0]} in ${line}`);
    return what + written + rest;
  });
}
