// Decides what a command line runs: which stages, and which of their test files.
import { isTestFile } from './inputs.mjs';
import { isOfARelease, stageGroups, stages } from './stages.mjs';

/** @typedef {import('./stages.mjs').Stage} Stage */
/** @typedef {import('./stages.mjs').Suite} Suite */
/** @typedef {import('./inputs.mjs').Checkout} Checkout */

/**
 * The smallest thing that runs or is left out: a test file, or a whole check.
 *
 * @typedef {object} Part
 * @property {string} id names its stamp
 * @property {string} file empty for a check
 * @property {string} digest of its inputs
 * @property {string} line `:38` where a filter names a line, else empty
 */

/** @typedef {{ stage: Stage, parts: readonly Part[], unchanged: number }} PlannedStage */
/**
 * @typedef {object} Plan
 * @property {Suite} suite
 * @property {boolean} isFiltered
 * @property {boolean} isAll whether the tests of a release run too, and every seed and format in a file
 * @property {boolean} isWholeRelease whether it covers all of `test:long -- --all`, apart from what has passed
 * @property {boolean} showsCosts whether the summary has a long list of the slowest files
 * @property {number} minutes how long the soak starts new stages
 * @property {readonly PlannedStage[]} stages
 */

const SOAK_MINUTES = 60;

const stageNames = [...stages.map(({ name }) => name), ...stageGroups.keys()];

export const USAGE = `Usage: npm test -- [--changed] [STAGE…] [FILTER…]
       npm run test:long -- [--all [--again]] [--changed] [STAGE…] [FILTER…]
       npm run test:soak -- [--minutes ${SOAK_MINUTES}] [STAGE…] [FILTER…]
       npm run test:costs -- [--long] [STAGE…] [FILTER…]

  STAGE      ${stageNames.join(' ')}
  FILTER     a part of a test file's path, perhaps with :LINE; it finds quick and long files alike
  --all      adds the tests that block only a release, as a FILTER does, and implies --changed
  --again    with --all, also runs what has already passed
  --changed  leaves out what has passed with the same inputs
  --minutes  the soak plays rounds with new seeds, and starts no stage after this time`;

/** Lockfile, configuration and this runner: every result depends on them. @param {Checkout} checkout */
const commonInputs = (checkout) =>
  checkout.files.filter(
    (file) => /^(?:[^/]+(?<!\.md)|tools\/test\/.*)$/u.test(file) && !isTestFile(file),
  );

/**
 * A module of the end-to-end tests is an input only of the tests that import it. Otherwise a fix to one
 * story's driver would rerun every contract test. Programs, the configuration and recorded data are found
 * without an import, so they remain inputs of all.
 */
const END_TO_END_MODULE = /^e2e\/.*(?<!-main|\.config)\.ts$/u;

/** @param {Checkout} checkout */
function testDigests(checkout) {
  /** @type {Map<string, string>} */
  const byFolders = new Map();
  /** @param {readonly string[]} folders */
  const digestOfFolders = (folders) => {
    if (folders.includes('.')) return checkout.digestOf(checkout.files);
    const sources = checkout
      .withDependencies(folders)
      .flatMap((folder) => checkout.below(folder))
      .filter((file) => !isTestFile(file) && !END_TO_END_MODULE.test(file));
    return checkout.digestOf([...commonInputs(checkout), ...checkout.withNamedFiles(sources)]);
  };
  /** @param {readonly string[]} testFiles @param {readonly string[]} folders */
  return (testFiles, folders) => {
    const shared = byFolders.get(folders.join()) ?? digestOfFolders(folders);
    byFolders.set(folders.join(), shared);
    return `${shared} ${checkout.digestOf(checkout.withNamedFiles(testFiles))}`;
  };
}

/** @param {string} word */
function filterOf(word) {
  const [, path = '', line = ''] = /^(?:\.\/)?(.*?)(:\d+)?$/u.exec(word) ?? [];
  return { word, path, line };
}

/**
 * @param {readonly string[]} args
 * @returns {{ flags: string[], words: string[], suite: Suite, minutes: number } | string} or what is wrong
 */
function readArguments(args) {
  const all = args.flatMap((arg) => (arg.startsWith('--minutes=') ? arg.split('=') : [arg]));
  const isSoak = all.includes('--soak');
  const known = isSoak
    ? ['--soak', '--minutes']
    : ['--long', '--all', '--again', '--changed', '--costs'];
  const flags = all.filter((arg) => arg.startsWith('-'));
  const unknownFlag = flags.find((flag) => !known.includes(flag));
  if (unknownFlag !== undefined) return `There is no option ${unknownFlag}.`;
  const minutes = flags.includes('--minutes')
    ? Number(all[all.lastIndexOf('--minutes') + 1])
    : SOAK_MINUTES;
  if (!(minutes > 0)) return '--minutes needs a number above 0.';
  const words = all.filter((arg, at) => !arg.startsWith('-') && all[at - 1] !== '--minutes');
  const suite = isSoak ? 'soak' : flags.includes('--long') ? 'long' : 'quick';
  return { flags, words, suite, minutes };
}

/**
 * @param {readonly string[]} args
 * @param {Checkout} checkout
 * @param {ReadonlyMap<string, string>} stamps the digest with which each part last passed
 * @returns {Plan | string} the plan, or why there is none
 */
