// `stormglass invoke`: runs a function or a DAG.
import { failureOf, refused } from '../base/command-failure.mjs';
import { print, printValue, remark } from '../base/output.mjs';
import { remarkWarnings } from './run-warnings.mjs';
import { withTargets } from './target.mjs';
import { parseJsonObject, readJsonArgument, withFields } from '../base/user-text.mjs';

const BY_NODE = 'A DAG takes its arguments by node: {"NODE": {"PARAMETER": value}}.';

/**
 * Moves each `{"$ref": key}` to `references`. Whoever runs the command has typed it.
 *
 * @param {string} kind
 * @param {string} args JSON text
 * @param {unknown} consistency
 */
function bodyOf(kind, args, consistency) {
  /** @type {Record<string, any>} */
  const references = {};
  const all = JSON.parse(args);
  for (const [node, values] of kind === 'dag' ? Object.entries(all) : [['', all]])
    for (const [name, value] of Object.entries(values ?? {})) {
      if (typeof value?.$ref !== 'string' || Object.keys(value).length > 1) continue;
      (kind === 'dag' ? (references[node] ??= {}) : references)[name] = value.$ref;
      delete values[name];
    }
  return Object.keys(references).length === 0
    ? withFields(`{"arguments":${args}}`, { consistency })
    : JSON.stringify({ arguments: all, references, consistency });
}

/** @param {import('./command-call.mjs').CommandCall} call */
export async function invoke({ server, operands: [name = '', json = '{}'], options }) {
  const args = await readJsonArgument(json, parseJsonObject);
  const headers = options.async ? { prefer: 'respond-async' } : {};
  const [text] = await withTargets(
    name,
    ({ kind, path }) =>
      server
        .send('POST', `${path}/invocations`, bodyOf(kind, args, options.consistency), headers)
        .catch(async (/** @type {unknown} */ error) => {
          // The server checks the body before the name, and a function's arguments do not fit a DAG's body.
          const { problem } = failureOf(error);
          if (kind !== 'dag' || problem.type !== 'invalid-request') throw error;
          await server.get(path);
          if (!problem.errors?.some(({ field }) => /^\/arguments\/[^/]+$/u.test(field)))
            throw error;
          throw refused({ ...problem, detail: `${problem.detail} ${BY_NODE}` });
        }),
    1,
  ).catch(async (/** @type {unknown} */ error) => {
    const { invocation } = failureOf(error).problem;
    if (invocation !== undefined) await remarkWarnings(server, invocation);
    throw error;
  });
  /** @type {{ invocation: string, attempts?: number, result?: unknown, results?: unknown }} */
  const { invocation, attempts, result, results } = JSON.parse(text);
  const hasEnded = attempts !== undefined && !options.async;
  if (options.json) await print(text);
  else if (hasEnded) await printValue(results ?? result);
  else await print(invocation);
  if (options.async) return;
  await remarkWarnings(server, invocation);
  if (!hasEnded && !options.json)
    await remark('The run is suspended. `stormglass resume` ends a wait.');
}
