// Rules about the text of a file and its name that no other tool checks.

export const LINE_LENGTH_MAX = 110;

/** Assembled from pieces, so that this file does not break its own rule. */
const unfinished = new RegExp(
  `\\b(?:${[
    ['FIX', 'ME'],
    ['TO', 'DO'],
    ['X', 'XX'],
  ]
    .map((word) => word.join(''))
    .join('|')})\\b`,
  'u',
);

/** The line without what stands in quotes: a sentence for a person is not cut in two for the rule's sake. */
function withoutStrings(line: string): string {
  return line.replaceAll(/(?<quote>['"`]).*?\k<quote>/gu, '');
}

export function textProblems(path: string, text: string): string[] {
  const problems: string[] = [];
  const limitsLines = /\.(?:ts|tsx|mjs|js|css)$/u.test(path);
  for (const [index, line] of text.split('\n').entries()) {
    if (limitsLines && withoutStrings(line).length > LINE_LENGTH_MAX) {
      problems.push(
        `${path}:${index + 1}: ${line.length} characters, the limit is ${LINE_LENGTH_MAX}`,
      );
    }
    const mark = unfinished.exec(line);
    if (mark)
      problems.push(`${path}:${index + 1}: ${mark[0]}: do it, or write down that it is not done`);
  }
  return problems;
}

const placeOf = (path: string, text: string, index: number): string =>
  `${path}:${text.slice(0, index).split('\n').length}`;

const nounlessComment = /\/\*\*[\s*]*(?:Of|What|[aA]nd) /gu;

/** A doc comment that begins with one of these words usually hides a noun that has a name. */
export function commentProblems(path: string, text: string): string[] {
  return [...text.matchAll(nounlessComment)].map(
    ({ index }) => `${placeOf(path, text, index)}: begin the comment by naming the thing`,
  );
}

/** As rules of a plugin in JavaScript, these would triple the linter's time. */
const refusedStatements = [
  {
    pattern: /^export (?:type )?\*/gmu,
    advice: 'name each export, so that a module shows what it offers',
  },
  {
    pattern: /^import (?!type |\* as )[^;']+ from 'zod';/gmu,
    advice: "write `import * as z from 'zod'`: the named import costs the page 90 KB",
  },
];

/** Finds `export *` and a named import of zod, as the formatter writes them. */
export function statementProblems(path: string, text: string): string[] {
  return refusedStatements.flatMap(({ pattern, advice }) =>
    [...text.matchAll(pattern)].map(({ index }) => `${placeOf(path, text, index)}: ${advice}`),
  );
}

const shapelessNames = /^(?:utils?|helpers?|types|common|misc|.*-?manager|.*-impl)$/iu;

/** Source files are kebab-case and named after what they export; components are PascalCase, hooks useX. */
export function nameProblems(path: string): string[] {
  const file = path.slice(path.lastIndexOf('/') + 1);
  const stem = file.replace(/(?:\.[a-z]+)+$/u, '');
  if (shapelessNames.test(stem)) return [`${path}: '${stem}' says nothing; name what is in it`];
  const kebab = /^[a-z0-9]+(?:-[a-z0-9]+)*$/u.test(stem);
  const component = /^(?:use)?[A-Z][A-Za-z0-9]*$/u.test(stem);
  if (kebab || (component && path.startsWith('apps/studio/'))) return [];
  return [`${path}: file names are kebab-case (components PascalCase, hooks useSomething)`];
}

/** Each decision record has a number of its own, which its title repeats, and the four parts. */
export function adrProblems(
  records: readonly { readonly path: string; readonly text: string }[],
): string[] {
  const problems: string[] = [];
  const numbers = new Set<number>();
  for (const { path, text } of records) {
    const number = Number(/\/(\d{4})-[^/]+$/u.exec(path)?.[1]);
    if (numbers.has(number)) problems.push(`${path}: another record has the number ${number}`);
    numbers.add(number);
    if (!text.startsWith(`# ${number}. `)) problems.push(`${path}: the title is '# ${number}. …'`);
    for (const heading of ['Context', 'Decision', 'Consequences', 'What would change our mind']) {
      if (!text.includes(`\n## ${heading}\n`)) problems.push(`${path}: no heading '${heading}'`);
    }
  }
  return problems;
}
