// The setting *Read all pages*, against imitated services. Each list is read whole, or the block fails.
import { expect, test } from 'vitest';
import { proposePages, UNKNOWN_PAGES } from './propose-pages.ts';
import { playRequest } from './run.ts';
import { itemsUpTo, PAGED_SERVICES, type PagedService } from './testkit/paged-services.ts';

const cloud = { invocation: { id: 'run', key: 'key' } };

const requestTo = ({ query = '', body }: PagedService) => ({
  block: 'request',
  method: body === undefined ? 'GET' : 'POST',
  url: `https://api.example/list${query}`,
  body,
});

function responseOf(service: PagedService, total: number, address: string, sent?: string | null) {
  const url = new URL(address);
  const given = { ...Object.fromEntries(url.searchParams), ...JSON.parse(sent ?? '{}') };
  const { body, ...rest } = service.serve({ url, given }, total);
  return Response.json(body, rest);
}

async function proposalFor(service: PagedService, total: number) {
  const request = requestTo(service);
  const response = responseOf(service, total, request.url);
  return proposePages(request, { body: await response.json(), headers: response.headers });
}

/** Resolves to the items, or to the message of the error. */
function read(service: PagedService, total: number, pages: object) {
  const sender = async (url: string, { body }) => responseOf(service, total, url, body);
  const form = { ...requestTo(service), pages: { ...UNKNOWN_PAGES, ...pages } };
  return playRequest(form, { cloud, sender, results: new Map() }).then(
    ({ items }) => items,
    (error: Error) => error.message,
  );
}

const named = (name: string) => PAGED_SERVICES.find((service) => service.name === name);

test.each(PAGED_SERVICES)('all pages of $name are read', async (service) => {
  const proposed = await proposalFor(service, 25);
  const isProposalEnough = service.corrected === undefined;
  expect(await read(service, 25, proposed)).toEqual(
    isProposalEnough ? itemsUpTo(25) : expect.any(String),
  );
  const pages = { ...proposed, ...service.corrected, isTested: true };
  for (const total of [1, 3, 10, 11, 20, 21, 25])
    expect(await read(service, total, pages), `${total} items`).toEqual(itemsUpTo(total));
});

test.each(PAGED_SERVICES)(
  'a list of $name that grows after it was drawn is read whole, or fails',
  async (service) => {
    const proposed = await proposalFor(service, 3);
    expect([itemsUpTo(3), expect.stringContaining('Choose the way')]).toContainEqual(
      await read(service, 3, proposed),
    );
    expect([itemsUpTo(25), expect.any(String)]).toContainEqual(await read(service, 25, proposed));
  },
);

test.each(PAGED_SERVICES)('no wrong way reads a part of $name', async (service) => {
  const { items } = await proposalFor(service, 25);
  for (const way of [
    {},
    { by: 'number', parameter: 'offset' },
    { by: 'number', parameter: 'page' },
    { by: 'offset', parameter: 'offset' },
    { by: 'last-item', next: ['id'], parameter: 'since' },
  ])
    expect([itemsUpTo(25), expect.any(String)], JSON.stringify(way)).toContainEqual(
      await read(service, 25, { items, ...way }),
    );
});

test.each([
  ['Stripe’s lists', { items: ['data'] }, 'has_more is true'],
  [
    'Stripe’s lists',
    { items: ['data'], by: 'cursor', next: ['data', '-1', 'id'], parameter: 'starting_after' },
    'has_more is true',
  ],
  ['Airtable', { items: ['records'] }, 'offset is "c10"'],
  ['Google', { items: ['items'] }, 'nextPageToken is "c10"'],
  ['Jira', { items: ['issues'] }, 'total is 25, after 10 items'],
  ['GitHub', { by: 'cursor', next: ['next'], parameter: 'cursor' }, 'the header link is'],
  ['Discord', {}, 'Page 1 has 10 items, and does not say whether there are more'],
  [
    'Mailchimp',
    { items: ['members'], by: 'number', parameter: 'offset' },
    'Page 2 repeats the items',
  ],
  [
    'Notion',
    { items: ['results'], by: 'cursor', next: ['next_cursor'], parameter: 'cursor' },
    '“Send it as”',
  ],
])('%s with %j fails with “%s”', async (name, pages, reason) => {
  expect(await read(named(name), 25, pages)).toContain(reason);
});

test('page numbers end at the last page of a service that refuses the one after it', async () => {
  expect(await read(named('WordPress'), 25, { by: 'number', parameter: 'page' })).toEqual(
    itemsUpTo(25),
  );
});

test.each(['', '?startIndex=1'])(
  'an offset that counts from 1 reads each item once, from “%s”',
  async (query) => {
    const service = named('SCIM, which counts items from 1');
    const asked: unknown[] = [];
    const serve = (one, total: number) => (
      asked.push(one.given.startIndex),
      service.serve(one, total)
    );
    const pages = { items: ['Resources'], by: 'offset', parameter: 'startIndex' };
    expect(await read({ name: '', query, serve }, 21, pages)).toEqual(itemsUpTo(21));
    expect(asked.slice(1)).toEqual(['11', '21', '22']);
  },
);

test('a missing list fails, unless it is said to be empty', async () => {
  const quiet = { name: '', serve: () => ({ body: { resultSizeEstimate: 0 } }) };
  expect(await read(quiet, 0, { items: ['messages'] })).toContain('“A missing list is empty”');
  expect(await read(quiet, 0, { items: ['messages'], mayLackList: true })).toEqual([]);
});

