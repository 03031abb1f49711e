// `npm test`, `npm run test:long` and `npm run test:soak`: each stage under its own heading. A failing stage
// does not hide the others.
import { randomInt } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { endingSignal, endTogether } from '../launch/child-process.mjs';
import { ensureToolchain, projectRoot } from '../launch/toolchain.mjs';
import { ensureInstalled } from '../launch/workspace.mjs';
import { Checkout } from './inputs.mjs';
import { greenParts, laterRoundOf, phasesOf, planRun, unpassedOfRelease, USAGE } from './plan.mjs';
import { REPORTS_FOLDER, runStage } from './run-stage.mjs';
import { hasFailed, releaseLines, soakLines, stageLine, summaryLines } from './summary.mjs';
import { installSystemPrograms } from './system-programs.mjs';

/** The digest of the inputs with which each part last passed, one part a line. */
const STAMPS_FILE = join(projectRoot, '.cache/test-stamps');

/** The sweep multiplies a seed, and the product has to be a safe integer. */
const SEEDS = 1_000_000_000;

function readStamps() {
  const lines = existsSync(STAMPS_FILE) ? readFileSync(STAMPS_FILE, 'utf8').split('\n') : [];
  return new Map(
    lines.map((line) => line.split('\t')).map(([id = '', digest = '']) => [id, digest]),
  );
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
const givenSeed = process.env['STORMGLASS_SEED'] || undefined;
const endMs = suite === 'soak' ? startedMs + plan.minutes * 60_000 : Infinity;

const hasLongTests = suite !== 'quick' || plan.isFiltered;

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
 * @param {string} seed
 * @returns {Promise<import('./summary.mjs').StageResult>}
 */
async function runAndStamp(planned, whole, seed) {
  const { stage, parts, unchanged } = planned;
  if (needsOf(planned).length > 0) await (unit.includes(planned) ? programsOfUnit : systemPrograms);
  const stageStartedMs = performance.now();
  if (parts.length > 0) console.log(`\n== ${stage.heading} (${stage.name})`);
  const all = whole.isAll ? 'yes' : 'no';
  const settings = { STORMGLASS_SUITE: suite, STORMGLASS_SEED: seed, STORMGLASS_ALL: all };
  const results = parts.length > 0 ? await runStage(planned, settings) : [];
  if (endingSignal() !== undefined) process.exit(130);

  // A filtered run mixes the suites, or runs one line: it can take a stamp away, but gives none.
  const green = new Set(greenParts(parts, results));
  for (const part of parts) {
    if (!green.has(part)) stamps.delete(part.id);
    else if (!whole.isFiltered && suite !== 'soak') stamps.set(part.id, part.digest);
  }
  writeFileSync(STAMPS_FILE, [...stamps].map((stamp) => stamp.join('\t')).join('\n'));

  const durationMs = performance.now() - stageStartedMs;
  const result = { name: stage.name, durationMs, results, unchanged, ran: parts.length };
  if (parts.length > 0) console.log(`== ${stageLine(result)}`);
  return result;
}

/**
 * The results of the stages that have started in time, in the order of the plan.
 *
 * @param {import('./plan.mjs').Plan} round
 * @param {string} seed
 */
async function runRound(round, seed) {
  /** @type {Map<import('./plan.mjs').PlannedStage, import('./summary.mjs').StageResult>} */
  const resultOf = new Map();
  for (const lanes of phasesOf(round)) {
    await Promise.all(
      lanes.map(async (lane) => {
        for (const planned of lane) {
          if (performance.now() < endMs)
            resultOf.set(planned, await runAndStamp(planned, round, seed));
        }
      }),
    );
  }
  return round.stages.flatMap((planned) => resultOf.get(planned) ?? []);
}

/**
 * A round with a failure is the last, since the next one would overwrite its evidence. A given seed has one
 * round.
 *
 * @param {import('./plan.mjs').Plan} first
 */
async function soak(first) {
  /** @type {import('./summary.mjs').Round[]} */
  const rounds = [];
  for (let round = first; round.stages.length > 0; round = laterRoundOf(first)) {
    const seed = givenSeed ?? String(randomInt(2, SEEDS));
    console.log(`\n==== Round ${rounds.length + 1}, with STORMGLASS_SEED=${seed}`);
    const stages = await runRound(round, seed);
    rounds.push({ seed, stages });
    if (hasFailed(stages) || givenSeed !== undefined || performance.now() >= endMs) break;
  }
  return rounds;
}

const rounds = suite === 'soak' ? await soak(plan) : undefined;
const finished =
  rounds?.flatMap(({ stages }) => stages) ?? (await runRound(plan, givenSeed ?? '1'));
const run = {
  suite,
  durationMs: performance.now() - startedMs,
  showsCosts: plan.showsCosts,
};
const names = plan.stages.map(({ stage }) => stage.name);
console.log(
  [...summaryLines(finished, run), ...(rounds ? soakLines(rounds, names) : [])].join('\n'),
);
if (plan.isWholeRelease) {
  // The checkout is read again, because files may have changed during the run. A build has no stamp.
  const hasFailedBuild = hasFailed(finished.filter(({ name }) => name === 'studio'));
  const unpassed = unpassedOfRelease(new Checkout(projectRoot), stamps);
  console.log(releaseLines(hasFailedBuild ? ['studio', ...unpassed] : unpassed).join('\n'));
}
process.exitCode = hasFailed(finished) ? 1 : 0;
