// `stormglass move`, and the moves of `stormglass deploy --move`.
import { EXIT_CODES, wrongUsage } from '../base/command-failure.mjs';
import { print, remark } from '../base/output.mjs';
import { counted, DRY_RUN } from './send-bundle.mjs';

/**
 * @typedef {import('./command-call.mjs').CommandCall} CommandCall
 * @typedef {import('./send-bundle.mjs').BundleImported} BundleImported
 * @typedef {{ moved: string[], unfit: { id: string, detail: string }[] }} Moved
 */

/**
 * The field `renamed` of a retry or a move.
 *
 * @param {CommandCall['options']} options
 */
export function renamedOf({ rename = [], renamed = [] }) {
  const entries = [...rename, ...renamed].map((text) => {
    const [from, to] = text.split('=');
    if (from && to !== undefined) return [from, to || null];
    const flag = renamed.includes(text) ? '--renamed' : '--rename';
    throw wrongUsage(`${flag} takes OLD=NEW, or OLD= for a node that is gone, but got ${text}.`);
  });
  return entries.length === 0 ? undefined : Object.fromEntries(entries);
}

/**
 * @param {CommandCall} call
 * @param {{ ids: readonly string[] } | { dag: string }} chosen
 * @returns {Promise<Moved>}
 */
async function send({ server, options }, chosen) {
  const body = { ...chosen, renamed: renamedOf(options), dryRun: options['dry-run'] };
  return JSON.parse(await server.send('POST', '/invocations/move', JSON.stringify(body)));
}

/**
 * The counts, and a line for each reason why runs do not fit.
 *
 * @param {Moved} answer
 * @param {boolean | undefined} isDryRun
 */
function summaryOf({ moved, unfit }, isDryRun) {
  const reasons = [...new Set(unfit.map(({ detail }) => detail))].map((reason) => {
    const { length } = unfit.filter(({ detail }) => detail === reason);
    return `${counted(length, 'run')} ${length === 1 ? 'does' : 'do'} not fit: ${reason}`;
  });
  return [`${counted(moved.length, 'run')} ${isDryRun ? 'would be moved' : 'moved'}.`, ...reasons];
}

/** @param {CommandCall} call */
export async function move(call) {
  const { operands, options } = call;
  const [name] = operands;
  if (name === undefined)
    throw wrongUsage(
      options.all
        ? "'--all' needs the NAME of a DAG."
        : 'ID is missing. --all NAME selects all runs of a DAG.',
    );
  if (options.all && operands.length > 1)
    throw wrongUsage("'--all' takes one NAME of a DAG, and no ids.");
  const answer = await send(
    call,
    options.all ? { dag: name.replace(/^dags\//u, '') } : { ids: operands },
  );
  const isDryRun = options['dry-run'];
  if (options.json) await print(JSON.stringify(answer));
  else {
    for (const id of answer.moved) await print(`${id}  ${isDryRun ? 'fits' : 'moved'}`);
    for (const { id, detail } of answer.unfit) await print(`${id}  unfit  ${detail}`);
    for (const line of summaryOf(answer, isDryRun)) await remark(line);
    if (isDryRun) await remark(DRY_RUN);
  }
  // As for a retry, a run that `--all` has found need not fit, but one that was named must.
  return answer.unfit.length > 0 && !options.all && !isDryRun ? EXIT_CODES.refused : 0;
}

/**
 * The outcomes of `deploy --move`.
 *
 * @param {BundleImported} answer
 * @returns {Moved & { remarks: string[] }}
 */
export function movesOfDeploy({ moves = [] }) {
  return {
    moved: moves.flatMap(({ moved }) => moved),
    unfit: moves.flatMap(({ unfit }) => unfit),
    remarks: moves.flatMap((dagMove) =>
      summaryOf(dagMove, false).map((line) => `dags/${dagMove.dag}: ${line}`),
    ),
  };
}
