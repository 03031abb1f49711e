/**
 * Reads the Markdown of a lesson into a tree that has no place for HTML or an address.
 */
import type { Inline, Prose, ProseBlock } from './lesson.ts';
import { linesOf, singleSpaced } from './text.ts';

/** A span's length is bounded, so that marks that are never closed cost linear time. */
const inside = '(?:`[^`]{1,200}`|\\\\.|[^`\\\\]){1,500}?';
const span = new RegExp(
  [
    '\\\\(?<escaped>[\\\\`*_])',
    '`(?<code>[^`]+)`',
    `\\*\\*(?! )(?<bold>${inside})(?<! )\\*\\*(?!\\*)`,
    `\\*(?![ *])(?<italic>${inside})(?<![ *])\\*(?!\\*)`,
    `(?<![\\p{L}\\d_])_(?![ _])(?<underscored>${inside})(?<! )_(?![\\p{L}\\d_])`,
  ].join('|'),
  'gu',
);

export function parseInline(text: string): readonly Inline[] {
  const inlines: Inline[] = [];
  let end = 0;
  for (const match of text.matchAll(span)) {
    if (match.index > end) inlines.push({ kind: 'text', text: text.slice(end, match.index) });
    const { escaped, code, bold, italic, underscored = '' } = match.groups ?? {};
    if (escaped !== undefined) inlines.push({ kind: 'text', text: escaped });
    else if (code !== undefined) inlines.push({ kind: 'code', text: code });
    else if (bold !== undefined) inlines.push({ kind: 'bold', children: parseInline(bold) });
    else inlines.push({ kind: 'italic', children: parseInline(italic ?? underscored) });
    end = match.index + match[0].length;
  }
  if (end < text.length) inlines.push({ kind: 'text', text: text.slice(end) });
  return inlines;
}

interface RawBlock {
  readonly kind: 'paragraph' | 'bullets' | 'numbers';
  /** A list's items, or the one text of a paragraph. */
  readonly texts: string[];
}

/** Splits Markdown into paragraphs and lists, and joins wrapped lines. */
export function rawBlocksOf(markdown: string): readonly RawBlock[] {
  const blocks: RawBlock[] = [];
  let isAfterBlank = true;
  for (const line of linesOf(markdown).map(({ text }) => singleSpaced(text))) {
    const last = blocks.at(-1);
    const [, number, item] = /^(?:[-*+]|(\d+)[.)]) (.*)$/u.exec(line) ?? [];
    // A sentence may wrap before a number, so only "1." interrupts a paragraph.
    const isWrapped = !isAfterBlank && last?.kind === 'paragraph' && (number ?? '1') !== '1';
    if (item !== undefined && !isWrapped) {
      const kind = number === undefined ? 'bullets' : 'numbers';
      if (last?.kind === kind) last.texts.push(item);
      else blocks.push({ kind, texts: [item] });
    } else if (line !== '') {
      if (isAfterBlank) blocks.push({ kind: 'paragraph', texts: [line] });
      else last?.texts.push(`${last.texts.pop()} ${line}`);
    }
    isAfterBlank = line === '';
  }
  return blocks;
}

export const parseProse = (markdown: string): Prose =>
  rawBlocksOf(markdown).map(({ kind, texts }): ProseBlock =>
    kind === 'paragraph'
      ? { kind, children: texts.flatMap(parseInline) }
      : { kind: 'list', isOrdered: kind === 'numbers', items: texts.map(parseInline) },
  );

const textOf = (inlines: readonly Inline[]): string =>
  inlines.map((inline) => ('text' in inline ? inline.text : textOf(inline.children))).join('');

/** The words of the prose on one line, without marks. */
export const plainText = (prose: Prose): string =>
  prose
    .flatMap((block) => (block.kind === 'list' ? block.items : [block.children]))
    .map(textOf)
    .join(' ');
