// Shows the request at which a run has stopped beside the earlier one that it does not fit.
import { pathOfRun } from './run-list.mjs';

/**
 * @typedef {object} KeyedRequest
 * @property {string} node
 * @property {string} method
 * @property {string} url
 * @property {string} idempotencyKey
 * @property {string} [body]
 * @property {number} [status]
 * @typedef {{ kind: string, earlier?: KeyedRequest, stopped: KeyedRequest, remedy: string }} Mismatch
 */

const CELL_LENGTH_MAX = 72;
/** So much of what two texts share stays before the place at which they differ. */
const CONTEXT_LENGTH = 24;

/**
 * `undefined` unless the run has stopped at a request.
 *
 * @param {import('./command-call.mjs').CommandCall['server']} server
 * @param {import('./run-list.mjs').Run} run
 * @returns {Promise<Mismatch | undefined>}
 */
export async function fetchMismatch(server, { invocation, error }) {
  if (error?.type !== 'retry-does-not-fit') return undefined;
  return (await server.get(`${pathOfRun(invocation)}/effects`)).mismatch;
}

/**
 * Two texts, each cut to one line that shows where they first differ.
 *
 * @param {readonly string[]} texts
 */
function cellsOf(texts) {
  const [left = '', right = ''] = texts.map((text) => text.replaceAll(/[\s\p{Cc}]+/gu, ' '));
  const differs = Array.from({ length: left.length + 1 }).findIndex(
    (_, at) => left[at] !== right[at],
  );
  const from = differs < CELL_LENGTH_MAX - CONTEXT_LENGTH ? 0 : differs - CONTEXT_LENGTH;
  return [left, right].map((text) => {
    const rest = from === 0 ? text : `…${text.slice(from)}`;
    return rest.length > CELL_LENGTH_MAX ? `${rest.slice(0, CELL_LENGTH_MAX - 1)}…` : rest;
  });
}

/** @param {KeyedRequest} request */
const partsOf = ({ node, method, url, idempotencyKey, body = '' }) => [
  node,
  `${method} ${url}`,
  idempotencyKey,
  body,
];

/**
 * A table of the two requests; empty if the earlier one is not known.
 *
 * @param {Mismatch} mismatch
 */
export function tableOf({ earlier, stopped }) {
  if (earlier === undefined) return '';
  const [before, now] = [partsOf(earlier), partsOf(stopped)];
  const rows = [
    ['', `Sent before (${earlier.status ?? 'no answer'})`, 'Not sent this time'],
    ...['Call', 'Request', 'Key', 'Body']
      .map((name, at) => [name, ...cellsOf([before[at] ?? '', now[at] ?? ''])])
      .filter(([, one, other]) => one !== '' || other !== ''),
  ];
  const width = Math.max(...rows.map(([, one = '']) => one.length));
  return rows
    .map(
      ([name = '', one = '', other = '']) => `  ${name.padEnd(7)}  ${one.padEnd(width)}  ${other}`,
    )
    .join('\n');
}
