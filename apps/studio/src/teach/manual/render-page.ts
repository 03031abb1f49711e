/** Turns a page of the manual into HTML whose links and pictures work inside the studio. Pure. */
import type { Token } from 'markdown-it';
import { anchorOf, markdown, pageOfFile, parsePage, plainText, targetOf } from './parse-page.ts';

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

// A table or a listing that scrolls must be reachable by keyboard.
markdown.renderer.rules['table_open'] = () => '<table tabindex="0">\n';
markdown.renderer.rules['fence'] = (tokens, at) =>
  `<pre tabindex="0"><code>${markdown.utils.escapeHtml(tokens[at]?.content ?? '')}</code></pre>\n`;

function rewriteLinks(tokens: readonly Token[], from: string, files: ManualFiles): void {
  for (const [at, token] of tokens.entries()) {
    const target = targetOf(token, from);
    if (target === undefined) continue;
    const { file, hash } = target;
    const url = files.hasPage(file)
      ? files.hrefOf(pageOfFile(file)) + hash
      : files.pictureUrl(file);
    if (url !== undefined) {
      token.attrSet(token.type === 'image' ? 'src' : 'href', url);
      continue;
    }
    // The server has no source files to show, so the link becomes text that names the file.
    const end = tokens.slice(at).find(({ type }) => type === 'link_close');
    Object.assign(token, { tag: 'span', attrs: [['title', `${file} in the repository`]] });
    if (end !== undefined) end.tag = 'span';
  }
}

export function renderPage(file: string, text: string, files: ManualFiles): RenderedPage {
  const tokens = parsePage(text);
  const headings = tokens.flatMap((token, at) => {
    if (token.type !== 'heading_open') return [];
    const title = plainText(tokens[at + 1]);
    token.attrSet('id', anchorOf(title));
    token.attrSet('tabindex', '-1');
    return { id: anchorOf(title), title, tag: token.tag };
  });
  for (const { children } of tokens) rewriteLinks(children ?? [], file, files);
  return {
    title: headings[0]?.title ?? file,
    sections: headings.filter(({ tag }) => tag === 'h2'),
    html: markdown.renderer.render(tokens, markdown.options, {}),
  };
}
