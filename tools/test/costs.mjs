// The table of what each quick test file costs, in CPU seconds. A house rule holds its sum, so no run fails
// on a slow machine, and whoever adds cost has to take some away.

export const COSTS_FILE = 'tools/tidy/quick-costs.json';
/** Never raise it: five minutes on two cores are 600 s, and installing, checks and builds take the rest. */
export const SUM_MAX_S = 450;
const UNLISTED_S = 1;

/** @typedef {ReadonlyMap<string, number>} Costs */

/** @param {readonly string[]} quickFiles @param {Costs} table */
export const sumOf = (quickFiles, table) =>
  quickFiles.reduce((sum, file) => sum + (table.get(file) ?? UNLISTED_S), 0);

/** @param {readonly string[]} quickFiles @param {Costs} table */
export function costProblems(quickFiles, table) {
  const problems = [...table].flatMap(([file, costS]) => {
    if (!quickFiles.includes(file)) return [`${file} is no quick test file: remove its row.`];
    return Number.isFinite(costS) && costS >= 0 ? [] : [`${file} needs a number of seconds.`];
  });
  const sumS = sumOf(quickFiles, table);
  if (sumS >= SUM_MAX_S) {
    problems.push(
      `the quick tests cost ${sumS.toFixed(0)} CPU seconds, and must stay below ${SUM_MAX_S}. ` +
        `Make some cheaper or move them to the long suite, then run 'npm run test:costs'.`,
    );
  }
  return problems.map((problem) => `${COSTS_FILE}: ${problem}`);
}

/**
 * A file costs what its process has used since the file before.
 *
 * @param {readonly { path: string, pid: number, usedS: number }[]} notes in the order of the files' ends
 * @returns {Costs}
 */
export function costsFromNotes(notes) {
  return new Map(
    notes.map(({ path, pid, usedS }, index) => {
      const before = notes.slice(0, index).findLast((note) => note.pid === pid);
      return [path, usedS - (before?.usedS ?? 0)];
    }),
  );
}

/**
 * End-to-end tests share servers and browsers, so each file gets a part of the whole by its tests' durations.
 *
 * @param {number} usedS
 * @param {readonly { file: string, durationMs: number }[]} results
 * @returns {Costs}
 */
export function shareByDuration(usedS, results) {
  const allMs = results.reduce((sum, { durationMs }) => sum + durationMs, 0);
  /** @type {Map<string, number>} */
  const costs = new Map();
  for (const { file, durationMs } of results) {
    costs.set(file, (costs.get(file) ?? 0) + (usedS * durationMs) / allMs);
  }
  return costs;
}
