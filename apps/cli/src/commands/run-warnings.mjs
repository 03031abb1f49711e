// The warnings of a run that a command has waited for. They go to standard error.
import { remark } from '../base/output.mjs';
import { pathOfRun } from './run-list.mjs';

const LINES_MAX = 20;

/**
 * The run has had its outcome, so a trace that cannot be read fails no command.
 *
 * @param {import('../base/server.mjs').Server} server
 * @param {string} invocation
 * @param {string} [prefix] begins each line
 */
export async function remarkWarnings(server, invocation, prefix = '') {
  /** @type {{ events?: { kind: string, level?: string, node?: string, text?: string }[] }} */
  const { events = [] } = await server.get(`${pathOfRun(invocation)}/trace`).catch(() => ({}));
  /** @type {Map<string, string>} by text, since the items of a list all warn alike */
  const lines = new Map();
  for (const { kind, level, node, text = '' } of events)
    if (kind === 'log' && level === 'warn' && !lines.has(text))
      lines.set(text, `${prefix}${node ? `${node}: ` : ''}warning: ${text}`);
  const shown = [...lines.values()].slice(0, LINES_MAX);
  if (lines.size > shown.length)
    shown.push(
      `${prefix}And ${lines.size - shown.length} more. \`stormglass logs ${invocation}\` ` +
        'shows them all.',
    );
  if (shown.length > 0) await remark(shown.join('\n'));
}
