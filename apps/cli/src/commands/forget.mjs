// `stormglass forget`.
import { wrongUsage } from '../base/command-failure.mjs';
import { print, remark } from '../base/output.mjs';

/** @typedef {{ reason: string, because: string, name: string, count: number }} Group */
/** @typedef {Group & { invocations: string[], remedy: string }} KeptGroup */
/** @typedef {{ gone?: Group[], kept?: KeptGroup[], warnings?: string[] }} Details */
/** @typedef {{ keys: number, invocations: number, unfinished: string[] } & Details} Forgotten */

/** `--json` has the others. */
const IDS_SHOWN_MAX = 50;

/**
 * @param {number} count
 * @param {string} noun
 */
const counted = (count, noun) => `${count.toLocaleString('en')} ${noun}${count === 1 ? '' : 's'}`;

/**
 * @template {Group} One
 * @param {One[]} groups
 */
const byReason = (groups) =>
  [...new Set(groups.map(({ reason }) => reason))].map((reason) =>
    groups.filter((group) => group.reason === reason),
  );

/** @param {Group[]} groups of one reason */
function lineOf(groups) {
  const counts = groups.map(({ name, count }) => `${count.toLocaleString('en')} of ${name}`);
  return `Runs that ${groups[0]?.because}: ${counts.join(', ')}.`;
}

/** @param {string[]} ids */
function commandFor(ids) {
  const shown = ids.slice(0, IDS_SHOWN_MAX).map((id) => `--run ${id}`);
  const rest = ids.length - shown.length;
  const more = rest > 0 ? `\n  ${counted(rest, 'more run')}: --json lists all.` : '';
  return `  stormglass forget ${shown.join(' ')}${more}`;
}

/**
 * @param {Forgotten} answer
 * @param {boolean} isDryRun
 */
function detailsOf({ gone = [], kept = [] }, isDryRun, isChosen = false) {
  const lines = byReason(gone).map((groups) => `  ${lineOf(groups)}`);
  if (!isChosen && gone.some(({ reason }) => reason === 'shared-starter'))
    lines.push('Choose --own to keep the runs that were only started by the same run, or --all.');
  for (const groups of byReason(kept))
    lines.push(
      `${isDryRun ? 'Would keep' : 'Kept'}: ${lineOf(groups).replace('Runs', 'runs')} ${groups[0]?.remedy}`,
      commandFor(groups.flatMap(({ invocations }) => invocations)),
    );
  return lines;
}

/** @param {import('./command-call.mjs').CommandCall} call */
export async function forget({ server, operands, options }) {
  const {
    key = [],
    prefix: prefixes = [],
    run: invocations = [],
    'dry-run': dryRun,
    all,
  } = options;
  if (all && options.own) throw wrongUsage("Choose one of '--own' and '--all'.");
  const own = all ? false : options.own;
  const keys = [...operands, ...key];
  if (keys.length + prefixes.length + invocations.length === 0)
    throw wrongUsage('Name a KEY, a --prefix or a --run.');
  const text = await server.send(
    'POST',
    '/forget',
    JSON.stringify({ keys, prefixes, invocations, dryRun, own }),
  );
  if (options.json) return print(text);
  /** @type {Forgotten} */
  const answer = JSON.parse(text);
  await print(
    `${dryRun ? 'Would forget' : 'Forgot'} ${counted(answer.keys, 'key')} and ${counted(answer.invocations, 'run')}.`,
  );
  for (const line of [
    ...detailsOf(answer, dryRun === true, own !== undefined),
    ...(answer.warnings ?? []),
  ])
    await remark(line);
  return undefined;
}
