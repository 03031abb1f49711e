// Sends a bundle, and tells what came of it.
import { print, remark } from './output.mjs';
import { withFields } from './user-text.mjs';

/**
 * @typedef {object} BundleImported the answer of `POST /bundles`
 * @property {string[]} created
 * @property {string[]} updated
 * @property {string[]} unchanged
 * @property {string[]} [kept]
 * @property {{ written: number, kept: number }} [keys]
 * @property {string[]} [breaks]
 * @property {string[]} [missingSecrets]
 */

/**
 * @param {number} count
 * @param {string} noun
 */
export const counted = (count, noun) => `${count} ${noun}${count === 1 ? '' : 's'}`;

/**
 * The address of each endpoint, and the next time of each schedule, by `triggers/NAME`.
 *
 * @param {import('./server.mjs').Server} server
 */
async function triggerNotes(server) {
  /**
   * @type {{ triggers: { name: string, enabled: boolean, url?: string, nextRunAt?: string, warning?: string,
   *   http?: { method: string } }[] }}
   */
  const { triggers } = await server.get('/triggers');
  return new Map(
    triggers.map(({ name, enabled, url, nextRunAt, warning, http }) => {
      const note = http ? `${http.method} ${url}` : nextRunAt && `next at ${nextRunAt}`;
      return [`triggers/${name}`, { note: enabled ? note : 'disabled', warning }];
    }),
  );
}

/**
 * @param {import('./command-call.mjs').CommandCall} call
 * @param {string} bundle JSON text
 * @param {{ onConflict?: string | undefined, enableTriggers?: boolean | undefined }} choices
 * @param {boolean} [listsUnchanged]
 */
export async function sendBundle({ server, options }, bundle, choices, listsUnchanged = true) {
  const isDry = options['dry-run'] === true;
  const path = isDry ? '/bundles?dryRun=true' : '/bundles';
  const text = await server.send('POST', path, withFields(bundle, choices));
  if (options.json) return print(text);
  /** @type {BundleImported} */
  const { created, updated, unchanged, kept = [], keys, breaks, missingSecrets } = JSON.parse(text);
  const rows = [
    ...created.map((name) => ({ outcome: 'created', name })),
    ...updated.map((name) => ({ outcome: 'updated', name })),
    ...(listsUnchanged ? unchanged : []).map((name) => ({
      outcome: kept.includes(name) ? 'kept' : 'unchanged',
      name,
    })),
  ];
  const hasNotes = !isDry && rows.some(({ name }) => name.startsWith('triggers/'));
  // The bundle is saved, whatever becomes of this request.
  const notes = hasNotes ? await triggerNotes(server).catch(() => undefined) : undefined;
  const width = Math.max(0, ...rows.map(({ name }) => name.length));
  for (const { outcome, name } of rows)
    await print(
      `${outcome.padEnd(10)} ${name.padEnd(width)}  ${notes?.get(name)?.note ?? ''}`.trimEnd(),
    );
  if (keys?.written) await print(`written    ${counted(keys.written, 'key')}`);
  if (keys?.kept) await print(`kept       ${counted(keys.kept, 'key')} with another value`);
  if (rows.length === 0 && keys === undefined) await remark('Nothing has changed.');
  for (const [name, { warning }] of notes ?? []) if (warning) await remark(`${name}: ${warning}`);
  for (const name of breaks ?? []) await remark(`The new parameters do not fit the DAG ${name}.`);
  for (const name of missingSecrets ?? [])
    await remark(`The secret ${name} is not set. Add it with: stormglass secret set ${name}`);
  return isDry ? remark('This was a dry run: the server is as it was.') : undefined;
}
