// Sends a bundle, and tells what came of it.
import { print, remark } from '../base/output.mjs';
import { withFields } from '../base/user-text.mjs';

/**
 * @typedef {object} BundleImported the answer of `POST /bundles`
 * @property {string[]} created
 * @property {string[]} updated
 * @property {string[]} unchanged
 * @property {string[]} [kept]
 * @property {{ written: number, kept: number }} [keys]
 * @property {string[]} [breaks]
 * @property {string[]} [missingSecrets]
 * @property {string[]} [deleted]
 * @property {string[]} [stale]
 * @property {{ name: string, setting: string, from: number, to: number }[]} [lowered]
 * @property {Record<string, Record<string, string>>} [packages]
 * @property {string[]} [partlyLoaded]
 * @property {{ name: string, from: string, to: string }[]} [formChanges]
 * @property {Warning[]} [warnings]
 * @property {{ dag: string, id?: string, detail: string }[]} [dagWarnings]
 * @property {{ trigger: string, id?: string, detail: string }[]} [triggerWarnings]
 * @property {{ index: string, id?: string, detail: string }[]} [indexWarnings]
 * @property {Record<string, string[]>} [closedPorts]
 * @property {{ name: string, setting: string, from?: unknown, to?: unknown }[]} [settingChanges]
 * @property {string} [project]
 * @property {{ name: string, project: string }[]} [takenOver]
 * @property {{ name: string, project?: string }[]} [spared]
 * @property {WaitingRuns[]} [waitingRuns]
 * @property {{ dag: string, moved: string[], unfit: { id: string, detail: string }[] }[]} [moves]
 * @typedef {{ name: string, suspended: number, starts: number, unfitStarts: number }} WaitingRuns
 * @typedef {{ function: string, id?: string, detail: string, file?: string, line?: number,
 *   column?: number }} Warning
 */

/**
 * @param {number} count
 * @param {string} noun
 * @param {string} [plural]
 */
export const counted = (count, noun, plural = `${noun}s`) =>
  `${count} ${count === 1 ? noun : plural}`;

/**
 * The address of each endpoint, and the next time of each schedule, by `triggers/NAME`.
 *
 * @param {import('../base/server.mjs').Server} server
 */
async function triggerNotes(server) {
  /**
   * @type {{ triggers: { name: string, enabled: boolean, url?: string, nextRunAt?: string, warning?: string,
   *   warnings?: { id?: string, detail: string }[], http?: { method: string } }[] }}
   */
  const { triggers } = await server.get('/triggers');
  return new Map(
    triggers.map(({ name, enabled, url, nextRunAt, warning, warnings, http }) => {
      const note = http ? `${http.method} ${url}` : nextRunAt && `next at ${nextRunAt}`;
      return [
        `triggers/${name}`,
        {
          note: enabled ? note : 'disabled',
          lines: warnings?.map(withId) ?? warning?.split('\n') ?? [],
        },
      ];
    }),
  );
}

/** @param {Warning} warning */
const pathOnServer = ({ function: name, file }) =>
  `functions/${name}${file === undefined ? '' : ` ${file}`}`;

/** @param {{ id?: string, detail: string }} warning */
const withId = ({ id, detail }) => (id === undefined ? detail : `${detail} [${id}]`);

/** @param {unknown} value */
const settingText = (value) => (value === undefined ? '(not set)' : JSON.stringify(value));

/** @param {WaitingRuns} count */
function remarksOnWaiting({ name, suspended, starts, unfitStarts }) {
  return [
    suspended > 0 && `${counted(suspended, 'waiting run')} will not get this change`,
    starts > 0 && `${counted(starts, 'delayed start')} will run the new version`,
    unfitStarts > 0 &&
      `${counted(unfitStarts, 'delayed start')} will run the earlier version, which matches ` +
        'the arguments',
    suspended > 0 &&
      `\`stormglass move --all ${name.replace(/^dags\//u, '')}\` moves them to the newest versions`,
  ].flatMap((sentence) => (sentence === false ? [] : `${name}: ${sentence}.`));
}

