/**
 * `cloud.list`, `cloud.query` and `cloud.count`. The host answers with one page. A call that states no limit and
 * does not page gets all pages or throws, because its caller would take the first page for everything.
 * `cloud.py` follows the same rule.
 */
import { encode } from './encode.ts';
import { readAll, readOne, sendRequest } from './host.ts';
import { isCount, isOptions, type Options, optionsOf } from './options.ts';
import {
  ErrorConstructor,
  isWellFormed,
  keys as keysOf,
  toText,
  TypeErrorConstructor,
} from './primordials.ts';
import { asThrown } from './refusal.ts';

/** Must equal `KEY_LENGTH_MAX` and `KEY_PAGE_SIZE_MAX` of core, which the bridge cannot import. */
export const KEY_LENGTH_MAX = 1024;
const KEY_PAGE_SIZE_MAX = 1_000;

const WHOLE_KEYS_MAX = 10_000;
/** In characters of JSON text. */
const WHOLE_LENGTH_MAX = 8 * 1024 * 1024;

interface Page {
  readonly rows: unknown[];
  readonly cursor?: string;
}

function append(all: unknown[], more: readonly unknown[]): void {
  for (let index = 0; index < more.length; index += 1) all[all.length] = more[index];
}

function checkBound(subject: string, text: unknown): asserts text is string {
  if (typeof text === 'string' && text.length <= KEY_LENGTH_MAX && isWellFormed(text)) return;
  throw new TypeErrorConstructor(
    `cloud.list: ${subject} must be a well-formed string of at most ` +
      `${toText(KEY_LENGTH_MAX)} characters.`,
  );
}

async function listWhole(slot: number, line: number, prefix: string): Promise<unknown[]> {
  const callSite = new ErrorConstructor();
  const pageAfter = (after: string) =>
    sendRequest(slot, 'list', [prefix, after, KEY_PAGE_SIZE_MAX], readAll, line);
  const keys = await pageAfter('');
  for (let { length } = keys; length === KEY_PAGE_SIZE_MAX;) {
    const page = await pageAfter(toText(keys[keys.length - 1]));
    append(keys, page);
    ({ length } = page);
    if (keys.length > WHOLE_KEYS_MAX)
      throw asThrown(
        callSite,
        'RangeError',
        'cloud.list found more than 10,000 keys. State a limit, and pass the last key as after ' +
          'for the next page.',
      );
  }
  return keys;
}

export function listKeys(
  slot: number,
  line: number,
  prefix: unknown,
  given: unknown,
): Promise<unknown[]> {
  checkBound('the prefix', prefix);
  const options = optionsOf('cloud.list', given, 'after', 'limit');
  const { after, limit } = options;
  if (limit === undefined && !('after' in options)) return listWhole(slot, line, prefix);
  const start = after ?? '';
  checkBound('after', start);
  if (limit !== undefined && !isCount(limit, KEY_PAGE_SIZE_MAX)) {
    throw new TypeErrorConstructor(
      `cloud.list: limit must be a whole number from 1 to ${toText(KEY_PAGE_SIZE_MAX)}.`,
    );
  }
  return sendRequest(slot, 'list', [prefix, start, limit], readAll, line);
}

/** JSON would drop an `undefined`, and the query would then find more than was meant. */
function checkDefined(place: string, value: unknown, depth: number): void {
  if (value === undefined)
    throw new TypeErrorConstructor(`${place} is undefined; leave it out, or use null.`);
  if (depth <= 0 || !isOptions(value)) return;
  const names = keysOf(value);
  for (let index = 0; index < names.length; index += 1) {
    const name = names[index] ?? '';
    checkDefined(`${place}.${name}`, value[name], depth - 1);
  }
}

/**
 * The executor checks the rest, since only storage knows the index.
 * @param onLength is told the length of the answer's JSON text
 */
export function ask(
  slot: number,
  line: number,
  method: 'query' | 'count',
  options: unknown,
  onLength?: (length: number) => void,
): Promise<unknown> {
  const where = isOptions(options) ? options['where'] : undefined;
  checkDefined(`cloud.${method}: where`, where ?? null, 2);
  const text = encode(`cloud.${method}: the ${method}`, options) ?? 'null';
  const callSite = new TypeErrorConstructor();
  return sendRequest(
    slot,
    method,
    [text],
    (tag, reply) => {
      if (tag === 'misused') throw asThrown(callSite, 'TypeError', reply[0] ?? '');
      onLength?.(reply[0]?.length ?? 0);
      return readOne(tag, reply);
    },
    line,
  );
}

/** Not `async` itself, so that invalid options throw synchronously. */
function queryWhole(slot: number, line: number, options: Options): Promise<Page> {
  const callSite = new ErrorConstructor();
  const paged = { ...options, limit: KEY_PAGE_SIZE_MAX };
  let length = 0;
  const pageAt = (cursor?: string) =>
    ask(slot, line, 'query', { ...paged, cursor }, (more) => (length += more)) as Promise<Page>;
  const follow = async (first: Promise<Page>): Promise<Page> => {
    let page = await first;
    const { rows } = page;
    while (page.cursor !== undefined) {
      if (rows.length >= WHOLE_KEYS_MAX || length >= WHOLE_LENGTH_MAX)
        throw asThrown(
          callSite,
          'RangeError',
          'cloud.query found more than 10,000 rows or 8 MB. State a limit, and pass the cursor ' +
            'for the next page.',
        );
      page = await pageAt(page.cursor);
      append(rows, page.rows);
    }
    return { rows };
  };
  return follow(pageAt());
}

export const query = (slot: number, line: number, options: unknown): Promise<unknown> =>
  isOptions(options) && (options['limit'] ?? undefined) === undefined && !('cursor' in options)
    ? queryWhole(slot, line, options)
    : ask(slot, line, 'query', options);
