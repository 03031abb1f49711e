// `npm run test:costs`: measures the CPU seconds of quick test files, and rewrites their rows in the table of
// costs. CPU time changes little when the cores are busy.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { endTogether, exitCode, startProcess } from '../launch/child-process.mjs';
import { projectRoot } from '../launch/toolchain.mjs';
import { COSTS_FILE, costsFromNotes, shareByDuration, sumOf, SUM_MAX_S } from './costs.mjs';
import { Checkout } from './inputs.mjs';
import { playwrightResults } from './reports.mjs';
import { REPORTS_FOLDER } from './run-stage.mjs';
import { quickTestStages } from './stages.mjs';

const USAGE = `Usage: npm run test:costs -- [STAGE…] [FILTER…]

  STAGE   tidy unit contract stories
  FILTER  a part of a test file's path; a file measured alone also bears the start that files share`;

const folder = mkdtempSync(join(tmpdir(), 'stormglass-costs-'));
process.on('exit', () => rmSync(folder, { recursive: true }));

/**
 * Runs `npm test`, and ends this command if that fails.
 *
 * @param {readonly string[]} args
 * @param {NodeJS.ProcessEnv} [settings]
 * @returns {Promise<number>} the CPU seconds of all its processes, which only a shell can tell
 */
async function runTests(args, settings) {
  const times = join(folder, 'times');
  const command = [process.execPath, join(projectRoot, 'tools/test/run.mjs'), ...args];
  const shell = startProcess('sh', ['-c', '"$@" && times >"$0"', times, ...command], {
    env: { ...process.env, ...settings },
    stdio: 'inherit',
  });
  if ((await exitCode(shell)) !== 0) {
    console.error(`\nThe tests of ${args[0]} did not pass, so their costs stay as they were.`);
    process.exit(1);
  }
  return [...readFileSync(times, 'utf8').matchAll(/(\d+)m([\d.]+)s/gu)].reduce(
    (sum, [, minutes, seconds]) => sum + 60 * Number(minutes) + Number(seconds),
    0,
  );
}

/** @param {string} stage @param {readonly string[]} files */
async function measureVitest(stage, files) {
  const notes = join(folder, stage);
  await runTests([stage, ...files], { STORMGLASS_COST_NOTES: notes });
  const lines = readFileSync(notes, 'utf8').trim().split('\n');
  const costs = costsFromNotes(lines.map((line) => JSON.parse(line)));
  return new Map([...costs].map(([path, costS]) => [relative(projectRoot, path), costS]));
}

/** @param {string} stage @param {readonly string[]} files */
async function measurePlaywright(stage, files) {
  // The builds are no cost of a test.
  await runTests(['studio']);
  const usedS = await runTests([stage, ...files]);
  const report = JSON.parse(readFileSync(join(REPORTS_FOLDER, `${stage}.json`), 'utf8'));
  return shareByDuration(usedS, playwrightResults(report));
}

const quickStages = quickTestStages(new Checkout(projectRoot));
const words = process.argv.slice(2);
const named = quickStages.filter(({ name }) => words.includes(name));
const filters = words.filter((word) => !named.some(({ name }) => name === word));
const quickFiles = quickStages.flatMap(({ files }) => files);
const unmatched = filters.find((filter) => !quickFiles.some((file) => file.includes(filter)));
if (unmatched !== undefined) {
  console.error(`${unmatched} is no stage, and no quick test file has it in its path.\n\n${USAGE}`);
  process.exit(2);
}

endTogether();
const tablePath = join(projectRoot, COSTS_FILE);
/** @type {Map<string, number>} */
const table = new Map(Object.entries(JSON.parse(readFileSync(tablePath, 'utf8'))));
for (const { name, kind, files } of named.length > 0 ? named : quickStages) {
  const chosen = files.filter((file) => filters.some((filter) => file.includes(filter)));
  if (filters.length > 0 && chosen.length === 0) continue;
  const costs = await (kind === 'vitest' ? measureVitest : measurePlaywright)(name, chosen);
  for (const [file, costS] of costs) table.set(file, Number(costS.toFixed(1)));
  const rows = quickFiles
    .toSorted()
    .flatMap((file) => (table.has(file) ? [[file, table.get(file)]] : []));
  writeFileSync(tablePath, `${JSON.stringify(Object.fromEntries(rows), undefined, 2)}\n`);
}
const sumS = sumOf(quickFiles, table);
console.log(`\n${COSTS_FILE}: ${sumS.toFixed(0)} of ${SUM_MAX_S} CPU seconds`);
process.exitCode = sumS < SUM_MAX_S ? 0 : 1;
