/**
 * Splits a lesson file into its head, its `##` sections and their fenced blocks.
 */
import type { Inline } from '../format/lesson.ts';
import { textOf } from '../format/prose.ts';
import { type Line, quoted, type Report, singleSpaced, untrimmedLinesOf } from '../format/text.ts';
import { decodeEntities, descendantsOf, type MarkdownNode, parseMarkdown } from './markdown.ts';
import { inlinesIn, reportUnshown } from './read-prose.ts';

export interface Block {
  /** The first word after the fence, in lower case. */
  readonly kind: string;
  /** The rest of the opening line. */
  readonly info: string;
  readonly lines: readonly Line[];
  readonly lineNumber: number;
}

export interface Section {
  /** The heading without marks. */
  readonly title: string;
  readonly heading: readonly Inline[];
  /** Everything but the blocks. */
  readonly nodes: MarkdownNode[];
  readonly blocks: Block[];
  readonly lineNumber: number;
  /** The width at which the file's paragraphs wrap. */
  readonly width: number;
}

interface Outline {
  readonly head: readonly Line[];
  readonly sections: readonly Section[];
}

/** Narrower lines are short because their sentences are. */
const WRAP_WIDTH_MIN = 40;

/** The length of the longest line without an address, a comment or code, which formatters do not wrap. */
export const widthOf = (lines: readonly Line[]): number =>
  Math.max(
    WRAP_WIDTH_MIN,
    ...lines.map(({ text }) => (/:\/\/|<!--|`/u.test(text) ? 0 : text.length)),
  );

/**
 * The file's lines, its head, and the Markdown below that. `undefined` without a head.
 * @param fields those that the head must have, for the message
 */
export function splitHead(file: string, fields: string, report: Report) {
  const lines = untrimmedLinesOf(file);
  const start = lines.findIndex(({ text }) => text.trim() !== '');
  const end = lines.findIndex(({ text }, at) => at > start && /^(?:\s*---|\.\.\.)\s*$/u.test(text));
  if (lines[start]?.text.trim() === '---' && end !== -1)
    return { lines, head: lines.slice(start + 1, end), nodes: parseMarkdown(lines.slice(end + 1)) };
  report(
    Math.max(start, 0) + 1,
    `The head is missing or not closed. Begin with ${fields} between two lines "---".`,
  );
  return undefined;
}

/** Returns `undefined` after a mistake that makes the rest of the file unreadable. */
export function outlineOf(
  file: string,
  isSectionTitle: (title: string) => boolean,
  report: Report,
): Outline | undefined {
  const split = splitHead(file, 'id, title, minutes and goal', report);
  if (split === undefined) return undefined;
  const { lines, head, nodes } = split;
  const sections = sectionsOf(nodes, lines, isSectionTitle, report);
  if (sections === undefined) return undefined;
  reportUnshown(nodes, report);
  return { head, sections };
}

function sectionsOf(
  nodes: readonly MarkdownNode[],
  file: readonly Line[],
  isSectionTitle: (title: string) => boolean,
  report: Report,
): readonly Section[] | undefined {
  const sections: Section[] = [];
  const paragraphs = descendantsOf(nodes).filter(({ type }) => type === 'paragraph');
  const width = widthOf(paragraphs.flatMap(({ lines }) => lines));
  for (const node of nodes) {
    const { type, token, lines, lineNumber } = node;
    const section = sections.at(-1);
    const heading = token.tag === 'h2' ? inlinesIn(node) : [];
    const title = singleSpaced(textOf(heading));
    // A divider directly below a paragraph underlines it, which is no reason to refuse the file.
    if (title !== '' && (token.markup === '##' || isSectionTitle(title))) {
      sections.push({ title, heading, nodes: [], blocks: [], lineNumber, width });
    } else if (section === undefined) {
      if (token.tag === 'h1') continue;
      const text = singleSpaced(lines[0]?.text ?? '');
      report(lineNumber, `${quoted(text)} belongs to no step. Put "## 1. Title" above it.`);
      return undefined;
    } else if (type !== 'fence') section.nodes.push(node);
    else if (isClosed(node)) section.blocks.push(blockOf(node, file));
    else {
      report(lineNumber, `This block is not closed. End it with a line ${token.markup}.`);
      return undefined;
    }
  }
  return sections;
}

/** CommonMark lets a block run on to the end of the next one, or of the file. */
function isClosed({ token, lines }: MarkdownNode): boolean {
  const end = lines.findIndex(({ text }, at) => at > 0 && text.startsWith(token.markup));
  return end === lines.length - 1 && /^[`~]+\s*$/u.test(lines[end]?.text ?? '');
}

/** Takes the lines from the file, because they are no Markdown and must stay as they were typed. */
export function blockOf({ lines, lineNumber }: MarkdownNode, file: readonly Line[]): Block {
  const [opening, ...content] = file
    .slice(lineNumber - 1, (lines.at(-1)?.lineNumber ?? lineNumber) - 1)
    .map((line) => ({ ...line, text: line.text.trimEnd() }));
  const [, kind = '', info = ''] =
    /^[`~]+ ?(\S*) ?(.*)$/u.exec(singleSpaced(opening?.text ?? '')) ?? [];
  return { kind: kind.toLowerCase(), info: decodeEntities(info), lines: content, lineNumber };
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