export function planRun(args, checkout, stamps) {
  const read = readArguments(args);
  if (typeof read === 'string') return read;
  const { flags, words, suite, minutes } = read;
  const named = words.filter((word) => stageNames.includes(word));
  const filters = words.filter((word) => !stageNames.includes(word)).map(filterOf);
  const isFiltered = filters.length > 0;
  /** @type {Suite[]} */
  const suites = isFiltered && suite !== 'soak' ? ['quick', 'long'] : [suite];
  const isAll = flags.includes('--all') || isFiltered || suite !== 'long';
  const testFiles = checkout.files.filter(isTestFile);
  const digestOfTest = testDigests(checkout);

  /** @param {Stage} stage @returns {Part[]} */
  const partsOf = (stage) => {
    const whole = { id: `${suite} ${stage.name}`, file: '', line: '' };
    if (stage.kind === 'build') return isFiltered ? [] : [{ ...whole, digest: '' }];
    if (stage.kind === 'check') {
      const inputs = checkout.files.filter((file) => stage.inputs.test(file));
      return isFiltered && !named.includes(stage.name)
        ? []
        : [{ ...whole, digest: checkout.digestOf(inputs) }];
    }
    return testFiles
      .filter((file) => suites.some((each) => stage.has(file, each, checkout)))
      .filter((file) => isAll || !isOfARelease(stage, file))
      .flatMap((file) => {
        const filter = filters.find(({ path }) => file.includes(path));
        if (isFiltered && filter === undefined) return [];
        const nested = stage.nestedTests?.(file, checkout) ?? [];
        const digest = `${digestOfTest([file, ...nested], stage.folders(file))} ${isAll}`;
        return [{ id: `${suite} ${stage.name} ${file}`, file, digest, line: filter?.line ?? '' }];
      });
  };

  /** @param {Stage} stage */
  const isChosen = ({ name, suites: own }) => {
    if (named.includes(name)) return true;
    const isMeant =
      named.length === 0 || named.some((word) => stageGroups.get(word)?.includes(name));
    return isMeant && suites.some((each) => own.includes(each));
  };
  const chosen = stages
    .filter(isChosen)
    .map((stage) => ({ stage, all: partsOf(stage) }))
    .filter(({ all }) => all.length > 0);
  const files = chosen.flatMap(({ all }) => all.map(({ file }) => file));
  const unmatched = filters.find(({ path }) => !files.some((file) => file.includes(path)));
  if (unmatched !== undefined) {
    const where = named.length > 0 ? ` of ${named.join(', ')}` : '';
    return `${unmatched.word} is no stage, and no test file${where} has it in its path.`;
  }
  const resumes = flags.includes('--all') && !isFiltered && !flags.includes('--again');
  const skipsPassed = flags.includes('--changed') || resumes;
  const planned = chosen.map(({ stage, all }) => {
    const mayBeLeftOut = skipsPassed && stage.kind !== 'build';
    const parts = all.filter(({ id, digest }) => !mayBeLeftOut || stamps.get(id) !== digest);
    return { stage, parts, unchanged: all.length - parts.length };
  });
  const showsCosts = flags.includes('--costs');
  const isWholeRelease = suite === 'long' && flags.includes('--all') && words.length === 0;
  return { suite, isFiltered, isAll, isWholeRelease, showsCosts, minutes, stages: planned };
}

/**
 * The checks and test files of `test:long -- --all` that have not passed with their current inputs.
 *
 * @param {Checkout} checkout
 * @param {ReadonlyMap<string, string>} stamps
 * @returns {string[]} the path of each file, or the name of a check
 */
export function unpassedOfRelease(checkout, stamps) {
  const plan = planRun(['--long', '--all'], checkout, stamps);
  if (typeof plan === 'string') throw new Error(plan);
  return plan.stages
    .filter(({ stage }) => stage.kind !== 'build')
    .flatMap(({ stage, parts }) => parts.map(({ file }) => file || stage.name));
}

/**
 * The plan of each of the soak's rounds after the first.
 *
 * @param {Plan} plan
 * @returns {Plan}
 */
export const laterRoundOf = (plan) => ({
  ...plan,
  stages: plan.stages.filter(({ stage }) => stage.runsOnce !== true),
});

/**
 * The parts that have passed whole. A skipped test has proved nothing, and a failure outside all files may
 * be any file's.
 *
 * @param {readonly Part[]} parts
 * @param {readonly import('./reports.mjs').TestResult[]} results
 */
export function greenParts(parts, results) {
  const unproved = new Set(
    results.filter((test) => test.status !== 'passed').map(({ file }) => file),
  );
  return unproved.has('') ? [] : parts.filter(({ file }) => !unproved.has(file));
}

/**
 * The order of a run: phases, one after the other, each with lanes that run side by side. Checks and builds
 * leave a core idle much of the time, and installing mostly waits, so they get company. In the long suite
 * the builds wait for the unit tests, some of which start a server that serves whatever is built. End-to-end
 * tests get the whole machine.
 *
 * @param {Plan} plan
 * @returns {PlannedStage[][][]}
 */
export function phasesOf({ suite, stages: planned }) {
  /** @param {readonly string[]} names */
  const named = (...names) => planned.filter(({ stage }) => names.includes(stage.name));
  const checks = planned.filter(({ stage }) => stage.kind === 'check');
  const builds = named('studio');
  const shared = [
    [
      [...checks, ...(suite === 'quick' ? builds : []), ...named('sweep', 'install')],
      named('tidy', 'unit'),
    ],
    [named('page'), suite === 'long' ? builds : []],
  ];
  return [...shared, [planned.filter((one) => !shared.flat(2).includes(one))]];
}
