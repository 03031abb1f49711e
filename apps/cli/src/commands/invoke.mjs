// `stormglass invoke`: runs a function or a DAG.
import { failureOf } from '../base/command-failure.mjs';
import { print, printValue, remark } from '../base/output.mjs';
import { withTarget } from './target.mjs';
import { parseJsonObject, readJsonArgument, withFields } from '../base/user-text.mjs';

/** @param {import('./command-call.mjs').CommandCall} call */
export async function invoke({ server, operands: [name = '', json = '{}'], options }) {
  const args = await readJsonArgument(json, parseJsonObject);
  const body = withFields(`{"arguments":${args}}`, { consistency: options.consistency });
  const headers = options.async ? { prefer: 'respond-async' } : {};
  const text = await withTarget(name, ({ kind, path }) =>
    server
      .send('POST', `${path}/invocations`, body, headers)
      .catch(async (/** @type {unknown} */ error) => {
        // The server checks the body before the name, and a function's arguments do not fit a DAG's body.
        if (kind === 'dag' && failureOf(error).problem.type === 'invalid-request')
          await server.get(path);
        throw error;
      }),
  );
  if (options.json) return print(text);
  /** @type {{ invocation: string, attempts?: number, result?: unknown, results?: unknown }} */
  const { invocation, attempts, result, results } = JSON.parse(text);
  if (attempts !== undefined && !options.async) return printValue(results ?? result);
  await print(invocation);
  if (!options.async) await remark('The run is suspended. `stormglass resume` ends a wait.');
}
