// Runs the planned parts of one stage with the stage's tool.
import { join } from 'node:path';
import { exitCode, startProcess } from '../launch/child-process.mjs';
import { projectRoot, toolchainEnvironment } from '../launch/toolchain.mjs';
import { BUILT_SERVER, buildApp } from '../launch/workspace.mjs';
import { failureOfStage, playwrightResults, readResults, vitestResults } from './reports.mjs';
import { chromiumEnvironment } from './system-programs.mjs';

/** @typedef {import('./reports.mjs').TestResult} TestResult */

export const REPORTS_FOLDER = join(projectRoot, '.cache/test');

/**
 * @param {readonly string[]} commandLine its first word is a tool of the package in `cwd`
 * @param {NodeJS.ProcessEnv} env
 * @param {string} [cwd]
 */
function runTool([tool = '', ...args], env, cwd = projectRoot) {
  const path = join(cwd, 'node_modules/.bin', tool);
  return exitCode(startProcess(path, args, { cwd, env, stdio: ['ignore', 'inherit', 'inherit'] }));
}

/**
 * Prints the output whole at the end, because unit tests print meanwhile.
 *
 * @param {readonly string[]} commandLine
 * @param {NodeJS.ProcessEnv} settings
 * @returns {Promise<TestResult[]>}
 */
async function runCheck([tool = '', ...args], settings) {
  const child = startProcess(join(projectRoot, 'node_modules/.bin', tool), args, {
    cwd: projectRoot,
    // The type checker is a Go program, and takes a quarter less time if it collects garbage less often.
    env: { GOGC: '400', GOMEMLIMIT: '2GiB', ...toolchainEnvironment(), ...settings },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) {
    stream?.setEncoding('utf8').on('data', (text) => (output += text));
  }
  const code = await exitCode(child);
  process.stdout.write(output);
  return code === 0 ? [] : [failureOfStage(`${tool} ended with exit code ${code}:\n${output}`)];
}

/** @returns {Promise<TestResult[]>} */
async function buildApps() {
  for (const app of /** @type {const} */ (['studio', 'server'])) {
    if (await buildApp(app)) continue;
    const command = `npm run with -- pnpm --filter @stormglass/${app} build`;
    return [failureOfStage(`The ${app} could not be built. '${command}' says why.`)];
  }
  return [];
}

/**
 * @param {import('./plan.mjs').PlannedStage} planned
 * @param {NodeJS.ProcessEnv} settings variables for the tests
 * @returns {Promise<TestResult[]>}
 */
export async function runStage({ stage, parts }, settings) {
  if (stage.kind === 'build') return buildApps();
  if (stage.kind === 'check') return runCheck(stage.command, settings);
  const tools = stage.needs?.includes('chromium')
    ? await chromiumEnvironment()
    : toolchainEnvironment();
  if (typeof tools === 'string') return [failureOfStage(tools)];
  const env = { ...tools, ...settings };
  const report = join(REPORTS_FOLDER, `${stage.name}.json`);
  const files = parts.map(({ file, line }) => join(projectRoot, file) + line);

  if (stage.kind === 'vitest') {
    const projects = stage.projects.map((project) => `--project=${project}`);
    const reporters = ['--reporter=default', '--reporter=json', `--outputFile.json=${report}`];
    const code = await runTool(['vitest', 'run', ...projects, ...reporters, ...files], env);
    return readResults(report, vitestResults, code);
  }

  const buildFailures = await buildApps();
  if (buildFailures.length > 0) return buildFailures;
  const code = await runTool(
    [
      'playwright',
      'test',
      '--reporter=list,json',
      `--project=${stage.project}`,
      ...parts.map(({ file, line }) => file + line),
    ],
    { ...env, PLAYWRIGHT_JSON_OUTPUT_FILE: report, STORMGLASS_E2E_SERVER: BUILT_SERVER },
    join(projectRoot, 'e2e'),
  );
  return readResults(report, playwrightResults, code);
}
