/**
 * Finds the present place of an earlier address of the manual. The browser does this, because the heading
 * in an address never reaches the server. Pure.
 */
import { pageOfFile } from './parse-page.ts';

export interface Place {
  readonly page: string;
  /** The heading's anchor behind a `#`, or empty. */
  readonly hash: string;
}

function placeOf(target: string): Place {
  const [file = '', anchor] = target.split('#');
  return { page: pageOfFile(`docs/${file}`), hash: anchor === undefined ? '' : `#${anchor}` };
}

export class MovedAddresses {
  /** By earlier address, the file below `docs` with its heading, or the folder. */
  readonly #targets = new Map<string, string>();

  /** @param table the text of docs/moved.txt */
  constructor(table: string) {
    for (const [, from = '', to = ''] of table.matchAll(/^([^#\s]\S*) +(\S+)/gmu))
      this.#targets.set(from, to);
  }

  /** The place that an address leads to; `undefined` if it has not moved. */
  find({ page, hash }: Place): Place | undefined {
    const ofHeading = this.#targets.get(page + hash);
    if (ofHeading !== undefined) return placeOf(ofHeading);
    const ofPage = this.#targets.get(page);
    if (ofPage !== undefined) return { page: placeOf(ofPage).page, hash };
    const nameAt = page.lastIndexOf('/') + 1;
    const ofFolder = this.#targets.get(page.slice(0, nameAt));
    return ofFolder === undefined ? undefined : { page: ofFolder + page.slice(nameAt), hash };
  }
}
