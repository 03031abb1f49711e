/** Sorts the manual's pages into its folders, in the order in which the contents list them. Pure. */
import {
  CONTENTS_PAGE,
  fileOfPage,
  folderOf,
  pageOfFile,
  parsePage,
  plainText,
} from './parse-page.ts';
import { sectionsOf } from './sections.ts';

export interface ListedPage {
  readonly page: string;
  readonly title: string;
}

export interface Folder {
  /** As in an address, such as `guides`. */
  readonly name: string;
  readonly title: string;
  /** The words that say whom the folder is for. */
  readonly reader: string;
  readonly pages: readonly ListedPage[];
}

/** The beginning of a folder's line. The links to its pages follow. */
const FOLDER_LINE = /^(?<title>\w+)\. (?<reader>[^:]+):/u;

/** The pages whose names match, by their first headings. */
const pagesMatching = (texts: ReadonlyMap<string, string>, pattern: RegExp): ListedPage[] =>
  [...texts]
    .filter(([file]) => pattern.test(pageOfFile(file)))
    .map(([file, text]) => ({
      page: pageOfFile(file),
      title: plainText(parsePage(/^# .*/mu.exec(text)?.[0] ?? file)[1]),
    }));

/** Reads the last section of the contents. A page that it does not name yet is the last of its folder. */
export function foldersOf(texts: ReadonlyMap<string, string>): Folder[] {
  const file = fileOfPage(CONTENTS_PAGE);
  const last = sectionsOf(file, texts.get(file) ?? '').at(-1);
  return (last?.passages ?? []).flatMap(({ text, links }) => {
    const { title, reader } = FOLDER_LINE.exec(text)?.groups ?? {};
    if (title === undefined || reader === undefined) return [];
    const name = folderOf(links[0]?.address ?? '');
    const listed = links.map((link) => ({ page: link.address, title: link.text }));
    const others = pagesMatching(texts, new RegExp(`^${name}/[^/]+$`, 'u')).filter(
      (other) => !listed.some(({ page }) => page === other.page),
    );
    return { name, title, reader, pages: [...listed, ...others] };
  });
}
