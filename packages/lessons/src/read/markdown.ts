/**
 * Parses CommonMark with GitHub's tables, strike-through and bare links. Of HTML it knows only comments
 * and `<br>`; other tags are text.
 */
import { must } from '@stormglass/core';
import MarkdownIt, { type Env, type StateBlock, type Token } from 'markdown-it';
import type { Line } from '../format/text.ts';
import { asCommonMark } from './typing-habits.ts';

export interface MarkdownNode {
  /** The type of markdown-it's token without `_open`, such as `paragraph`, `list_item` or `fence`. */
  readonly type: string;
  readonly token: Token;
  readonly children: readonly MarkdownNode[];
  /** The node's lines as they were parsed. A table cell has those of its row. */
  readonly lines: readonly Line[];
  readonly lineNumber: number;
  /** Parses a part of the node's text, with the link definitions of its file. */
  readonly parseInline: (text: string) => readonly Token[];
}

const htmlBlock = must(
  new MarkdownIt('zero').enable('html_block').block.ruler.getRules('paragraph')[0],
  "markdown-it's rule for blocks of HTML",
);

/** A comment that is never closed stays text, or it would hide the rest of the file. */
function commentBlock(state: StateBlock, start: number, end: number, isSilent: boolean): boolean {
  const at = (state.bMarks[start] ?? 0) + (state.tShift[start] ?? 0);
  const isComment = state.src.startsWith('<!--', at) && state.src.includes('-->', at);
  return isComment && htmlBlock(state, start, end, isSilent);
}

/** A lesson's code stands in fences, so deeply indented lines are prose like any other. */
function indentedProse(state: StateBlock, start: number, end: number): boolean {
  const [outer, indent = 0] = [state.blkIndent, state.sCount[start]];
  if (indent - outer < 4) return false;
  state.blkIndent = indent;
  const { md } = state;
  md.block.tokenize(state, start, end);
  state.blkIndent = outer;
  return true;
}

const parser = new MarkdownIt({ html: true, linkify: true });
parser.block.ruler.at('html_block', commentBlock, {
  alt: ['paragraph', 'reference', 'blockquote'],
});
parser.block.ruler.at('code', indentedProse);
parser.linkify.set({ fuzzyLink: false });
parser.validateLink = (address) => /^(?:https?:|mailto:|[^:]*(?:$|[/?#]))/iu.test(address);

export const parseInline = (text: string, env: Env = {}): readonly Token[] =>
  parser.parseInline(text, env)[0]?.children ?? [];

export const decodeEntities = (text: string): string =>
  text.replaceAll(/&#?\w+;/gu, (entity) => parser.utils.unescapeAll(entity));

export function parseMarkdown(typed: readonly Line[]): readonly MarkdownNode[] {
  const all = asCommonMark(typed);
  const env: Env = {};
  const parseOwn = (text: string) => parseInline(text, env);
  const root = { children: new Array<MarkdownNode>(), lines: all };
  const open = [root];
  for (const token of parser.parse(all.map(({ text }) => `${text}\n`).join(''), env)) {
    if (token.nesting === -1) {
      open.pop();
      continue;
    }
    const parent = open.at(-1) ?? root;
    const lines = token.map === null ? parent.lines : all.slice(...token.map);
    const children: MarkdownNode[] = [];
    const isComment = token.type === 'html_block';
    // Text may follow a comment on its last line.
    if (isComment) token.children = [...parseOwn(token.content.replaceAll(/<!--[^]*?-->/gu, ''))];
    if (isComment && token.children?.every(({ content }) => content.trim() === '')) continue;
    parent.children.push({
      type: isComment ? 'paragraph' : token.type.replace(/_open$/u, ''),
      token,
      children,
      lines,
      lineNumber: lines[0]?.lineNumber ?? 1,
      parseInline: parseOwn,
    });
    if (token.nesting === 1) open.push({ children, lines });
  }
  return root.children;
}

/** The nodes and all nodes below them, in the order of the file. */
export const descendantsOf = (nodes: readonly MarkdownNode[]): readonly MarkdownNode[] =>
  nodes.flatMap((node) => [node, ...descendantsOf(node.children)]);
