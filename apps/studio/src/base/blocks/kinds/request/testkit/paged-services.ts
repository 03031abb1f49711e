/** Imitations of the ways in which well-known APIs return a list in pages of ten. */
export interface Asked {
  readonly url: URL;
  /** The query, and the members of a JSON body. */
  readonly given: Readonly<Record<string, unknown>>;
}

export interface Served {
  readonly body: unknown;
  readonly headers?: Readonly<Record<string, string>>;
  readonly status?: number;
}

export interface PagedService {
  readonly name: string;
  readonly query?: string;
  /** The request is then a POST. */
  readonly body?: Readonly<Record<string, string>>;
  /** The settings that its author has to correct. With the proposal alone, the block fails. */
  readonly corrected?: object;
  readonly serve: (asked: Asked, total: number) => Served;
}

const SIZE = 10;

export const itemsUpTo = (total: number) =>
  Array.from({ length: total }, (_, at) => ({ id: `item${at + 1}` }));

/** The page that begins at the number in `position`. `next` is `undefined` on the last one. */
function pageAt(position: unknown, total: number) {
  const start = Number(/\d+/u.exec(String(position))?.[0] ?? 0);
  const next = start + SIZE < total ? start + SIZE : undefined;
  return { start, list: itemsUpTo(total).slice(start, start + SIZE), next, total };
}

type Page = ReturnType<typeof pageAt> & {
  readonly token: string | undefined;
  readonly link: string | undefined;
};

/** A service that takes the position of a page in this parameter. */
const by =
  (parameter: string, answer: (page: Page) => Served): PagedService['serve'] =>
  ({ url, given }, total) => {
    const page = pageAt(given[parameter], total);
    const token = page.next === undefined ? undefined : `c${page.next}`;
    return answer({ ...page, token, link: token && `${url.origin}/list?${parameter}=${token}` });
  };

const numbered =
  (
    first: number,
    answer: (page: ReturnType<typeof pageAt> & { number: number; count: number }) => Served,
  ): PagedService['serve'] =>
  ({ given }, total) => {
    const number = Number(given['page'] ?? first);
    return answer({
      ...pageAt((number - first) * SIZE, total),
      number,
      count: Math.ceil(total / SIZE),
    });
  };

const linkHeader = (link: string | undefined, start: number) =>
  link ? { link: `<${link}>; rel="next"` } : start > 0 ? { link: '</list>; rel="prev"' } : {};

