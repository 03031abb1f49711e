/** The first page of a request that reads all pages, as far as this tab knows it. */
import { documentStore } from '../../base/document/document-store.ts';
import type { FirstPage } from '../../base/blocks/kinds/request/propose-pages.ts';

/** The example keeps only the body of an answer. These are the headers of the last one that *Send it* got. */
let lastSent:
  | { readonly dag: string; readonly text: string; readonly headers: Headers }
  | undefined;

export function noteSentPage(dag: string, { body, headers }: FirstPage): void {
  lastSent = { dag, text: JSON.stringify(body), headers };
}

export function firstPageOf(body: unknown): FirstPage | undefined {
  if (body === undefined) return undefined;
  const isSent =
    lastSent?.dag === documentStore.getState().name && lastSent.text === JSON.stringify(body);
  return { body, headers: (isSent && lastSent?.headers) || new Headers() };
}