/**
 * A folder whose package now has another name is another project, and its user may not know.
 *
 * @param {NonNullable<BundleImported['spared']>} spared
 */
const remarksOnSpared = (spared) =>
  Array.from(new Set(spared.map(({ project }) => project)), (project) => {
    const names = spared.flatMap((one) => (one.project === project ? one.name : []));
    if (project === undefined)
      return `--prune leaves what this project has not deployed: ${names.join(', ')}.`;
    return (
      `--prune leaves what the project ${project} has deployed: ${names.join(', ')}. ` +
      `If that is a former name of this folder, prune once with "project": ${JSON.stringify(project)} in stormglass.json.`
    );
  });

/**
 * The sentences about all that needs the user's attention.
 *
 * @param {import('./command-call.mjs').CommandCall} call
 * @param {BundleImported} answer
 * @param {(warning: Warning) => string} [pathOf] the file that a warning is about
 */
export function remarksOn({ server: { address, space }, options }, answer, pathOf = pathOnServer) {
  const where = Object.entries({
    url: options.url && address,
    env: options.env,
    space: options.space,
  })
    .map(([option, value]) => (value === undefined ? '' : ` --${option} ${value}`))
    .join('');
  const { breaks = [], missingSecrets = [], stale = [], lowered = [], partlyLoaded = [] } = answer;
  const settings = `${address}${space === undefined ? '' : `/s/${encodeURIComponent(space)}`}/settings`;
  return [
    ...(answer.formChanges ?? []).map(
      ({ name, from, to }) => `functions/${name}: its form changes from ${from} to ${to}.`,
    ),
    // Functions that share a file have the same warning.
    ...new Set(
      (answer.warnings ?? []).map(
        (warning) =>
          `${[pathOf(warning), warning.line ?? [], warning.column ?? []].flat().join(':')}: warning: ${withId(warning)}`,
      ),
    ),
    ...(answer.dagWarnings ?? []).map(
      (warning) => `dags/${warning.dag}: warning: ${withId(warning)}`,
    ),
    // After a real deploy, those of all triggers are read from the server.
    ...(options['dry-run'] ? (answer.triggerWarnings ?? []) : []).map(
      (one) => `triggers/${one.trigger}: ${withId(one)}`,
    ),
    ...(answer.indexWarnings ?? []).map(
      (warning) => `indexes/${warning.index}: warning: ${withId(warning)}`,
    ),
    ...(answer.project === undefined
      ? []
      : [`That was a deploy of the project ${answer.project}.`]),
    ...(answer.takenOver ?? []).map(
      ({ name, project }) =>
        `${name} belonged to the project ${project}, and this deploy takes it over.`,
    ),
    ...(answer.settingChanges ?? []).flatMap(({ name, setting, to }) =>
      setting === 'rollbackOn4xx' && to === undefined
        ? `${name}: without "rollbackOn4xx" in its "http", a run that answers 400 to 499 after a write fails.`
        : [],
    ),
    ...remarksOnSpared(answer.spared ?? []),
    ...(answer.waitingRuns ?? []).flatMap(remarksOnWaiting),
    ...breaks.map((name) => `The new parameters do not fit the DAG ${name}.`),
    ...missingSecrets.map(
      (name) =>
        `The secret ${name} is not set. Use \`stormglass secret set ${name}${where}\`, or the studio: ${settings}`,
    ),
    ...lowered.map(
      ({ name, setting, from, to }) =>
        `${name}: ${setting} is lowered from ${from} to ${to}, the limit of this space.`,
    ),
    ...partlyLoaded.map(
      (name) =>
        `functions/${name} awaits a request at its top level, and was loaded only up to there.`,
    ),
    ...(stale.length === 0
      ? []
      : [
          `On the server, but not in the folder: ${stale.join(', ')}. Deploy with --prune to delete ${stale.length === 1 ? 'it' : 'them'}.`,
        ]),
  ];
}

