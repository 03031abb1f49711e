// The end of the output of `npm test`. Failures come last: a CI service may show only the last lines.
import { stripVTControlCharacters } from 'node:util';
import { countsOf } from './reports.mjs';

/** @typedef {import('./reports.mjs').TestResult} TestResult */
/**
 * @typedef {object} StageResult
 * @property {string} name
 * @property {number} durationMs
 * @property {readonly TestResult[]} results
 * @property {number} unchanged how many parts `--changed` left out
 * @property {number} ran how many parts ran
 */

/** @typedef {{ seed: string, stages: readonly StageResult[] }} Round one pass of the soak */

const FAILURES_MAX = 5;
const MESSAGE_LINES_MAX = 8;
const LINE_LENGTH_MAX = 160;
const SLOW_FILES_SHOWN = 10;
const COSTS_SHOWN = 60;
/** A slower test belongs in the long suite. */
const QUICK_TEST_MAX_MS = 20_000;

const HOW_TO_KEEP = [
  "  a property      add fast-check's counterexample to the property's `examples`",
  "  a schedule      shrink it with the printed command, and keep the file in the simulator's regressions",
  '  a request       send it in a test of its route, or in e2e/contract/bad-input.spec.ts',
  '  a real fault    write the order of events from e2e/test-results/soak as a scenario or a contract test',
];

/** @param {number} durationMs */
const seconds = (durationMs) => `${(durationMs / 1_000).toFixed(1).padStart(7)} s`;

/** @param {string} heading @param {readonly string[]} rows */
const section = (heading, rows) => (rows.length === 0 ? [] : ['', heading, ...rows]);

/** @param {StageResult} stage */
export function stageLine({ name, durationMs, results, unchanged, ran }) {
  const { passed, failed, skipped } = countsOf(results);
  const notes = [
    passed > 0 && `${passed} passed`,
    failed > 0 && `${failed} failed`,
    skipped > 0 && `${skipped} skipped`,
    unchanged > 0 && (ran === 0 ? 'unchanged' : `${unchanged} unchanged files left out`),
  ].filter(Boolean);
  const verdict = failed > 0 ? 'FAILED' : ran === 0 ? '-' : 'ok';
  return `${verdict.padEnd(7)}${name.padEnd(9)}${seconds(durationMs)}  ${notes.join(', ')}`.trimEnd();
}

/**
 * The files whose tests took longest, without the time to load them.
 *
 * @param {readonly TestResult[]} results
 * @param {number} count
 */
export function slowestFileLines(results, count) {
  /** @type {Map<string, number>} */
  const byFile = new Map();
  for (const { file, durationMs } of results) {
    if (file !== '') byFile.set(file, (byFile.get(file) ?? 0) + durationMs);
  }
  const rows = [...byFile]
    .toSorted(([, a], [, b]) => b - a)
    .slice(0, count)
    .map(([file, durationMs]) => `${seconds(durationMs)}  ${file}`);
  return section('Slowest test files', rows);
}

/**
 * The first failures, each with the beginning of its message and the place that failed.
 *
 * @param {readonly TestResult[]} results
 */
export function failureLines(results) {
  const failures = results.filter(({ status }) => status === 'failed');
  const rows = failures.slice(0, FAILURES_MAX).flatMap(({ file, title, message }) => {
    const lines = stripVTControlCharacters(message)
      .split('\n')
      .map((line) => line.trim())
      .filter((line) => line !== '');
    const place = lines.find((line) => line.startsWith('at ') && line.includes(file));
    const shown = new Set([...lines.slice(0, MESSAGE_LINES_MAX), ...(place ? [place] : [])]);
    const indented = [...shown].map((line) => `    ${line.slice(0, LINE_LENGTH_MAX)}`);
    return file === '' ? indented : [`  ${file}  ${title}`.trimEnd(), ...indented];
  });
  return section('Failed', rows);
}

/**
 * Says whether the release suite is complete for this tree.
 *
 * @param {readonly string[]} unpassed the files and checks that have not passed with their current inputs
 */
export function releaseLines(unpassed) {
  if (unpassed.length === 0)
    return ['', 'Everything in test:long -- --all has passed for this tree.'];
  const more = unpassed.length - FAILURES_MAX;
  return section(
    'These have failed, have skipped tests, or have changed during the run. The same command runs them again:',
    [...unpassed.slice(0, FAILURES_MAX), ...(more > 0 ? [`and ${more} more`] : [])].map(
      (name) => `  ${name}`,
    ),
  );
}

/**
 * Time never fails a run: machines differ too much.
 *
 * @param {readonly StageResult[]} stages
 * @param {object} run
 * @param {import('./stages.mjs').Suite} run.suite
 * @param {number} run.durationMs
 * @param {boolean} [run.showsCosts]
 */
export function summaryLines(stages, { suite, durationMs, showsCosts = false }) {
  const results = stages.flatMap((stage) => stage.results);
  const tooSlow = results.filter(
    (test) => suite === 'quick' && test.durationMs > QUICK_TEST_MAX_MS,
  );
  const skipped = results.filter(({ status }) => status === 'skipped');
  const { passed, failed } = countsOf(results);
  return [
    ...slowestFileLines(results, showsCosts ? COSTS_SHOWN : SLOW_FILES_SHOWN),
    ...section(
      `Tests above ${QUICK_TEST_MAX_MS / 1_000} s, which may belong in test:long`,
      tooSlow.map((test) => `${seconds(test.durationMs)}  ${test.file}  ${test.title}`),
    ),
    ...section(
      'Skipped, so not proved on this machine',
      skipped.map(({ file, title }) => `  ${file}  ${title}`),
    ),
    '',
    ...stages.map(stageLine),
    `${'all of it'.padStart(16)}${seconds(durationMs)}`,
    ...failureLines(results),
    '',
    `tests: ${passed} passed, ${failed} failed`,
  ];
}

/** @param {readonly StageResult[]} stages */
export const hasFailed = (stages) =>
  stages.some(({ results }) => results.some(({ status }) => status === 'failed'));

/**
 * The end of the soak's output: what it has covered, and what to do with a finding.
 *
 * @param {readonly Round[]} rounds
 * @param {readonly string[]} planned the names of its stages
 */
export function soakLines(rounds, planned) {
  const started = new Set(rounds.flatMap(({ stages }) => stages.map(({ name }) => name)));
  const missed = planned.filter((name) => !started.has(name));
  const findings = rounds.flatMap(({ seed, stages }) =>
    stages
      .filter((stage) => hasFailed([stage]))
      .map(({ name }) => `  STORMGLASS_SEED=${seed} npm run test:soak -- ${name}`),
  );
  return [
    `seeds: ${rounds.map(({ seed }) => seed).join(' ')}`,
    ...(missed.length > 0 ? [`The time was over before these stages: ${missed.join(', ')}`] : []),
    ...section('To play a finding again', findings),
    ...section(
      'To keep it, since a seed draws other inputs after the next change',
      findings.length === 0 ? [] : HOW_TO_KEEP,
    ),
  ];
}
