/** Turns a page of the manual into HTML whose links and pictures work inside the studio. Pure. */
import MarkdownIt, { type Token } from 'markdown-it';

const CLIENT = { page: 'client', file: 'packages/client/README.md' };

/** @param page as in the address, such as `adr/README` */
export const fileOfPage = (page: string): string =>
  page === CLIENT.page ? CLIENT.file : `docs/${page}.md`;

const pageOfFile = (file: string): string =>
  file === CLIENT.file ? CLIENT.page : file.slice('docs/'.length, -'.md'.length);

export interface ManualFiles {
  readonly hasPage: (file: string) => boolean;
  readonly pictureUrl: (file: string) => string | undefined;
  readonly hrefOf: (page: string) => string;
}

export interface RenderedPage {
  readonly title: string;
  /** The headings of the second level. */
  readonly sections: readonly { readonly id: string; readonly title: string }[];
  readonly html: string;
}

/** HTML in a page stays text. */
const markdown = new MarkdownIt({ html: false });
// A table or a listing that scrolls must be reachable by keyboard.
markdown.renderer.rules['table_open'] = () => '<table tabindex="0">\n';
markdown.renderer.rules['fence'] = (tokens, at) =>
  `<pre tabindex="0"><code>${markdown.utils.escapeHtml(tokens[at]?.content ?? '')}</code></pre>\n`;

/** The same as on GitHub, for which the pages' links are written. */
const anchorOf = (heading: string): string =>
  heading
    .toLowerCase()
    .replaceAll(/[^\p{L}\d _-]/gu, '')
    .replaceAll(' ', '-');

function resolve(reference: string, from: string) {
  const { protocol, pathname, hash } = new URL(reference, `file:///${from}`);
  return protocol === 'file:' ? { file: pathname.slice(1), hash } : undefined;
}

function rewriteLinks(tokens: readonly Token[], from: string, files: ManualFiles): void {
  for (const [at, token] of tokens.entries()) {
    const attribute = token.type === 'image' ? 'src' : 'href';
    const reference = token.attrGet(attribute);
    const target = reference === null ? undefined : resolve(String(reference), from);
    if (target === undefined) continue;
    const { file, hash } = target;
    const url = files.hasPage(file)
      ? files.hrefOf(pageOfFile(file)) + hash
      : files.pictureUrl(file);
    if (url !== undefined) {
      token.attrSet(attribute, url);
      continue;
    }
    // The server has no source files to show, so the link becomes text that names the file.
    const end = tokens.slice(at).find(({ type }) => type === 'link_close');
    Object.assign(token, { tag: 'span', attrs: [['title', `${file} in the repository`]] });
    if (end !== undefined) end.tag = 'span';
  }
}

export function renderPage(file: string, text: string, files: ManualFiles): RenderedPage {
  const tokens = markdown.parse(text.replaceAll(/^<!--.*?-->$/gmsu, ''), {});
  const headings = tokens.flatMap((token, at) => {
    if (token.type !== 'heading_open') return [];
    const title = (tokens[at + 1]?.children ?? []).map(({ content }) => content).join('');
    token.attrSet('id', anchorOf(title));
    return { id: anchorOf(title), title, tag: token.tag };
  });
  for (const { children } of tokens) rewriteLinks(children ?? [], file, files);
  return {
    title: headings[0]?.title ?? file,
    sections: headings.filter(({ tag }) => tag === 'h2'),
    html: markdown.renderer.render(tokens, markdown.options, {}),
  };
}
