/**
 * Reads the examples of a guide as the steps that its reader takes.
 * docs/internals/recipes.md has the convention.
 */
import { isDeepStrictEqual } from 'node:util';

export interface CommandStep {
  readonly kind: 'command';
  readonly command: string;
  /** The lines that the page shows as its output. Without any, the command only has to succeed. */
  readonly shown: readonly string[];
}

export type Step =
  | CommandStep
  | { readonly kind: 'file'; readonly path: string; readonly text: string }
  | { readonly kind: 'excerpt'; readonly language: string; readonly code: string };

export interface Outcome {
  readonly exitCode: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

const FENCED = /^```(?<info>[^\n]*)\n(?<code>.*?)\n```$/gmsu;
/** A file's name ends the text before its block. */
const FILE_NAME = /`(?<path>[\w./-]+\.\w+)`:\s*$/u;
/** A command continues in indented lines, and its output in comments. */
const COMMAND_START = /\n(?=[^\s#])/u;
const SHOWN = /(?:^| +)# →(?: (?<line>.*))?$/gmu;
/** The warnings of a deploy about a function or a DAG, and those about a trigger. */
const WARNING = /: warning: |^triggers\/\S+: /u;
const ANY = '…';

function commandsOf(code: string): CommandStep[] {
  return code
    .split(COMMAND_START)
    .map((text) => ({
      kind: 'command' as const,
      command: text.replaceAll(SHOWN, '').replaceAll(/^#.*/gmu, '').trim(),
      shown: Array.from(text.matchAll(SHOWN), ({ groups }) => groups?.['line'] ?? ''),
    }))
    .filter(({ command }) => command !== '');
}

export function stepsOf(markdown: string): readonly Step[] {
  const steps: Step[] = [];
  let end = 0;
  for (const { 0: block, index, groups } of markdown.matchAll(FENCED)) {
    const { info = '', code = '' } = groups ?? {};
    const before = markdown.slice(end, index);
    const path = FILE_NAME.exec(before)?.groups?.['path'];
    const last = steps.at(-1);
    end = index + block.length;
    if (info === 'sh') steps.push(...commandsOf(code));
    else if (path !== undefined) steps.push({ kind: 'file', path, text: `${code}\n` });
    else if (info === 'text' && last?.kind === 'command' && before.trim() === '')
      steps.splice(-1, 1, { ...last, shown: [...last.shown, ...code.split('\n')] });
    else steps.push({ kind: 'excerpt', language: info.replace(/ unrun$/u, ''), code });
  }
  return steps;
}

/** The lines with text, with each gap as one blank, since a table's columns depend on its other rows. */
const linesOf = (text: string): string[] =>
  text
    .split('\n')
    .map((line) => line.trim().replaceAll(/\s+/gu, ' '))
    .filter(Boolean);

/** The pattern of lines that each end in a line break. `…` is any text, and alone any number of lines. */
function patternOf(shown: readonly string[]): RegExp {
  const lines = shown.map((line) =>
    line === ANY
      ? '(?:.*\\n)+'
      : `${line
          .split(ANY)
          .map((part) => RegExp.escape(part))
          .join('.*')}\\n`,
  );
  return new RegExp(`^${lines.join('')}$`, 'u');
}

const fits = (shown: readonly string[], lines: readonly string[]): boolean =>
  patternOf(shown).test(lines.map((line) => `${line}\n`).join(''));

function isSameJson(a: string, b: string): boolean {
  try {
    return isDeepStrictEqual(JSON.parse(a), JSON.parse(b));
  } catch {
    return false;
  }
}

/**
 * Whether a command has done what the page says. A page shows all of standard output or none of it, and any
 * lines of standard error. It must show a warning, and the cause of a failure.
 */
export function isAsShown(step: CommandStep, { exitCode, stdout, stderr }: Outcome): boolean {
  const shown = linesOf(step.shown.join('\n'));
  const remarks = linesOf(stderr);
  const shows = (line: string, remark: string): boolean => line !== ANY && fits([line], [remark]);
  const isShown = (remark: string): boolean => shown.some((line) => shows(line, remark));
  if (exitCode !== 0 && !remarks.some(isShown)) return false;
  if (!remarks.filter((remark) => WARNING.test(remark)).every(isShown)) return false;
  const results = shown.filter((line) => !remarks.some((remark) => shows(line, remark)));
  return (
    results.length === 0 || fits(results, linesOf(stdout)) || isSameJson(results.join(''), stdout)
  );
}
