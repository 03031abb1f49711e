// `stormglass hold`, `unhold` and `holds`: keeping runs from beginning.
import { wrongUsage } from '../base/command-failure.mjs';
import { print, printRows, remark } from '../base/output.mjs';
import { counted } from './send-bundle.mjs';
import { withTargets } from './target.mjs';

/**
 * @typedef {import('./command-call.mjs').CommandCall} CommandCall
 * @typedef {object} Hold
 * @property {string} [dag]
 * @property {string} [function]
 * @property {string} since
 * @property {{ runs: number, waits: number, schedules: number }} due
 * @property {string} [warning]
 */

/** @param {Hold} target */
function nameOf(target) {
  if (target.dag !== undefined) return `dags/${target.dag}`;
  return target.function === undefined ? 'everything' : `functions/${target.function}`;
}

/** @param {Hold} one */
const dueOf = ({ due }) =>
  `due: ${counted(due.runs, 'run')}, ${counted(due.waits, 'wait')}, ${counted(due.schedules, 'schedule')}`;

/**
 * @param {CommandCall} call
 * @param {'PUT' | 'DELETE'} method
 */
async function send({ server, operands: [name], options }, method) {
  if (name === undefined && !options.all)
    throw wrongUsage('NAME is missing. --all selects everything.');
  if (name !== undefined && options.all) throw wrongUsage("'--all' takes no NAME.");
  if (name === undefined) return [await server.send(method, '/holds/all')];
  let hasFunction = false;
  return withTargets(name, async ({ path }) => {
    // Somebody else may have put the DAG on hold, and a script that names the function must not end that.
    const text = await server.send(
      method,
      `/holds${path}${hasFunction ? '?withFunction=true' : ''}`,
    );
    hasFunction = true;
    return text;
  });
}

/** @param {CommandCall} call */
export async function hold(call) {
  /** @type {Hold[]} */
  const made = (await send(call, 'PUT')).map((text) => JSON.parse(text));
  // Scripts read one document.
  if (call.options.json) return print(JSON.stringify({ ...made[0], also: made[1] }));
  await remark(`On hold: ${made.map(nameOf).join(' and ')}. Segments that are in progress finish.`);
  for (const { warning } of made) if (warning !== undefined) await remark(warning);
  return undefined;
}

/** @param {CommandCall} call */
export async function unhold(call) {
  await send(call, 'DELETE');
  const text = await call.server.send('GET', '/holds');
  if (call.options.json) return print(text);
  const left = JSON.parse(text).holds.map(nameOf).join(', ');
  return remark(left === '' ? 'Nothing is on hold.' : `Still on hold: ${left}.`);
}

/** @param {CommandCall} call */
export async function holds({ server, options }) {
  const text = await server.send('GET', '/holds');
  if (options.json) return print(text);
  /** @type {Hold[]} */
  const all = JSON.parse(text).holds;
  return printRows(
    all.map((one) => [nameOf(one), `since ${one.since}`, dueOf(one)]),
    'Nothing is on hold.',
  );
}
