// `stormglass invoke`: runs a function or a DAG.
import { failureOf, refused } from '../base/command-failure.mjs';
import { print, printValue, remark } from '../base/output.mjs';
import { remarkWarnings } from './run-warnings.mjs';
import { withTargets } from './target.mjs';
import { parseJsonObject, readJsonArgument, withFields } from '../base/user-text.mjs';

const BY_NODE = 'A DAG takes its arguments by node: {"NODE": {"PARAMETER": value}}.';

/** @param {import('./command-call.mjs').CommandCall} call */
export async function invoke({ server, operands: [name = '', json = '{}'], options }) {
  const args = await readJsonArgument(json, parseJsonObject);
  const body = withFields(`{"arguments":${args}}`, { consistency: options.consistency });
  const headers = options.async ? { prefer: 'respond-async' } : {};
  const [text] = await withTargets(
    name,
    ({ kind, path }) =>
      server
        .send('POST', `${path}/invocations`, body, headers)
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
