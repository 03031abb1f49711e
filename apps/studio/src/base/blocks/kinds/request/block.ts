/** The block *HTTP request*. */
import { Globe } from 'lucide-react';
import { EMPTY } from '../../../document/form-values.ts';
import type { AnswerRules, Pages } from '../../../document/forms.ts';
import { countText } from '../../../text/format-amount.ts';
import { looksRandom } from '../../../text/looks-random.ts';
import { lastWordsOf, typedText, wordsIn } from '../../node-names.ts';
import { code, words } from '../../parts.ts';
import { parsed, strong, valuePieces } from '../../preview-pieces.ts';
import { memberAt, readable, UNKNOWN } from '../../preview.ts';
import { sayRequest } from '../../wording.ts';
import { type Block, limitText } from '../block.ts';
import { isWayUnknown, nameOfPath } from './page-ends.ts';
import { UNKNOWN_PAGES } from './propose-pages.ts';
import { playRequest } from './run.ts';
import { checkRequest } from './check.ts';

/** A node's name is shown everywhere, so it must not begin a token. */
const isIdOrToken = (segment: string): boolean =>
  looksRandom(segment) || /^(?=.*\d)[A-Z\d]{5,}$/u.test(segment);

/** The last telling part of the path, or else of the host. */
function addressWordsOf(url: string): string[] {
  const [host = '', ...path] = url.replaceAll(/^\w+:\/\/|[?#].*$/gu, '').split('/');
  const last = path.findLast((segment) => /[A-Za-z]/u.test(segment) && !isIdOrToken(segment));
  return wordsIn(last ?? host.split('.').at(-2)?.replace(/^\d+$/u, '') ?? '');
}

export const PAGE_WAYS = {
  link: 'A link',
  cursor: 'A cursor',
  'last-item': 'A field of the last item',
  offset: 'An offset',
  number: 'A page number',
} as const;

function settingsOfPages(pages: Pages): Record<string, string> {
  const { by, items, next = [], parameter, isInBody, mayLackList, ignored = [] } = pages;
  return {
    'Pages by': isWayUnknown(pages) ? 'Not known yet' : PAGE_WAYS[by],
    'Items in': `${items.join('.') || 'the body'}${mayLackList ? ', which may be missing' : ''}`,
    ...(next.length > 0 && { 'Next from': nameOfPath(next) }),
    ...(parameter !== undefined && {
      'Send it as': `${parameter}${isInBody ? ', in the body' : ''}`,
    }),
    ...(ignored.length > 0 && { 'Not about pages': ignored.join(', ') }),
    'At most': limitText(pages, 'page'),
  };
}

const settingsOfAnswers = ({ acceptsRefusals, failsIf, follows302 }: AnswerRules) => ({
  ...(acceptsRefusals && { 'A refusal in the body': 'is no failure' }),
  ...(failsIf && { 'Fails if': `${failsIf.field.join('.')} is ${failsIf.is || 'set'}` }),
  ...(follows302 && { 'A 302': 'is followed' }),
});

const LOOK = { icon: Globe, tone: 'web', group: 'Keys and services', firstName: 'send' } as const;

export const requestBlock: Block<'request'> = {
  entries: [
    {
      title: 'HTTP request',
      ...LOOK,
      hint: 'Call another service',
      searchWords: 'fetch api url post curl send slack discord teams email notify message',
      blank: { block: 'request', method: 'POST', url: EMPTY },
    },
    {
      ...LOOK,
      id: 'read-all-pages',
      isSetting: true,
      title: 'Read all pages',
      hint: 'Follow a link, a cursor, an offset or a page number',
      searchWords: 'page paging pagination paginate cursor offset next',
      blank: { block: 'request', method: 'GET', url: EMPTY, pages: UNKNOWN_PAGES },
    },
  ],
  run: playRequest,
  prompts: { url: 'Say where to send the request.' },
  nodeName(form) {
    const url = typedText(form.url);
    const verb = wordsIn(form.method).join('').toLowerCase().slice(0, 7);
    return url === ''
      ? undefined
      : `${verb || 'send'}-${lastWordsOf(addressWordsOf(url)) || 'url'}`;
  },
  sentence({ method, url, body, pages }, { partsOf, chipsIn }) {
    const said = sayRequest([code(method)], partsOf(url, 'URL', true), chipsIn(url), chipsIn(body));
    return pages === undefined ? said : { ...said, parts: [...said.parts, words(' all pages')] };
  },
  previewLine({ body, pages }, { operation, result, room, firstPage }) {
    if (operation?.kind !== 'request') return undefined;
    const items = pages && memberAt(result, ['items']);
    if (Array.isArray(items))
      return [
        strong(countText(items.length, 'item')),
        words(firstPage === undefined ? ' on all pages' : ' on the first page'),
      ];
    if (operation.body !== undefined) return valuePieces(parsed(operation.body), room, body);
    if (operation.method === 'GET' && result !== UNKNOWN) return valuePieces(result, room);
    const address = code(readable(operation.url).replace(/^\w+:\/\//u, ''));
    return operation.method === 'GET' ? [address, words(' answers '), code('?')] : [address];
  },
  resultText(form, result) {
    if (form.pages === undefined) return undefined;
    const [items, pages, hasMore] = ['items', 'pages', 'hasMore'].map((name) =>
      memberAt(result, [name]),
    );
    if (!Array.isArray(items) || typeof pages !== 'number') return 'read its pages';
    return `${countText(items.length, 'item')}${hasMore === true ? ', stopped at' : ' on'} ${countText(pages, 'page')}`;
  },
  settings: (form) => ({
    ...(form.pages && settingsOfPages(form.pages)),
    ...settingsOfAnswers(form),
  }),
  effects: ({ pages }) => ({
    hasFields: true,
    ...(pages && { fields: ['items', 'pages', ...(pages.thenStop ? ['hasMore'] : [])] }),
  }),
  check: checkRequest,
};
