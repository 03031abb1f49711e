/**
 * Runs the last release's tests from its own files, so with its client package and its command, against this
 * checkout's server and test kit.
 */
import { execFile } from 'node:child_process';
import { cp, mkdir, readFile, rename, rm, symlink, writeFile } from 'node:fs/promises';
import { basename, join, relative } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import type { JSONReport, JSONReportSuite } from '@playwright/test/reporter';
import { projectRoot, toolchainEnvironment } from '../../../tools/launch/toolchain.mjs';
import { BUILT_KIT, ensureKitBuilt } from '../../../tools/launch/workspace.mjs';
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

/** `cluster local` is part of the server, so the release's command lines go to this checkout's launcher. */
const THIS_LAUNCHER: Replacement = {
  file: 'e2e/cluster/local-command.ts',
  was: 'cwd: PROJECT, env,',
  now: `cwd: ${JSON.stringify(projectRoot)},
    env: { ...env, STORMGLASS_E2E_SERVER: ${JSON.stringify(relative(projectRoot, SERVER))} },`,
};

/** `backup` and `restore` are part of the server, and the release's own refuse a newer data format. */
const THIS_BACKUP: Replacement = {
  file: 'e2e/contract/waits.long.spec.ts',
  was: "join(import.meta.dirname, '../../apps/server/src/commands/backup-main.ts')",
  now: JSON.stringify(join(projectRoot, 'apps/server/src/commands/backup-main.ts')),
};

const THIS_BACKUP_OF_FILES: Replacement = {
  file: 'e2e/contract/python/files.ts',
  was: "join(import.meta.dirname, '../../../apps/server/src/commands/backup-main.ts')",
  now: THIS_BACKUP.now,
};

/** `init` writes the Python package together with the kit that it speaks to, so both stay the release's. */
const ITS_PYTHON_KIT: Replacement = {
  file: 'apps/cli/src/commands/init.mjs',
  was: "existsSync(fresh) ? readFileSync(fresh) : template('kit/testing.mjs')",
  now: "template('kit/released.mjs')",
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
    for (const replacement of [
      THIS_LAUNCHER,
      THIS_BACKUP,
      THIS_BACKUP_OF_FILES,
      ITS_PYTHON_KIT,
      ...replacements,
    ])
      await replaceIn(folder, replacement);
    await linkToolchain(folder);
    // Or its `init` would build the release's kit over this one.
    await rm(join(folder, 'tools/kit'), { recursive: true });
    await ensureKitBuilt();
    const kit = join(folder, 'apps/cli/template/kit');
    await rename(join(kit, 'testing.mjs'), join(kit, 'released.mjs'));
    // Its examples import the kit in git, and the kit's own tests a fresh one.
    for (const file of [join(kit, 'testing.mjs'), join(folder, BUILT_KIT)])
      await cp(join(projectRoot, BUILT_KIT), file);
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
export const runNodeTests = (
  folder: string,
  file: string,
  env: NodeJS.ProcessEnv,
): Promise<string> => outputOf(['--test', '--test-reporter=tap', file], folder, env);
