// `npm test` and `npm run test:long`: each stage under its own heading. A failing stage does not hide the
// others.
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { endingSignal, endTogether } from '../launch/child-process.mjs';
import { ensureToolchain, projectRoot } from '../launch/toolchain.mjs';
import { ensureInstalled } from '../launch/workspace.mjs';
import { Checkout } from './inputs.mjs';
import { greenParts, phasesOf, planRun, USAGE } from './plan.mjs';
import { REPORTS_FOLDER, runStage } from './run-stage.mjs';
import { SUITE_BUDGET_S } from './stages.mjs';
import { stageLine, summaryLines } from './summary.mjs';
import { installSystemPrograms } from './system-programs.mjs';

/** The digest of the inputs with which each part last passed, one part a line. */
const STAMPS_FILE = join(projectRoot, '.cache/test-stamps');

function readStamps() {
  const lines = existsSync(STAMPS_FILE) ? readFileSync(STAMPS_FILE, 'utf8').split('\n') : [];
  return new Map(
    lines.map((line) => line.split('\t')).map(([id = '', digest = '']) => [id, digest]),
  );
}

/**
 * The long suite draws other inputs whenever the code changes, but the same code always gets the same ones.
 *
 * @param {import('./stages.mjs').Suite} suite
 * @param {Checkout} checkout
 */
function seedOf(suite, checkout) {
  if (suite === 'quick') return '1';
  const sources = checkout.below('packages').filter((file) => file.endsWith('.ts'));
  return String(Number.parseInt(checkout.digestOf(sources).slice(0, 7), 16));
}

const args = process.argv.slice(2);
if (args.includes('--help') || args.includes('-h')) {
  console.log(USAGE);
  process.exit(0);
}
const startedMs = performance.now();
const checkout = new Checkout(projectRoot);
const stamps = readStamps();
const plan = planRun(args, checkout, stamps);
if (typeof plan === 'string') {
  console.error(`${plan}\n\n${USAGE}`);
  process.exit(2);
}
const { suite } = plan;
const seed = process.env['STORMGLASS_SEED'] || seedOf(suite, checkout);

const hasLongTests = suite === 'long' || plan.isFiltered;

/** @param {import('./plan.mjs').PlannedStage} planned */
const needsOf = ({ stage, parts }) =>
  parts.length > 0 && 'has' in stage
    ? [...(stage.needs ?? []), ...(hasLongTests ? (stage.needsInLong ?? []) : [])]
    : [];

endTogether();
// apt mostly waits for the network and the disk, so it runs beside the first stages. `unit` is one of those,
// and does not wait for the browsers and tools of the later ones.
const unit = plan.stages.filter(({ stage }) => stage.name === 'unit');
const programsOfUnit = installSystemPrograms(unit.flatMap(needsOf));
const systemPrograms = programsOfUnit.then(() =>
  installSystemPrograms(plan.stages.flatMap(needsOf)),
);
await ensureToolchain();
await ensureInstalled();
rmSync(REPORTS_FOLDER, { recursive: true, force: true });
mkdirSync(REPORTS_FOLDER, { recursive: true });

/**
 * @param {import('./plan.mjs').PlannedStage} planned
 * @param {import('./plan.mjs').Plan} whole
 * @returns {Promise<import('./summary.mjs').StageResult>}
 */
async function runAndStamp(planned, whole) {
  const { stage, parts, unchanged } = planned;
  if (needsOf(planned).length > 0) await (unit.includes(planned) ? programsOfUnit : systemPrograms);
  const stageStartedMs = performance.now();
  if (parts.length > 0) console.log(`\n== ${stage.heading} (${stage.name})`);
  const settings = { STORMGLASS_SUITE: suite, STORMGLASS_SEED: seed };
  const results = parts.length > 0 ? await runStage(planned, settings) : [];
  if (endingSignal() !== undefined) process.exit(130);

  // A filtered run mixes the suites, or runs one line: it can take a stamp away, but gives none.
  const green = new Set(greenParts(parts, results));
  for (const part of parts) {
    if (!green.has(part)) stamps.delete(part.id);
    else if (!whole.isFiltered) stamps.set(part.id, part.digest);
  }
  writeFileSync(STAMPS_FILE, [...stamps].map((stamp) => stamp.join('\t')).join('\n'));

  const durationMs = performance.now() - stageStartedMs;
  const { name, budgetS } = stage;
  const result = {
    name,
    durationMs,
    budgetS: budgetS[suite],
    results,
    unchanged,
    ran: parts.length,
  };
  if (parts.length > 0) console.log(`== ${stageLine(result)}`);
  return result;
}

/** @type {Map<import('./plan.mjs').PlannedStage, import('./summary.mjs').StageResult>} */
const resultOf = new Map();
for (const lanes of phasesOf(plan)) {
  await Promise.all(
    lanes.map(async (lane) => {
      for (const planned of lane) resultOf.set(planned, await runAndStamp(planned, plan));
    }),
  );
}
const finished = plan.stages.flatMap((planned) => resultOf.get(planned) ?? []);

if (suite === 'long') console.log(`\nProperty tests ran with STORMGLASS_SEED=${seed}`);
const run = { suite, durationMs: performance.now() - startedMs, budgetS: SUITE_BUDGET_S[suite] };
console.log(summaryLines(finished, run).join('\n'));
const hasFailed = finished.some(({ results }) => results.some(({ status }) => status === 'failed'));
process.exitCode = hasFailed ? 1 : 0;
