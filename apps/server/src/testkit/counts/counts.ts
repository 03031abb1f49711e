/**
 * The messages, log entries and bytes of one call of each load, and their budgets.
 */
export const BUDGETS_FILE = new URL('budgets.json', import.meta.url);

/** For one call. Messages and bytes are those between the server and the worker. */
export type Figures = Readonly<Record<'messages' | 'logEntries' | 'bytes', number>>;

/** By load. */
export type Counts = Record<string, Figures>;

/** The factor by which each figure may exceed its budget. */
const GROWTH_MAX = [
  ['messages', 1],
  ['logEntries', 1],
  ['bytes', 1.05],
] as const;

/** As the formatter would write it, with one line for each load. */
export function textOfCounts(counts: Counts): string {
  const rows = Object.entries(counts).map(
    ([load, { messages, logEntries, bytes }]) =>
      `  "${load}": { "messages": ${messages}, "logEntries": ${logEntries}, "bytes": ${bytes} }`,
  );
  return `{\n${rows.join(',\n')}\n}\n`;
}

/** One line for each figure that is over its budget. */
export function excessesOf(budgets: Counts, counts: Counts): string[] {
  return Object.entries(counts).flatMap(([load, figures]) => {
    const budget = budgets[load];
    if (budget === undefined) return [`${load} has no budget`];
    return GROWTH_MAX.filter(([name, factor]) => figures[name] > budget[name] * factor).map(
      ([name]) => `${load}: ${name} rose from ${budget[name]} to ${figures[name]}`,
    );
  });
}
