/** The command line of `npm run evaluate` and `npm run bench -- all`. */
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { reasonOf } from '../harness/context.ts';
import type { Benchmark } from '../harness/benchmark.ts';

export interface Options {
  readonly help: boolean;
  readonly chosen: readonly Benchmark[];
  readonly quick: boolean;
  /** The path of the page and the JSON, without an extension. */
  readonly out: string;
  readonly from: string | undefined;
  /** Whether to measure only those of `chosen` for which the earlier run has no result. */
  readonly resume: boolean;
  readonly docs: boolean;
}

/** The benchmarks from which a script chooses. */
export interface Selection {
  readonly all: readonly Benchmark[];
  /** The benchmarks that run if none is named. */
  readonly usual: readonly Benchmark[];
  /** The default of `--out`. */
  readonly out: string;
}

export const usageOf = (benchmarks: readonly Pick<Benchmark, 'name' | 'title'>[]): string => `\
npm run bench -- NAME [OPTION …]         prints one benchmark; its options stand at the top of its file
npm run evaluate -- [NAME …] [FLAG …]    saves evaluation.html and .json; by default reads to quiz
npm run bench -- all [NAME …] [FLAG …]   saves performance.html and .json; by default ratios to editor

${benchmarks.map(({ name, title }) => `  ${name.padEnd(13)} ${title}`).join('\n')}

  --evaluate    runs both selections
  --quick       takes fewer measurements
  --out FILE    writes the page there, and the JSON beside it
  --from FILE   draws the JSON of an earlier run, and measures only the named benchmarks again
  --resume      keeps the results of the last run, and measures only those that failed or are missing
  --docs        also puts the results into docs/results/evaluation.md

Missing contestants are installed into .cache/contestants.`;

function parse(args: readonly string[]) {
  try {
    return parseArgs({
      args: [...args],
      allowPositionals: true,
      options: {
        help: { type: 'boolean', short: 'h', default: false },
        quick: { type: 'boolean', default: false },
        resume: { type: 'boolean', default: false },
        evaluate: { type: 'boolean', default: false },
        docs: { type: 'boolean', default: false },
        out: { type: 'string' },
        from: { type: 'string' },
      },
    });
  } catch (error) {
    // Node continues with advice about positional arguments, which does not apply.
    throw new Error(`${reasonOf(error).split('. ')[0]}.`, { cause: error });
  }
}

/** Throws with a message for the user. */
export function parseOptions(
  args: readonly string[],
  env: NodeJS.ProcessEnv,
  { all, usual, out: usualOut }: Selection,
): Options {
  const { values, positionals } = parse(args);
  const words = positionals.flatMap((word) => word.toLowerCase().split(',')).filter(Boolean);
  const known = new Set(['help', 'all', ...all.map(({ name }) => name)]);
  const unknown = words.find((word) => !known.has(word));
  if (unknown !== undefined)
    throw new Error(`There is no benchmark "${unknown}" with results to save.`);
  const isAll = words.length === 0 || words.includes('all');
  // npm runs scripts in the project's root, wherever the command was typed.
  const typed = (path: string): string => resolve(env['INIT_CWD'] ?? '.', path);
  const out = (values.out ?? values.from ?? usualOut).replace(/\/$/u, `/${usualOut}`);
  return {
    help: values.help || words.includes('help'),
    chosen: (isAll && !values.evaluate ? usual : all).filter(({ name }) =>
      isAll ? values.from === undefined || values.resume : words.includes(name),
    ),
    // Without the `--` before it, npm takes the flag and passes it on as a variable.
    quick: values.quick || env['npm_config_quick'] === 'true',
    resume: values.resume,
    docs: values.docs,
    out: typed(out.replace(/\.(?:html|json)$/u, '')),
    from: values.from === undefined ? undefined : typed(values.from),
  };
}
