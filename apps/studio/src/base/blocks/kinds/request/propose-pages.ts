/** Proposes how to read all pages, from the first page of a response. Pure. */
import { type FormValue, textPartsOf, textValue } from '../../../document/form-values.ts';
import type { Pages } from '../../../document/forms.ts';
import { isRecord } from '../../../document/stored-document.ts';
import { typedText } from '../../node-names.ts';

export const PAGES_DEFAULT = 20;
export const PAGES_MAX = 1_000;
const DEPTH_MAX = 3;

/** The members of a page outside its lists, the outer ones first. */
export function membersOf(page: unknown) {
  const members = [{ path: [] as readonly string[], value: page }];
  for (const { path, value } of members)
    if (isRecord(value) && path.length < DEPTH_MAX)
      members.push(
        ...Object.entries(value).map(([name, inner]) => ({ path: [...path, name], value: inner })),
      );
  return members;
}

const queryOf = (url: FormValue) => new URLSearchParams(/\?([^#]*)/u.exec(typedText(url))?.[1]);

export const hasParameter = (url: FormValue, name: string): boolean => queryOf(url).has(name);

/**
 * Services count from 0 or from 1, so the first number appears in the URL, where its author can change it.
 */
export function withFirstPage(url: FormValue, { by, parameter = '' }: Pages): FormValue {
  const parts = textPartsOf(url);
  if (by !== 'number' || parameter === '' || !parts || hasParameter(url, parameter)) return url;
  return textValue([...parts, `${typedText(url).includes('?') ? '&' : '?'}${parameter}=1`]);
}

/** `nextPageToken` is sent as `pageToken`, and `next_cursor` as `cursor`. */
function cursorParameterOf(path: readonly string[], url: FormValue): string {
  const name = (path.at(-1) ?? '').replace(/^next[_-]?(.?)/iu, (_, first: string) =>
    first.toLowerCase(),
  );
  const inUrl = [...queryOf(url).keys()].find((key) =>
    /cursor|after|token|offset|^page$/iu.test(key),
  );
  return inUrl ?? (name || 'cursor');
}

/**
 * @param page `undefined` if no response is known
 * @param chosen the way that its author has chosen
 */
export function proposePages(url: FormValue, page: unknown, chosen?: Pages['by']): Pages {
  const members = membersOf(page);
  const lists = members.flatMap(({ path, value }) =>
    Array.isArray(value) ? { path, length: value.length } : [],
  );
  const items = lists.toSorted((a, b) => b.length - a.length)[0]?.path ?? [];
  const candidates = members
    .filter(({ value }) => value === null || typeof value === 'string' || typeof value === 'number')
    .filter(
      ({ path }) =>
        /next|cursor|after|token/iu.test(path.join()) && !/prev|before/iu.test(path.join()),
    )
    .toSorted(
      (a, b) => Number(/next/iu.test(b.path.join())) - Number(/next/iu.test(a.path.join())),
    );
  const link = candidates.find(
    ({ value }) => typeof value === 'string' && /^(?:https?:\/\/|[/?])/u.test(value),
  );
  const cursor = candidates.find((candidate) => candidate !== link);
  const numbered = [...queryOf(url).keys()].find((key) =>
    /^(?:p|page(?:[_-]?(?:no|num|number))?)$/iu.test(key),
  );
  const counts = numbered !== undefined || members.some(({ path }) => path.at(-1) === 'page');
  const by = chosen ?? (link ? 'link' : cursor ? 'cursor' : counts ? 'number' : 'link');
  const common = { by, items, atMost: PAGES_DEFAULT };
  if (by === 'number') return { ...common, parameter: numbered ?? 'page' };
  if (by === 'link') return link === undefined ? common : { ...common, next: link.path };
  const next = cursor?.path ?? [];
  return { ...common, next, parameter: cursorParameterOf(next, url) };
}