test('a member that is not about pages can be ignored', async () => {
  const sums = { name: '', serve: () => ({ body: { orders: [1], total: 345, next: null } }) };
  expect(await read(sums, 0, { items: ['orders'] })).toContain('add total to “Not about pages”');
  expect(await read(sums, 0, { items: ['orders'], ignored: ['total'] })).toEqual([1]);
});

test('an item that a growing list pushes onto the next page counts once', async () => {
  const serve = ({ given }) => {
    const start = Number(given.offset ?? 0);
    const list = [...(start > 0 ? [{ id: 'new' }] : []), ...itemsUpTo(25)];
    return { body: { data: list.slice(start, start + 10), total: list.length } };
  };
  expect(
    await read({ name: '', serve }, 0, { items: ['data'], by: 'offset', parameter: 'offset' }),
  ).toEqual(itemsUpTo(25));
});

/** A service whose pages have five items, from the offset in the parameter `from`. */
const inFives = (bodyOf: (list: object[], from: number) => unknown, headers = {}) => ({
  name: '',
  serve: ({ given }, total: number) => {
    const from = Number(given.from ?? 0);
    return { body: bodyOf(itemsUpTo(total).slice(from, from + 5), from), headers };
  },
});
const OFFSET = { items: ['data'], by: 'offset', parameter: 'from' };
const CURSOR = { items: ['data'], by: 'cursor', next: ['cursor'], parameter: 'from' };

test.each([
  ['a bare list', (list) => list],
  ['an unknown token', (data) => ({ data, resume: 'abc' })],
  ['an unknown total', (data) => ({ data, matches: 25 })],
])('without a way, a short page with %s fails', async (_, bodyOf) => {
  const service = inFives(bodyOf);
  expect(await read(service, 25, await proposalFor(service, 25))).toContain('Choose the way');
});

test.each([
  [{ numFound: 25 }, 'numFound is 25'],
  [{ total_rows: 25 }, 'total_rows is 25'],
  [{ remaining: 20 }, 'remaining is 20'],
  [{ next_start_time: 17 }, 'next_start_time is 17'],
  [{ meta: { cursor: '5' } }, 'meta.cursor is "5"'],
])('a tested cursor that is absent beside %j fails', async (members, reason) => {
  const service = inFives((data) => ({ data, ...members }));
  expect(await read(service, 25, { ...CURSOR, isTested: true })).toContain(reason);
});

test('a chosen way that a full page lacks fails until it is tested', async () => {
  const way = { by: 'link', next: ['header:link'] };
  expect(await read(named('Discord'), 25, way)).toContain('has never led to a second page');
  expect(await read(named('GitHub'), 3, way)).toEqual(itemsUpTo(3));
  expect(await read(named('GitHub'), 10, { ...way, isTested: true })).toEqual(itemsUpTo(10));
});

test.each([
  ['a capped total', inFives((data) => ({ data, total: { value: 20, relation: 'gte' } })), OFFSET],
  [
    'a header Link that has no next',
    inFives((data) => ({ data }), { link: '</a>; rel="first", </z>; rel="last"' }),
    OFFSET,
  ],
  [
    'a flag about something else',
    inFives((data, from) => ({
      data,
      cursor: from < 20 ? `${from + 5}` : null,
      facets: { has_more: false },
    })),
    CURSOR,
  ],
  [
    'a last page that comes again',
    inFives((data) => ({ data: data.length > 0 ? data : itemsUpTo(25).slice(20), total: 25 })),
    OFFSET,
  ],
])('%s does not cut a list short', async (_, service, pages) => {
  expect(await read(service, 25, pages)).toEqual(itemsUpTo(25));
});

test('a 404 ends a list only behind a short page', async () => {
  const { serve } = inFives((data) => ({ data }));
  const refusing = (asked, total: number) =>
    Number(asked.given.from) >= total ? { body: {}, status: 404 } : serve(asked, total);
  expect(await read({ name: '', serve: refusing }, 12, OFFSET)).toEqual(itemsUpTo(12));
  expect(await read({ name: '', serve: refusing }, 10, OFFSET)).toContain('answered 404');
});

test('a list that changes under an offset gives no item twice, and skips none', async () => {
  const shrinking = inFives((data, from) => ({ data, total: from === 0 ? 25 : 22 }));
  expect(await read(shrinking, 25, OFFSET)).toContain('total fell from 25 to 22');
  const listOf = (name: string) => itemsUpTo(8).map(({ id }) => ({ [name]: id }));
  const growing = (name: string) =>
    inFives((_, from) => ({
      data: listOf(name)
        .slice(Math.max(0, from - 1))
        .slice(0, 5),
    }));
  expect(await read(growing('_id'), 0, OFFSET)).toEqual(listOf('_id'));
  expect(await read(growing('title'), 0, OFFSET)).toContain('its items have no id');
});

test.each([
  [{ data: [{}], included: [{}, {}] }, ['data']],
  [{ warnings: [], orders: [] }, ['orders']],
  [{ errors: [], messages: [], result: [] }, ['result']],
  [{ names: ['id', 'total'], orders: [{}] }, ['orders']],
  [{ tickets: [{}], users: [{}, {}] }, []],
])('in %j, the proposed list is %j', (body, items) => {
  const request = { method: 'GET', url: 'https://api.example/' };
  expect(proposePages(request, { body, headers: new Headers() }).items).toEqual(items);
});
