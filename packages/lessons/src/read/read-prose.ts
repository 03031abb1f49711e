/**
 * Turns parsed Markdown into a lesson's prose, which has no place for HTML.
 */
import type { Token } from 'markdown-it';
import type { Inline, Prose, ProseBlock } from '../format/lesson.ts';
import { paragraphOf } from '../format/prose.ts';
import { quoted, type Report } from '../format/text.ts';
import { descendantsOf, type MarkdownNode, parseInline } from './markdown.ts';

/** Deeper marks are dropped, so that no walk over the prose overflows the stack. */
const NESTING_MAX = 16;

const marks = new Map<string, 'bold' | 'italic' | 'struck'>([
  ['strong_open', 'bold'],
  ['em_open', 'italic'],
  ['s_open', 'struck'],
]);

export const isComment = ({ type, content }: Token): boolean =>
  type === 'html_inline' && content.startsWith('<!--');
const isBreak = ({ type, content }: Token): boolean =>
  type === 'hardbreak' || (type === 'html_inline' && /^<br\s*\/?>$/iu.test(content));
const collapsed = (text: string): string => text.replaceAll(/[ \t\n]+/gu, ' ');

/** Joins neighbouring texts, so that the prose is the same wherever its lines wrap. */
function addText(inlines: Inline[], text: string): void {
  const last = inlines.at(-1);
  if (last?.kind === 'text') inlines.pop();
  const joined = collapsed((last?.kind === 'text' ? last.text : '') + text);
  if (joined !== '') inlines.push({ kind: 'text', text: joined });
}

function trimmed(inlines: readonly Inline[]): readonly Inline[] {
  return inlines.flatMap((inline, index): readonly Inline[] => {
    if (inline.kind !== 'text') return [inline];
    const start = index === 0 ? inline.text.trimStart() : inline.text;
    const text = index === inlines.length - 1 ? start.trimEnd() : start;
    return text === '' ? [] : [{ kind: 'text', text }];
  });
}

export function readInlines(tokens: readonly Token[]): readonly Inline[] {
  const root: Inline[] = [];
  const open = [root];
  for (const token of tokens.filter((each) => !isComment(each))) {
    const inlines = open.at(-1) ?? root;
    if (token.nesting === -1) open.pop();
    else if (token.nesting === 1 && open.length > NESTING_MAX) open.push(inlines);
    else if (token.nesting === 1) {
      const children: Inline[] = [];
      const kind = marks.get(token.type);
      const href = String(token.attrGet('href'));
      inlines.push(kind === undefined ? { kind: 'link', href, children } : { kind, children });
      open.push(children);
    } else if (isBreak(token)) inlines.push({ kind: 'break' });
    else if (token.type === 'code_inline')
      inlines.push({ kind: 'code', text: collapsed(token.content) });
    else addText(inlines, token.type === 'softbreak' ? ' ' : token.content);
  }
  return trimmed(root);
}

/** The text of a paragraph, a heading or a table cell. */
export const inlinesIn = ({ token, children }: MarkdownNode): readonly Inline[] =>
  readInlines((children[0]?.token ?? token).children ?? []);

/** Reads one line of Markdown that appears in the head or in a block. */
export const readPhrase = (text: string): Prose => paragraphOf(readInlines(parseInline(text)));

export const isList = ({ type }: MarkdownNode): boolean => type.endsWith('_list');

function readTable(table: MarkdownNode): ProseBlock {
  const rows = table.children.flatMap((part) => part.children.map((row) => row.children));
  const alignments = (rows[0] ?? []).map(({ token }) => {
    const style = String(token.attrGet('style'));
    return (['center', 'right'] as const).find((side) => style.endsWith(side)) ?? 'left';
  });
  return { kind: 'table', alignments, rows: rows.map((cells) => cells.map(inlinesIn)) };
}

function readBlock(node: MarkdownNode): Prose {
  const { type, token, children } = node;
  if (isList(node)) {
    const items = children.map((item) => readProse(item.children));
    const start = type === 'ordered_list' && { start: Number(token.attrGet('start') ?? 1) };
    return [{ kind: 'list', ...start, items }];
  }
  if (type === 'table') return [readTable(node)];
  if (type === 'blockquote') return [{ kind: 'quote', prose: readProse(children) }];
  if (type === 'fence') return [{ kind: 'listing', text: token.content.trimEnd() }];
  if (type === 'hr') return [{ kind: 'divider' }];
  if (type !== 'heading') return paragraphOf(inlinesIn(node));
  return [{ kind: 'heading', depth: Number(token.tag.slice(1)), children: inlinesIn(node) }];
}

export const readProse = (nodes: readonly MarkdownNode[] = []): Prose => nodes.flatMap(readBlock);

/** Reports what a preview of the file shows and a lesson cannot. */
export function reportUnshown(nodes: readonly MarkdownNode[], report: Report): void {
  for (const { token: parent, lines, lineNumber } of descendantsOf(nodes)) {
    const lineOf = (part: string) =>
      lines.find(({ text }) => text.includes(part))?.lineNumber ?? lineNumber;
    const tokens = parent.children ?? [];
    if (tokens.some(({ type }) => type === 'image'))
      report(lineOf('!['), 'A lesson shows no images. Remove the "!" to link to this one.', 'flaw');
    if (tokens.some(({ type, content }) => type === 'text' && content.includes('<!--'))) {
      const remedy = 'End it with "-->" in the same paragraph, or begin it on a line of its own.';
      report(lineOf('<!--'), `This comment would be shown. ${remedy}`, 'flaw');
    }
    if (
      /\[\^\w+\]/u.test(parent.content.replaceAll(/`[^`]*`|<!--[^]*?-->/gu, '')) &&
      tokens.length > 0
    )
      report(lineOf('[^'), 'A lesson shows no footnotes. Put this one into its sentence.', 'flaw');
    const tag = tokens.find(
      (each) => each.type === 'html_inline' && !isComment(each) && !isBreak(each),
    )?.content;
    if (tag !== undefined)
      report(lineOf(tag), `${quoted(tag)} is shown as text, like all HTML.`, 'warning');
  }
}
