// `stormglass forget`.
import { wrongUsage } from '../base/command-failure.mjs';
import { print, remark } from '../base/output.mjs';

/** @typedef {{ keys: number, invocations: number, unfinished: string[], warnings?: string[] }} Forgotten */

/**
 * @param {number} count
 * @param {string} noun
 */
const counted = (count, noun) => `${count.toLocaleString('en')} ${noun}${count === 1 ? '' : 's'}`;

/** @param {import('./command-call.mjs').CommandCall} call */
export async function forget({ server, operands, options }) {
  const { key = [], prefix: prefixes = [], run: invocations = [], 'dry-run': dryRun } = options;
  const keys = [...operands, ...key];
  if (keys.length + prefixes.length + invocations.length === 0)
    throw wrongUsage('Name a KEY, a --prefix or a --run.');
  const text = await server.send(
    'POST',
    '/forget',
    JSON.stringify({ keys, prefixes, invocations, dryRun }),
  );
  if (options.json) return print(text);
  /** @type {Forgotten} */
  const answer = JSON.parse(text);
  const { unfinished, warnings = [] } = answer;
  await print(
    `${dryRun ? 'Would forget' : 'Forgot'} ${counted(answer.keys, 'key')} and ${counted(answer.invocations, 'run')}.`,
  );
  for (const warning of warnings) await remark(warning);
  if (unfinished.length === 0) return undefined;
  const again = unfinished.map((id) => `--run ${id}`).join(' ');
  return remark(
    `Runs that have not ended stay, with their families. Cancel them or let them end, and then say:\n  stormglass forget ${again}`,
  );
}
