/**
 * Runs the last release's guides and examples from its own files, so with its clients and its command,
 * against this checkout's server and test kit.
 */
import { execFile } from 'node:child_process';
import { mkdir, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { basename, join, relative } from 'node:path';
import { pathToFileURL } from 'node:url';
import { stripVTControlCharacters } from 'node:util';
import type { JSONReport, JSONReportSuite } from '@playwright/test/reporter';
import { projectRoot, toolchainEnvironment } from '../../../tools/launch/toolchain.mjs';
import { ensureKitBuilt } from '../../../tools/launch/workspace.mjs';
import { checkOutLastRelease } from '../../cluster/last-release.ts';

/** A change to a file of the release. */
export interface Replacement {
  /** From the release's root. */
  readonly file: string;
  /** A string that the file has exactly once. */
  readonly was: string;
  readonly now: string;
}

interface ReleasedResult {
  /** The spec's name, without its folder. */
  readonly file: string;
  readonly title: string;
  readonly status: 'passed' | 'skipped' | 'failed';
  /** The errors of a test that has failed. */
  readonly message: string;
}

const SERVER = join(projectRoot, process.env['STORMGLASS_E2E_SERVER'] ?? 'apps/server/src/main.ts');

/** The inner Playwright would take itself for a worker, and `NODE_PATH` leads to this checkout's packages. */
const environment = (): NodeJS.ProcessEnv =>
  Object.fromEntries(
    Object.entries(toolchainEnvironment()).filter(
      ([name]) => !/^(?:TEST_\w+_INDEX|PW_|PLAYWRIGHT_JSON|FORCE_COLOR|NODE_PATH)/u.test(name),
    ),
  );

/** Resolves with the output, even if the program has failed. */
const outputOf = (args: readonly string[], cwd: string, more: NodeJS.ProcessEnv): Promise<string> =>
  new Promise((resolve) => {
    const options = { cwd, env: { ...environment(), ...more }, maxBuffer: 2 ** 28 };
    execFile(process.execPath, args, options, (_error, stdout, stderr) => resolve(stdout + stderr));
  });

/** The release's `stormglass/testing` and its `init` then take this checkout's kit. */
const THIS_KIT: Replacement = {
  file: 'apps/cli/src/kit/locate-kit.mjs',
  was: "'../../../../tools/launch/kit/locate-kit-main.mjs'",
  now: JSON.stringify(pathToFileURL(join(projectRoot, 'tools/launch/kit/locate-kit-main.mjs'))),
};

/** The kit's Python half comes with the release's client, so it must read this kit's shorter answer. */
const THIS_KIT_IN_PYTHON: Replacement = {
  file: 'packages/functions/src/python/stormglass/testing.py',
  was: 'refusal, inexact_values = self._control.receive()',
  now: 'refusal, inexact_values = self._control.receive()[0], "fail"',
};

async function replaceIn(folder: string, { file, was, now }: Replacement): Promise<void> {
  const parts = (await readFile(join(folder, file), 'utf8')).split(was);
  if (parts.length !== 2) throw new Error(`${file} has this ${parts.length - 1} times: ${was}`);
  await writeFile(join(folder, file), parts.join(now));
}

/** Without a toolchain in its folder, the release's `races` would install a copy from the registry. */
async function linkToolchain(folder: string): Promise<void> {
  const bin = '.toolchain/bin';
  await mkdir(join(folder, bin), { recursive: true });
  for (const name of ['node', 'pnpm'])
    await symlink(join(projectRoot, bin, name), join(folder, bin, name));
}

export const checkOutWithThisKit = (replacements: readonly Replacement[]) =>
  checkOutLastRelease([], async (folder) => {
    for (const replacement of [THIS_KIT, THIS_KIT_IN_PYTHON, ...replacements])
      await replaceIn(folder, replacement);
    await linkToolchain(folder);
    await ensureKitBuilt();
  });

/** @param file the spec, which may take its tests from other files */
const resultsIn = (
  file: string,
  { specs, suites = [] }: JSONReportSuite,
): readonly ReleasedResult[] => [
  ...specs.flatMap(({ title, tests }) =>
    tests.map(({ status, results }): ReleasedResult => {
      const errors = results.flatMap((result) => result.errors.map(({ message }) => message));
      const message = stripVTControlCharacters(errors.join('\n'));
      if (status === 'skipped') return { file, title, status, message };
      return { file, title, status: status === 'expected' ? 'passed' : 'failed', message };
    }),
  ),
  ...suites.flatMap((suite) => resultsIn(file, suite)),
];

/**
 * Throws if the tests could not be loaded.
 * @param files from the release's root
 */
export async function runContractTests(
  folder: string,
  files: readonly string[],
): Promise<readonly ReleasedResult[]> {
  const [cwd, reportFile] = [join(folder, 'e2e'), join(folder, 'report.json')];
  await rm(reportFile, { force: true });
  const command = ['node_modules/@playwright/test/cli.js', 'test', '--project=contract'];
  const output = await outputOf([...command, '--reporter=json', ...files], cwd, {
    PLAYWRIGHT_JSON_OUTPUT_FILE: reportFile,
    STORMGLASS_E2E_SERVER: relative(folder, SERVER),
  });
  const text = await readFile(reportFile, 'utf8').catch((cause: unknown) => {
    throw new Error(`The release's tests have left no report:\n${output}`, { cause });
  });
  const { suites, errors }: JSONReport = JSON.parse(text);
  if (errors.length > 0)
    throw new Error([...new Set(errors.map(({ message }) => message))].join('\n'));
  return suites.flatMap((suite) => resultsIn(basename(suite.file), suite));
}

/** The report, in TAP, of a file for `node --test`. */
export const runNodeTests = (folder: string, file: string): Promise<string> =>
  outputOf(['--test', '--test-reporter=tap', file], folder, {});
