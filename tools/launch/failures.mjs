// The tests that failed, for the end of the summary of `npm test`: a CI service may show only the last lines.
import { join, relative } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { projectRoot } from './toolchain.mjs';

/** @typedef {{ file: string, title: string, message: string }} Failure */
/** @typedef {{ errors: { message?: string }[] }} Result */
/** @typedef {{ title: string, file: string, ok: boolean, tests: { results: Result[] }[] }} Spec */
/** @typedef {{ specs: Spec[], suites?: Suite[] }} Suite */

const FAILURES_MAX = 5;
const MESSAGE_LINES_MAX = 8;
const LINE_LENGTH_MAX = 160;

/**
 * A file that does not load has no failed test, and counts itself.
 *
 * @param {{ testResults: {
 *   name: string,
 *   status: string,
 *   message: string,
 *   assertionResults: { status: string, fullName: string, failureMessages: string[] }[],
 * }[] }} report
 * @returns {Failure[]}
 */
export const vitestFailures = ({ testResults }) =>
  testResults.flatMap(({ name, status, message, assertionResults }) => {
    const file = relative(projectRoot, name);
    const tests = assertionResults.filter((test) => test.status === 'failed');
    if (tests.length === 0) return status === 'failed' ? [{ file, title: '', message }] : [];
    return tests.map((test) => ({
      file,
      title: test.fullName,
      message: test.failureMessages.join('\n'),
    }));
  });

/**
 * @param {Suite} suite
 * @returns {Spec[]}
 */
const specsOf = ({ specs, suites = [] }) => [...specs, ...suites.flatMap(specsOf)];

/**
 * @param {{ config: { rootDir: string }, suites: Suite[] }} report
 * @returns {Failure[]}
 */
export const playwrightFailures = ({ config, suites }) =>
  suites
    .flatMap(specsOf)
    .filter(({ ok }) => !ok)
    .map(({ file, title, tests }) => ({
      file: relative(projectRoot, join(config.rootDir, file)),
      title,
      message: tests
        .flatMap(({ results }) => results.flatMap(({ errors }) => errors))
        .map(({ message = '' }) => message)
        .join('\n'),
    }));

/**
 * The first failures, each with the beginning of its message and the place that failed. Empty if there are
 * none.
 *
 * @param {readonly Failure[]} failures
 */
export function failureLines(failures) {
  const rows = failures.slice(0, FAILURES_MAX).flatMap(({ file, title, message }) => {
    const lines = stripVTControlCharacters(message)
      .split('\n')
      .map((line) => line.trim())
      .filter((line) => line !== '');
    const place = lines.find((line) => line.startsWith('at ') && line.includes(file));
    const shown = new Set([...lines.slice(0, MESSAGE_LINES_MAX), ...(place ? [place] : [])]);
    const indented = [...shown].map((line) => `    ${line.slice(0, LINE_LENGTH_MAX)}`);
    return [`  ${file}  ${title}`.trimEnd(), ...indented];
  });
  return rows.length === 0 ? [] : ['', 'Failed', ...rows];
}
