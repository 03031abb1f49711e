// The slowest stages and test files, for the summary of `npm test`.
import { join, relative } from 'node:path';
import { projectRoot } from './toolchain.mjs';

/** @typedef {{ name: string, durationMs: number }} Timing */
/** @typedef {{ tests: { results: { duration: number }[] }[] }} Spec */
/** @typedef {{ file: string, specs: Spec[], suites?: Suite[] }} Suite */

/**
 * Each file's time from its first test to its last, without loading.
 *
 * @param {{ testResults: { name: string, startTime: number, endTime: number }[] }} report
 * @returns {Timing[]}
 */
export const vitestTimings = ({ testResults }) =>
  testResults.map(({ name, startTime, endTime }) => ({
    name: relative(projectRoot, name),
    durationMs: endTime - startTime,
  }));

/**
 * @param {Suite} suite
 * @returns {number}
 */
function suiteDurationMs({ specs, suites = [] }) {
  const results = specs.flatMap(({ tests }) => tests.flatMap((test) => test.results));
  const durations = [...results.map(({ duration }) => duration), ...suites.map(suiteDurationMs)];
  return durations.reduce((sum, duration) => sum + duration, 0);
}

/**
 * @param {{ config: { rootDir: string }, suites: Suite[] }} report
 * @returns {Timing[]}
 */
export const playwrightTimings = ({ config, suites }) =>
  suites.map((suite) => ({
    name: relative(projectRoot, join(config.rootDir, suite.file)),
    durationMs: suiteDurationMs(suite),
  }));

/**
 * A heading and the `count` longest timings, as lines. Empty if there are no timings.
 *
 * @param {string} heading
 * @param {readonly Timing[]} timings
 * @param {number} count
 */
export function slowestLines(heading, timings, count) {
  const rows = timings
    .toSorted((a, b) => b.durationMs - a.durationMs)
    .slice(0, count)
    .map(({ name, durationMs }) => `${(durationMs / 1_000).toFixed(1).padStart(7)} s  ${name}`);
  return rows.length === 0 ? [] : ['', heading, ...rows];
}