/**
 * Prints a line for each name of an answer.
 *
 * @param {import('./command-call.mjs').CommandCall} call
 * @param {BundleImported} answer
 * @param {boolean} [listsUnchanged]
 */
export async function printOutcomes({ server, options }, answer, listsUnchanged = true) {
  const { created, updated, unchanged, kept = [], deleted = [], keys, packages = {} } = answer;
  const rows = [
    ...created.map((name) => ({ outcome: 'created', name })),
    ...updated.map((name) => ({ outcome: 'updated', name })),
    ...deleted.map((name) => ({ outcome: 'deleted', name })),
    ...(listsUnchanged ? unchanged : []).map((name) => ({
      outcome: kept.includes(name) ? 'kept' : 'unchanged',
      name,
    })),
  ];
  const hasNotes = !options['dry-run'] && rows.some(({ name }) => name.startsWith('triggers/'));
  // The bundle is saved, whatever becomes of this request.
  const ofTriggers = hasNotes ? await triggerNotes(server).catch(() => undefined) : undefined;
  const notes = new Map(Array.from(ofTriggers ?? [], ([name, { note }]) => [name, note]));
  for (const [name, versions] of Object.entries(packages))
    notes.set(
      `functions/${name}`,
      Object.entries(versions)
        .map((one) => one.join('@'))
        .join(', '),
    );
  for (const [name, ports] of Object.entries(answer.closedPorts ?? {}))
    notes.set(
      `triggers/${name}`,
      `${notes.get(`triggers/${name}`) ?? ''}  closed: ${ports.join(', ')}`.trim(),
    );
  const width = Math.max(0, ...rows.map(({ name }) => name.length));
  for (const { outcome, name } of rows)
    await print(`${outcome.padEnd(10)} ${name.padEnd(width)}  ${notes.get(name) ?? ''}`.trimEnd());
  for (const { name, setting, from, to } of answer.settingChanges ?? [])
    await print(`${name}: ${setting} ${settingText(from)} → ${settingText(to)}`);
  if (keys?.written) await print(`written    ${counted(keys.written, 'key')}`);
  if (keys?.kept) await print(`kept       ${counted(keys.kept, 'key')} with another value`);
  if (rows.length === 0 && keys === undefined) await remark('Nothing has changed.');
  for (const [name, { lines }] of ofTriggers ?? [])
    for (const line of lines) await remark(`${name}: ${line}`);
}

/**
 * Posts to a route that answers as `POST /bundles` does.
 *
 * @param {import('./command-call.mjs').CommandCall} call
 * @param {string} path
 * @param {string} [body] JSON text
 * @param {Record<string, string>} [parameters]
 * @returns {Promise<BundleImported>}
 */
export async function post({ server, options }, path, body, parameters) {
  const query = new URLSearchParams({
    ...parameters,
    ...(options['dry-run'] && { dryRun: 'true' }),
  }).toString();
  return JSON.parse(await server.send('POST', query === '' ? path : `${path}?${query}`, body));
}

export const DRY_RUN = 'This was a dry run: the server was not changed.';

/**
 * @param {import('./command-call.mjs').CommandCall} call
 * @param {BundleImported} answer
 */
export async function tell(call, answer) {
  if (call.options.json) return print(JSON.stringify(answer));
  await printOutcomes(call, answer);
  for (const sentence of remarksOn(call, answer)) await remark(sentence);
  return call.options['dry-run'] ? remark(DRY_RUN) : undefined;
}

/**
 * @param {import('./command-call.mjs').CommandCall} call
 * @param {string} bundle JSON text
 * @param {{ onConflict?: string | undefined, enableTriggers?: boolean | undefined,
 *   runKeyTriggers?: boolean | undefined }} choices
 */
export const sendBundle = async (call, bundle, choices) =>
  tell(call, await post(call, '/bundles', withFields(bundle, choices)));
