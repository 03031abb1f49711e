// `stormglass resume`: ends a wait of a run.
import { print, remark } from '../base/output.mjs';
import { parseJsonValue, readJsonArgument, withFields } from '../base/user-text.mjs';

/** @param {import('./command-call.mjs').CommandCall} call */
export async function resume({ server, operands: [id = '', node = '', json = 'null'], options }) {
  const value = await readJsonArgument(json, parseJsonValue);
  const { name } = options;
  const body = withFields(`{"value":${value}}`, { node, name });
  const path =
    name === undefined
      ? `/invocations/${encodeURIComponent(id)}`
      : `/dags/${encodeURIComponent(id.replace(/^dags\//u, ''))}`;
  const text = await server.send('POST', `${path}/resume`, body);
  const run = name === undefined ? id : JSON.parse(text).invocation;
  return options.json ? print(text) : remark(`Resumed ${node} of ${run}.`);
}
