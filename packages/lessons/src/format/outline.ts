/**
 * Splits a lesson file into its head, its `##` sections and their fenced blocks.
 */
import { type Line, linesOf, quoted, type Report, singleSpaced } from './text.ts';

export interface Block {
  /** The first word after the fence, in lower case. */
  readonly kind: string;
  /** The rest of the opening line. */
  readonly info: string;
  readonly lines: readonly Line[];
  readonly lineNumber: number;
}

export interface Section {
  readonly title: string;
  /** The lines outside blocks. An empty line stands for each block. */
  readonly lines: Line[];
  readonly blocks: Block[];
  readonly lineNumber: number;
}

interface Outline {
  readonly head: readonly Line[];
  readonly sections: readonly Section[];
}

/** Returns `undefined` after a mistake that makes the rest of the file unreadable. */
export function outlineOf(file: string, report: Report): Outline | undefined {
  const lines = linesOf(file);
  const start = lines.findIndex(({ text }) => text !== '');
  const end = lines.findIndex(({ text }, index) => index > start && text.trim() === '---');
  if (lines[start]?.text.trim() !== '---' || end === -1) {
    report(
      Math.max(start, 0) + 1,
      'The head is missing or not closed. Begin with id, title, minutes and goal between two lines "---".',
    );
    return undefined;
  }
  const sections = sectionsOf(lines.slice(end + 1), report);
  return sections && { head: lines.slice(start + 1, end), sections };
}

function sectionsOf(lines: readonly Line[], report: Report): readonly Section[] | undefined {
  const sections: Section[] = [];
  let open: { fence: string; lines: Line[]; lineNumber: number } | undefined;
  for (const line of lines) {
    const { lineNumber } = line;
    const text = singleSpaced(line.text);
    const section = sections.at(-1);
    const [, fence, kind = '', info = ''] = /^(`{3,}|~{3,}) ?(\S*) ?(.*)$/u.exec(text) ?? [];
    const title = /^##(?!#) ?(.+)$/u.exec(text)?.[1];
    if (open !== undefined) {
      if (fence?.startsWith(open.fence) !== true) open.lines.push(line);
      else if (kind === '') open = undefined;
      else break;
    } else if (title !== undefined) sections.push({ title, lines: [], blocks: [], lineNumber });
    else if (section === undefined) {
      if (text === '' || text.startsWith('# ')) continue;
      report(lineNumber, `${quoted(text)} belongs to no step. Put "## 1. Title" above it.`);
      return undefined;
    } else if (fence === undefined) section.lines.push(line);
    else {
      open = { fence, lines: [], lineNumber };
      section.blocks.push({ kind: kind.toLowerCase(), info, lines: open.lines, lineNumber });
      section.lines.push({ text: '', lineNumber });
    }
  }
  if (open === undefined) return sections;
  report(open.lineNumber, `This block is not closed. End it with a line ${open.fence}.`);
  return undefined;
}

export const joined = (lines: readonly Line[]): string => lines.map(({ text }) => text).join('\n');

export const blocksOf = (section: Section | undefined, ...kinds: string[]): readonly Block[] =>
  section?.blocks.filter(({ kind }) => kinds.includes(kind)) ?? [];

/** The comma-separated words after a block's kind. */
export const listIn = ({ info }: Block): readonly string[] =>
  info
    .split(',')
    .map(singleSpaced)
    .filter((item) => item !== '');
