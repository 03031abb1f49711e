// `stormglass resume`: ends a wait of a run.
import { print, remark } from '../base/output.mjs';
import { parseJsonValue, readJsonArgument, withFields } from '../base/user-text.mjs';

/** @param {import('./command-call.mjs').CommandCall} call */
export async function resume({ server, operands: [id = '', node = '', json = 'null'], options }) {
  const value = await readJsonArgument(json, parseJsonValue);
  const body = withFields(`{"value":${value}}`, { node });
  const text = await server.send('POST', `/invocations/${encodeURIComponent(id)}/resume`, body);
  return options.json ? print(text) : remark(`Resumed ${node} of ${id}.`);
}
