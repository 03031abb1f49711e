// `stormglass replay` tries the current folder on past runs.
import { CommandFailure, EXIT_CODES, failureOf, wrongUsage } from '../base/command-failure.mjs';
import { print, remark } from '../base/output.mjs';
import { listOf } from './command-call.mjs';
import { draftOfFolder } from './deploy.mjs';

/**
 * @typedef {import('./command-call.mjs').CommandCall} CommandCall
 * @typedef {{ name?: string, preview?: string, operation?: string }} Side
 * @typedef {{ node: string, kind: string, state: string, a?: Side, b?: Side,
 *   fields: { path: string, a?: unknown, b?: unknown }[] }} Row
 * @typedef {{ invocation: string, verdict: string, reason?: string, detail?: string, rows?: Row[] }} Run
 */

const [DIFFERS, NO_VERDICT] = [1, 4];
const RUNS_MAX = 500;
const VALUE_LENGTH_MAX = 60;
const OUTPUTS = ['result', 'write', 'request', 'start'];

/**
 * A long value begins shortly before its first difference from the other.
 *
 * @param {unknown} value
 * @param {unknown} other
 */
function valueText(value, other) {
  const [whole, others] = [JSON.stringify(value) ?? 'nothing', JSON.stringify(other) ?? ''];
  let equal = 0;
  while (equal < whole.length && whole[equal] === others[equal]) equal += 1;
  const text = equal < VALUE_LENGTH_MAX ? whole : `…${whole.slice(equal - VALUE_LENGTH_MAX / 4)}`;
  return text.length > VALUE_LENGTH_MAX ? `${text.slice(0, VALUE_LENGTH_MAX)}…` : text;
}

/** @param {Row} row */
function differenceText({ node, kind, a, b, fields: [field] }) {
  const subject = `${[node, kind, (a ?? b)?.name].filter(Boolean).join(' ')}:`;
  if (field === undefined)
    return `${subject} ${a === undefined ? 'only with the draft' : 'only in the run'}`;
  return [subject, field.path, valueText(field.a, field.b), '→', valueText(field.b, field.a)]
    .filter(Boolean)
    .join(' ');
}

/** @param {Run} run */
function lineOf({ invocation, verdict, reason, detail, rows = [] }) {
  if (verdict === 'cannot') return `${invocation}  cannot   ${reason}: ${detail}`;
  const outputs = rows.filter(
    ({ kind, state }) => OUTPUTS.includes(kind) && ['differs', 'follows'].includes(state),
  );
  const [first, last] = [outputs[0], outputs.at(-1)];
  const shown = [...new Set([first, last])].flatMap((row) =>
    row === undefined ? [] : differenceText(row),
  );
  return `${invocation}  differs  ${[...shown, ...(detail === undefined ? [] : [detail])].join('; ')}`;
}

/**
 * The names of the server's definitions, such as `functions/addTax`.
 *
 * @param {CommandCall} call
 */
async function publishedNames({ server }) {
  /** @type {string[]} */
  const names = [];
  for (const kind of ['functions', 'dags']) {
    /** @type {string | undefined} */
    let cursor;
    do {
      const page = await server.get(
        `/${kind}?${new URLSearchParams({ ...(cursor && { cursor }) }).toString()}`,
      );
      for (const { name } of page[kind]) names.push(`${kind}/${name}`);
      ({ cursor } = page);
    } while (cursor !== undefined);
  }
  return names;
}

/** @param {CommandCall} call */
async function bodyOf(call) {
  const { operands, options } = call;
  const last = options.last === undefined ? undefined : Number(options.last);
  if (last !== undefined && !(Number.isInteger(last) && last >= 1 && last <= RUNS_MAX))
    throw wrongUsage(`'--last' takes a whole number from 1 to ${RUNS_MAX}.`);
  const { draft, changed = [] } = options.published ? {} : await draftOfFolder(call);
  const drafted = Object.entries(draft ?? {}).flatMap(([kind, list]) =>
    list.map(({ name }) => `${kind}/${name}`),
  );
  if (operands.length === 0) {
    const all = options.published ? await publishedNames(call) : drafted;
    return {
      draft,
      last,
      ...(all.length === 0 ? { invocations: [] } : { of: changed.length > 0 ? changed : all }),
    };
  }
  const known = [...new Set([...drafted, ...(await publishedNames(call))])];
  const named = operands.map((name) =>
    known.filter((path) => path === name || path.endsWith(`/${name}`)),
  );
  if (named.every((paths) => paths.length > 0)) return { draft, last, of: named.flat() };
  const unknown = operands.find((_name, at) => named[at]?.length === 0);
  if (named.some((paths) => paths.length > 0))
    throw wrongUsage(`'${unknown}' is no function or DAG. Give either names, or ids of runs.`);
  return { draft, invocations: operands };
}

/** @param {CommandCall} call */
async function send(call) {
  try {
    const body = await bodyOf(call);
    if (process.stderr.isTTY) await remark('Replaying. Ctrl+C cancels.');
    return await call.server.send('POST', '/replays', JSON.stringify(body));
  } catch (error) {
    // The exit code 1 means that a run differs.
    const { exitCode, problem } = failureOf(error);
    if (problem.type === 'invocation-not-found')
      throw wrongUsage(`'${problem.invocation}' is no function, DAG or run that the server knows.`);
    throw exitCode === EXIT_CODES.refused
      ? new CommandFailure(EXIT_CODES.wrongInput, problem)
      : error;
  }
}

/** @param {CommandCall} call */
export async function replay(call) {
  const allowed = listOf(call.options.allow) ?? [];
  if (allowed.some((verdict) => verdict !== 'cannot'))
    throw wrongUsage("'--allow' takes only 'cannot'.");
  const text = await send(call);
  /** @type {{ same: number, differs: number, cannot: number, runs: Run[] }} */
  const { same, differs, cannot, runs } = JSON.parse(text);
  const lines = runs.filter(({ verdict }) => verdict !== 'same').map(lineOf);
  const total = `${same} the same, ${differs} differ, ${cannot} cannot be replayed`;
  await print(call.options.json ? text : [...lines, total].join('\n'));
  if (differs > 0) return DIFFERS;
  return same > 0 && (cannot === 0 || allowed.length > 0) ? 0 : NO_VERDICT;
}