export const PAGED_SERVICES: readonly PagedService[] = [
  {
    name: 'GitHub',
    serve: by('after', ({ list, link, start }) => ({
      body: list,
      headers: linkHeader(link, start),
    })),
  },
  {
    name: 'Shopify',
    serve: by('page_info', ({ list, link, start }) => ({
      body: { orders: list },
      headers: linkHeader(link, start),
    })),
  },
  {
    name: 'Slack',
    serve: by('cursor', ({ list, token = '' }) => ({
      body: { ok: true, members: list, response_metadata: { next_cursor: token } },
    })),
  },
  {
    name: 'Microsoft Graph',
    serve: by('skiptoken', ({ list, link }) => ({
      body: { value: list, '@odata.nextLink': link },
    })),
  },
  {
    name: 'Google',
    serve: by('pageToken', ({ list, token }) => ({
      body: { items: list, nextPageToken: token, nextSyncToken: token ? undefined : 's1' },
    })),
  },
  {
    name: 'HubSpot',
    serve: by('after', ({ list, token, link }) => ({
      body: { results: list, paging: token && { next: { after: token, link } } },
    })),
  },
  {
    name: 'Salesforce',
    serve: by('locator', ({ list, token, total }) => ({
      body: {
        totalSize: total,
        done: !token,
        records: list,
        nextRecordsUrl: token && `/list?locator=${token}`,
      },
    })),
  },
  {
    name: 'Twilio',
    serve: by('PageToken', ({ list, token, start }) => ({
      body: {
        messages: list,
        page: start / SIZE,
        page_size: SIZE,
        first_page_uri: '/list',
        next_page_uri: token ? `/list?PageToken=${token}` : null,
      },
    })),
  },
  {
    name: 'Zendesk',
    serve: by('after', ({ list, token, link, total }) => ({
      body: {
        tickets: list,
        meta: { has_more: Boolean(token), after_cursor: token ?? `c${total}` },
        links: { next: link ?? `/list?after=c${total}` },
      },
    })),
  },
  {
    name: 'Square',
    serve: by('cursor', ({ list, token }) => ({ body: { customers: list, cursor: token } })),
  },
  {
    name: 'Stripe’s search',
    serve: by('page', ({ list, token = null }) => ({
      body: { data: list, has_more: token !== null, next_page: token },
    })),
  },
  {
    name: 'Stripe’s lists',
    serve: by('starting_after', ({ list, token }) => ({
      body: { object: 'list', url: '/list', has_more: Boolean(token), data: list },
    })),
  },
  {
    name: 'Airtable',
    serve: by('offset', ({ list, token }) => ({ body: { records: list, offset: token } })),
  },
  {
    name: 'Jira',
    serve: by('startAt', ({ list, start, total }) => ({
      body: { startAt: start, maxResults: SIZE, total, issues: list },
    })),
  },
  {
    name: 'Mailchimp',
    query: '?count=10&offset=0',
    serve: by('offset', ({ list, total }) => ({ body: { members: list, total_items: total } })),
  },
  {
    name: 'SCIM, which counts items from 1',
    serve: ({ given }, total) => {
      const { list, start } = pageAt(Number(given['startIndex'] ?? 1) - 1, total);
      const Resources = list.length > 0 ? list : undefined;
      return { body: { schemas: ['list'], totalResults: total, startIndex: start + 1, Resources } };
    },
  },
  {
    name: 'Sentry',
    serve: by('cursor', ({ list, token, total }) => ({
      body: list,
      headers: {
        link: `</list?cursor=${token ?? total}>; rel="next"; results="${Boolean(token)}"`,
      },
    })),
  },
  {
    name: 'WordPress',
    query: '?page=1',
    serve: numbered(1, ({ list, number, count, next, start }) =>
      number > count
        ? { status: 400, body: { code: 'rest_post_invalid_page_number' } }
        : {
            body: list,
            headers: {
              'x-wp-totalpages': `${count}`,
              ...linkHeader(next ? `/list?page=${number + 1}` : undefined, start),
            },
          },
    ),
  },
  {
    name: 'Notion',
    corrected: { parameter: 'start_cursor' },
    serve: by('start_cursor', ({ list, token = null }) => ({
      body: { results: list, next_cursor: token, has_more: token !== null },
    })),
  },
  {
    name: 'Notion’s queries',
    body: { filter: 'open' },
    corrected: { parameter: 'start_cursor' },
    serve: by('start_cursor', ({ list, token = null }) => ({
      body: { results: list, next_cursor: token, has_more: token !== null },
    })),
  },
  {
    name: 'GraphQL',
    body: { query: 'query ($after: String) { shop { orders(after: $after) { nodes { id } } } }' },
    serve: ({ given }, total) => {
      const { list, start, next } = pageAt(Object(given['variables']).after, total);
      const pageInfo = {
        hasNextPage: next !== undefined,
        startCursor: `c${start}`,
        endCursor: `c${start + list.length}`,
      };
      return { body: { data: { shop: { orders: { nodes: list, pageInfo } } } } };
    },
  },
  {
    name: 'Facebook',
    serve: by('after', ({ list, link, start }) => ({
      body: {
        data: list,
        paging:
          list.length > 0
            ? { cursors: { before: `c${start}`, after: `c${start + SIZE}` }, next: link }
            : {},
      },
    })),
  },
  {
    name: 'PayPal',
    serve: by('token', ({ list, link }) => ({
      body: {
        items: list,
        links: [{ rel: 'self', href: '/list' }, ...(link ? [{ rel: 'next', href: link }] : [])],
      },
    })),
  },
  {
    name: 'GitLab',
    serve: numbered(1, ({ list, number, next, total }) => ({
      body: list,
      headers: { 'x-total': `${total}`, 'x-next-page': next ? `${number + 1}` : '' },
    })),
  },
  {
    name: 'Django',
    serve: by('offset', ({ list, link = null, total }) => ({
      body: { count: total, next: link, previous: null, results: list },
    })),
  },
  {
    name: 'Algolia, which counts from 0',
    serve: numbered(0, ({ list, number, count, total }) => ({
      body: { hits: list, page: number, nbPages: count, nbHits: total },
    })),
  },
  {
    name: 'Spring',
    serve: numbered(0, ({ list, count, next, total }) => ({
      body: { content: list, last: next === undefined, totalPages: count, totalElements: total },
    })),
  },
  {
    name: 'a bare list with page numbers from 1',
    corrected: { by: 'number', parameter: 'page' },
    serve: numbered(1, ({ list }) => ({ body: list })),
  },
  {
    name: 'a bare list with page numbers from 0',
    corrected: { by: 'number', parameter: 'page' },
    serve: numbered(0, ({ list }) => ({ body: list })),
  },
  {
    name: 'Discord',
    corrected: { by: 'last-item', next: ['id'], parameter: 'after' },
    serve: by('after', ({ list }) => ({ body: list })),
  },
  {
    name: 'DynamoDB',
    body: { TableName: 'orders' },
    corrected: {
      by: 'cursor',
      next: ['LastEvaluatedKey'],
      parameter: 'ExclusiveStartKey',
      isInBody: true,
    },
    serve: ({ given }, total) => {
      const { list, next } = pageAt(Object(given['ExclusiveStartKey']).id, total);
      return { body: { Items: list, Count: list.length, LastEvaluatedKey: next && list.at(-1) } };
    },
  },
];
