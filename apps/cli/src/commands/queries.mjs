// `stormglass query` and `stormglass index`.
import { wrongUsage } from '../base/command-failure.mjs';
import { print, printRows, remark } from '../base/output.mjs';
import { parseJsonObject, readJsonArgument, withFields } from '../base/user-text.mjs';
import { limitOf } from './runs.mjs';

/** @typedef {import('./command-call.mjs').CommandCall} CommandCall */

const PAGE_SIZE = 1_000;

/**
 * The start of a query's body, as JSON text.
 *
 * @param {CommandCall} call
 */
async function subjectOf({ operands, options }) {
  const prefix = options.prefix?.at(-1);
  const [index, where, extra] = prefix === undefined ? operands : [undefined, ...operands];
  if (extra !== undefined || (prefix !== undefined && /^[^{-]/u.test(where?.trim() ?? '')))
    throw wrongUsage("INDEX and '--prefix' cannot be used together.");
  if (index === undefined && prefix === undefined)
    throw wrongUsage(
      "INDEX is missing. `stormglass index list` shows them, and '--prefix' needs none.",
    );
  const text = where === undefined ? 'null' : await readJsonArgument(where, parseJsonObject);
  return withFields(`{"where":${text}}`, { index, prefix });
}

/** @param {CommandCall} call */
export async function query(call) {
  const { server, options } = call;
  const subject = await subjectOf(call);
  const limit = limitOf(call);
  if (options.count) {
    const body = withFields(subject, { limit: options.limit && limit });
    const text = await server.send('POST', '/count', body);
    return print(options.json ? text : String(JSON.parse(text).count));
  }
  const order = options.desc ? 'desc' : 'asc';
  let printed = 0;
  /** @type {string | undefined} */
  let cursor;
  do {
    const body = withFields(subject, {
      order,
      cursor,
      limit: Math.min(limit - printed, PAGE_SIZE),
    });
    /** @type {{ rows: { key: string, value: unknown }[], cursor?: string }} */
    const page = JSON.parse(await server.send('POST', '/query', body));
    for (const row of page.rows)
      await print(options.json ? JSON.stringify(row) : `${row.key}\t${JSON.stringify(row.value)}`);
    printed += page.rows.length;
    ({ cursor } = page);
  } while (cursor !== undefined && printed < limit);
  if (cursor !== undefined)
    return remark(`These are the first ${limit}. --all prints the others too.`);
  return printed === 0 ? remark('No key matches.') : undefined;
}

/** @param {CommandCall} call */
export async function listIndexes({ server, options }) {
  const text = await server.send('GET', '/indexes');
  if (options.json) return print(text);
  /** @type {{ name: string, prefix: string, fields: string[], status: string }[]} */
  const indexes = JSON.parse(text).indexes;
  return printRows(
    indexes.map((index) => [
      index.name,
      JSON.stringify(index.prefix),
      index.fields.join(', '),
      index.status,
    ]),
    'There are no indexes. `stormglass deploy` creates one for each file indexes/NAME.json.',
  );
}

/** @param {CommandCall} call */
export async function deleteIndex({ server, operands: [name = ''], options }) {
  await server.send('DELETE', `/indexes/${encodeURIComponent(name)}`);
  return options.json
    ? print(JSON.stringify({ deleted: name }))
    : remark(
        `Deleted ${name}. Each query of it fails, until a deploy or a rollback declares it again.`,
      );
}
