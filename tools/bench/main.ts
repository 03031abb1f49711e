/** The entry of `npm run bench` and `npm run evaluate`. The first argument says which. */
import { benchmarks, costs, evaluations, reported } from './runner/benchmarks.ts';
import { reasonOf } from './harness/context.ts';
import { abandonable, type Command, runAndExit } from './harness/runner.ts';
import { refusalsSoFar } from './harness/until-taken.ts';
import { refusalsText } from './report/wording.ts';
import { parseOptions, type Selection, usageOf } from './runner/options.ts';
import { runBenchmark } from './runner/run-benchmark.ts';

function showUsage(mistake?: string): void {
  if (mistake === undefined) return console.log(usageOf(benchmarks));
  console.error(`${mistake}\n\n${usageOf(benchmarks)}`);
  process.exitCode = 2;
}

/** Runs one benchmark in this process, with its own options, and saves nothing. */
const single: Command = async ([name = 'waiting', ...args], signal) => {
  if (name === 'help' || name === '--help') return showUsage();
  const chosen = benchmarks.find((benchmark) => benchmark.name === name);
  if (chosen === undefined) return showUsage(`There is no benchmark "${name}".`);
  const { print } = chosen;
  if (print !== undefined) {
    await abandonable(async () => void (await print(args)))(args, signal);
    for (const sentence of refusalsText(refusalsSoFar())) console.log(sentence);
  } else if ('run' in chosen) {
    const section = await runBenchmark(chosen, { quick: false, args, signal, print: console.log });
    if (section?.status === 'failed') throw new Error(section.reason);
  }
};

const several =
  (selection: Omit<Selection, 'all'>): Command =>
  async (args, signal) => {
    let options;
    try {
      options = parseOptions(args, process.env, { ...selection, all: reported });
    } catch (error) {
      return showUsage(reasonOf(error));
    }
    if (options.help) return showUsage();
    // This loads Vega, for which a single benchmark need not wait.
    const { runSelection } = await import('./runner/run-selection.ts');
    await runSelection(options, signal);
  };

const [script, ...args] = process.argv.slice(2);
if (script === 'evaluate')
  await runAndExit(several({ usual: evaluations, out: 'evaluation' }), args);
else if (args[0] === 'all')
  await runAndExit(several({ usual: costs, out: 'performance' }), args.slice(1));
else await runAndExit(single, args);
