// Progress output: a line when a step begins, one every ten seconds, and one when it ends.
import { constants } from 'node:os';
import { fileURLToPath } from 'node:url';
import { endingSignal, exitCode, startProcess } from './child-process.mjs';

/** The command `stormglass` may be called from any folder, but its steps work on the project. */
const ROOT = fileURLToPath(new URL('../..', import.meta.url));
const progressIntervalMs = 10_000;
/** The title of the step that has printed last. Beside another one, a step has to name itself. */
let lastTitle = '';

/**
 * @param {string} title
 * @param {string} detail
 */
function tell(title, detail) {
  console.log(title === lastTitle ? `    ${detail}` : `  ${title}: ${detail}`);
  lastTitle = title;
}

/** @param {number} startedMs */
export function secondsSince(startedMs) {
  return `${((performance.now() - startedMs) / 1000).toFixed(1)} s`;
}

/**
 * Runs a program to completion and captures its output.
 *
 * @param {string} title
 * @param {string} command
 * @param {readonly string[]} args
 * @param {NodeJS.ProcessEnv} env
 */
async function run(title, command, args, env) {
  const startedMs = performance.now();
  console.log(`  ${title} …`);
  lastTitle = title;
  const child = startProcess(command, args, { cwd: ROOT, env, stdio: ['ignore', 'pipe', 'pipe'] });
  /** @type {Buffer[]} */
  const output = [];
  child.stdout?.on('data', (chunk) => output.push(chunk));
  child.stderr?.on('data', (chunk) => output.push(chunk));
  child.once('error', ({ message }) => {
    output.push(Buffer.from(`${command} could not be started (${message}). Is it installed?\n`));
  });
  const signOfLife = setInterval(() => {
    tell(title, `still working, ${secondsSince(startedMs)}`);
  }, progressIntervalMs);
  const code = await exitCode(child);
  clearInterval(signOfLife);
  // Exit even if the program succeeded: the signal is forwarded only once, so the next step would miss
  // it.
  const signal = endingSignal();
  if (signal !== undefined) process.exit(128 + constants.signals[signal]);
  if (code === 0) tell(title, `done in ${secondsSince(startedMs)}`);
  return { code, output: Buffer.concat(output) };
}

/**
 * Runs an optional step.
 *
 * @param {Parameters<typeof run>} program
 * @returns {Promise<boolean>} whether it did its work
 */
export async function attempt(...program) {
  return (await run(...program)).code === 0;
}

/**
 * Runs a required step. On failure the launcher prints the program's output and exits.
 *
 * @param {Parameters<typeof run>} program
 * @returns {Promise<true>}
 */
export async function step(...program) {
  const [title, command, args] = program;
  const { code, output } = await run(...program);
  if (code === 0) return true;
  process.stderr.write(output);
  console.error(`\n${title}: '${command} ${args.join(' ')}' failed with exit code ${code}.`);
  process.exit(code);
}
