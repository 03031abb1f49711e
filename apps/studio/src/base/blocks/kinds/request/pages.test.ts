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
  for (const total of [1, 3, 10, 11, 20, 25])
    expect(await read(service, total, pages), `${total} items`).toEqual(itemsUpTo(total));
});

test.each(PAGED_SERVICES)(
  'a list of $name that grows after it was drawn is read whole, or fails',
  async (service) => {
    const proposed = await proposalFor(service, 3);
    expect(await read(service, 3, proposed)).toEqual(itemsUpTo(3));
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

test('a missing list fails, unless it is said to be empty', async () => {
  const quiet = { name: '', serve: () => ({ body: { resultSizeEstimate: 0 } }) };
  expect(await read(quiet, 0, { items: ['messages'] })).toContain('“A missing list is empty”');
  expect(await read(quiet, 0, { items: ['messages'], mayLackList: true })).toEqual([]);
});

test('a member that is not about pages can be ignored', async () => {
  const sums = { name: '', serve: () => ({ body: { orders: [1], total: 345 } }) };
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
