/**
 * The counted steps of the loads, and how they are held to their budgets.
 */
export const BUDGETS_FILE = new URL('budgets.json', import.meta.url);

/** For one call. Messages and bytes are those between the server and the worker. */
export type Figures = Readonly<Record<'calls' | 'messages' | 'logEntries' | 'bytes', number>>;

export interface Counts {
  readonly loads: Record<string, Figures>;
  /** The calls of each function, with a column for each load. They only explain a change. */
  readonly functions: Record<string, number[]>;
}

/** The factor by which each figure may exceed its budget. */
const GROWTH_MAX: Figures = { calls: 1.05, messages: 1, logEntries: 1, bytes: 1.05 };
/** A gain is locked in once a figure has fallen to this share of its budget. */
const GAIN_SHARE = 0.9;
const FUNCTIONS_SHOWN = 15;

/** As the formatter would write it, with one line for each load and function. */
export function textOfCounts({ loads, functions }: Counts): string {
  const rowOf = ([name, row]: [string, object]): string => {
    const text = JSON.stringify(row)
      .replaceAll(/[,:]/gu, '$& ')
      .replace(/^\{(.*)\}$/u, '{ $1 }');
    return `    ${JSON.stringify(name)}: ${text}`;
  };
  const sorted = Object.entries(functions).toSorted(([a], [b]) => (a < b ? -1 : 1));
  const [ofLoads, ofFunctions] = [Object.entries(loads), sorted].map((rows) =>
    rows.map(rowOf).join(',\n'),
  );
  return `{\n  "loads": {\n${ofLoads}\n  },\n  "functions": {\n${ofFunctions}\n  }\n}\n`;
}

function grownFunctions(budgets: Counts, counts: Counts, column: number): string[] {
  return Object.entries(counts.functions)
    .map(([name, row]) => ({ name, by: row[column]! - (budgets.functions[name]?.[column] ?? 0) }))
    .filter(({ by }) => by > 0)
    .toSorted((a, b) => b.by - a.by)
    .slice(0, FUNCTIONS_SHOWN)
    .map(({ name, by }) => `  +${by} ${name}`);
}

/** One line for each figure that is off its budget, followed by the functions that have grown. */
export function deviationsOf(budgets: Counts, counts: Counts): string[] {
  return Object.entries(counts.loads).flatMap(([load, figures], column) => {
    const budget = budgets.loads[load];
    if (budget === undefined) return [`${load} has no budget`];
    const names = Object.keys(GROWTH_MAX) as (keyof Figures)[];
    const grown = names.filter((name) => figures[name] > budget[name] * GROWTH_MAX[name]);
    const fallen = names.filter((name) => figures[name] <= budget[name] * GAIN_SHARE);
    const lineOf = (verb: string) => (name: keyof Figures) =>
      `${load}: ${name} ${verb} from ${budget[name]} to ${figures[name]}`;
    return [
      ...fallen.map(lineOf('fell')),
      ...grown.map(lineOf('rose')),
      ...(grown.length > 0 ? grownFunctions(budgets, counts, column) : []),
    ];
  });
}
