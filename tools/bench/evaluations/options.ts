/** The command line of `npm run evaluate`. */
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { reasonOf } from '../harness/context.ts';
import type { Evaluation } from '../harness/evaluation.ts';

export interface Options {
  readonly help: boolean;
  readonly chosen: readonly Evaluation[];
  readonly quick: boolean;
  /** The path of the page and the JSON, without an extension. */
  readonly out: string;
  readonly from: string | undefined;
  /** Whether to measure only those of `chosen` for which the earlier run has no result. */
  readonly resume: boolean;
  readonly docs: boolean;
}

export const usageOf = (evaluations: readonly Evaluation[]): string => `\
npm run evaluate -- [NAME …] [--quick] [--out FILE] [--from FILE] [--resume] [--docs]

Runs the evaluations of Cloudburst and Anna, and four of our own, beside other systems, and writes
evaluation.html and evaluation.json. Missing contestants are installed into .cache/contestants.
Without a name, all run:

${evaluations.map(({ name, title }) => `  ${name.padEnd(13)} ${title}`).join('\n')}

  --quick       takes fewer measurements
  --out FILE    writes the page there, and the JSON beside it
  --from FILE   draws the JSON of an earlier run, and measures only the named evaluations again
  --resume      keeps the results of the last run, and measures only those that failed or are missing
  --docs        also puts the results into docs/results/evaluation.md;
                with names, only theirs`;

function parse(args: readonly string[]) {
  try {
    return parseArgs({
      args: [...args],
      allowPositionals: true,
      options: {
        help: { type: 'boolean', short: 'h', default: false },
        quick: { type: 'boolean', default: false },
        resume: { type: 'boolean', default: false },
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
  evaluations: readonly Evaluation[],
): Options {
  const { values, positionals } = parse(args);
  const words = positionals.flatMap((word) => word.toLowerCase().split(',')).filter(Boolean);
  const known = new Set(['help', 'all', ...evaluations.map(({ name }) => name)]);
  const unknown = words.find((word) => !known.has(word));
  if (unknown !== undefined) throw new Error(`There is no evaluation "${unknown}".`);
  const isAll = words.length === 0 || words.includes('all');
  // npm runs scripts in the project's root, wherever the command was typed.
  const typed = (path: string): string => resolve(env['INIT_CWD'] ?? '.', path);
  const out = (values.out ?? values.from ?? 'evaluation').replace(/\/$/u, '/evaluation');
  return {
    help: values.help || words.includes('help'),
    chosen: evaluations.filter(({ name }) =>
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
