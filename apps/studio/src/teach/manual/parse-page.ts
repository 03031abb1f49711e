/** Reads the Markdown of a page of the manual, and names its headings and the targets of its links. Pure. */
import MarkdownIt, { type Token } from 'markdown-it';

/** The page at `/manual`, with a way in for each reader. */
export const FRONT_PAGE = 'README';

/** The page that lists the tasks, and the pages of each folder. */
export const CONTENTS_PAGE = 'tasks';

/** The files of the pages that are not below `docs`. */
const OUTSIDE = new Map([
  ['client', 'packages/client/README.md'],
  ['security', 'SECURITY.md'],
]);

/** @param page as in the address, such as `guides/flows` */
export const fileOfPage = (page: string): string => OUTSIDE.get(page) ?? `docs/${page}.md`;

export const pageOfFile = (file: string): string =>
  [...OUTSIDE.keys()].find((page) => OUTSIDE.get(page) === file) ??
  file.slice('docs/'.length, -'.md'.length);

/** The first part of a page's name, such as `guides`. */
export const folderOf = (page: string): string => page.split('/')[0] ?? '';

/** HTML in a page stays text. */
export const markdown = new MarkdownIt({ html: false });

export const parsePage = (text: string): Token[] =>
  markdown.parse(text.replaceAll(/^<!--.*?-->$/gmsu, ''), {});

/** The words of a heading, a paragraph or a cell, without marks and pictures. */
export const plainText = (inline: Pick<Token, 'children'> | undefined): string =>
  (inline?.children ?? [])
    .map(({ type, content }) => (type.endsWith('break') ? ' ' : type === 'image' ? '' : content))
    .join('');

/** The same as on GitHub, for which the pages' links are written. */
export const anchorOf = (heading: string): string =>
  heading
    .toLowerCase()
    .replaceAll(/[^\p{L}\d _-]/gu, '')
    .replaceAll(' ', '-');

/** The file and the heading that a link or a picture names; `undefined` outside the repository. */
export function targetOf(token: Token, from: string) {
  const reference = token.attrGet(token.type === 'image' ? 'src' : 'href');
  if (reference === null) return undefined;
  const { protocol, pathname, hash } = new URL(String(reference), `file:///${from}`);
  return protocol === 'file:' ? { file: pathname.slice(1), hash } : undefined;
}
