/** Cuts the manual's pages into the sections that a search finds. Pure. */
import type { Token } from 'markdown-it';
import { anchorOf, pageOfFile, parsePage, plainText, targetOf } from './parse-page.ts';

interface Link {
  /** The section that it leads to. */
  readonly address: string;
  readonly text: string;
}

/** A paragraph, a list's item, a table's row or a listing. */
export interface Passage {
  readonly kind: 'prose' | 'row' | 'code';
  readonly text: string;
  /** The text of each cell of a row. */
  readonly cells: readonly string[];
  /** The settings, fields, commands or terms that a row defines in its first cell. */
  readonly names: readonly string[];
  readonly links: readonly Link[];
}

/** The text from one heading to the next. */
export interface Section {
  /** The page and the heading's anchor, such as `guides/flows#limits`. A first section has no anchor. */
  readonly address: string;
  readonly page: string;
  readonly pageTitle: string;
  readonly heading: string;
  readonly passages: Passage[];
}

function linksOf(tokens: readonly Token[], file: string): Link[] {
  return tokens.flatMap((token, at) => {
    const target = token.type === 'link_open' ? targetOf(token, file) : undefined;
    if (target === undefined) return [];
    const end = tokens.findIndex(({ type }, index) => index > at && type === 'link_close');
    const text = plainText({ children: tokens.slice(at, end) });
    return { address: pageOfFile(target.file) + target.hash, text };
  });
}

/** The code in a cell. A cell without code is a list of terms, unless it reads like a sentence. */
function namesOf(cell: Token | undefined): string[] {
  const code = (cell?.children ?? []).filter(({ type }) => type === 'code_inline');
  if (code.length > 0) return code.map(({ content }) => content);
  const terms = plainText(cell).split(', ');
  return terms.every((term) => /^\p{Ll}\S*(?: \S+){0,2}$/u.test(term)) ? terms : [];
}

function passageOf(kind: Passage['kind'], cells: readonly Token[], file: string): Passage {
  return {
    kind,
    text: cells.map(plainText).filter(Boolean).join(' · '),
    names: kind === 'row' ? namesOf(cells[0]) : [],
    cells: cells.map(plainText),
    links: cells.flatMap(({ children }) => linksOf(children ?? [], file)),
  };
}

export function sectionsOf(file: string, text: string): Section[] {
  const page = pageOfFile(file);
  const tokens = parsePage(text);
  const sections: Section[] = [];
  let cells: Token[] = [];
  for (const [at, token] of tokens.entries()) {
    const passages = sections.at(-1)?.passages;
    const opener = tokens[at - 1]?.type;
    if (opener === 'heading_open') {
      const heading = plainText(token);
      const [first] = sections;
      const address = first === undefined ? page : `${page}#${anchorOf(heading)}`;
      sections.push({ address, page, pageTitle: first?.heading ?? heading, heading, passages: [] });
    } else if (opener === 'paragraph_open') passages?.push(passageOf('prose', [token], file));
    else if (opener === 'td_open') cells.push(token);
    else if (token.type === 'tr_close' && cells.length > 0) {
      passages?.push(passageOf('row', cells, file));
      cells = [];
    } else if (token.type === 'fence') {
      const code = token.content.replaceAll(/\s+/gu, ' ').trim();
      passages?.push({ kind: 'code', text: code, cells: [], names: [], links: [] });
    }
  }
  return sections;
}
