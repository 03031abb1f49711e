/** `npm run evaluate`: runs the evaluations, and writes their page and their JSON. */
import { mkdir, writeFile } from 'node:fs/promises';
import { constants } from 'node:os';
import { dirname, join } from 'node:path';
import { evaluations } from './all.ts';
import { endAllServers } from '../harness/servers.ts';
import { reasonOf } from '../harness/context.ts';
import { updateManual } from '../report/manual.ts';
import { parseOptions, usageOf, type Options } from './options.ts';
import { pageOf } from '../report/page.ts';
import { readReport, type Report } from '../report/report.ts';
import { runEvaluations } from './run-evaluations.ts';

/** Saves the JSON after each evaluation. Returns `undefined` if none was finished. */
async function measure({ chosen, quick, out }: Options): Promise<Report | undefined> {
  const interruption = new AbortController();
  const { signal } = interruption;
  const stop = (exitCode: number, cause: unknown): void => {
    if (signal.aborted) return;
    interruption.abort();
    process.exitCode = exitCode;
    console.error(cause, '\nStopping the servers and removing their data …');
  };
  for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
    process.on(name, () => stop(128 + constants.signals[name], '\nInterrupted.'));
  }
  // This also keeps requests that lose their server in the clean-up from cutting it short.
  process.on('uncaughtException', (error) => stop(1, error));

  let last: Report | undefined;
  try {
    for await (last of runEvaluations(chosen, { quick, signal, print: console.log })) {
      await writeFile(`${out}.json`, `${JSON.stringify(last, undefined, 2)}\n`);
    }
  } finally {
    await endAllServers();
  }
  return last;
}

async function evaluate(options: Options): Promise<void> {
  const { out, from, docs } = options;
  await mkdir(dirname(out), { recursive: true });
  const report = await (from === undefined ? measure(options) : readReport(from));
  if (report === undefined) return;
  await writeFile(`${out}.html`, await pageOf(report));
  console.log();
  for (const section of report.sections) {
    for (const { name, reason } of section.leftOut)
      console.log(`${section.name} left out ${name}: ${reason}`);
    if (section.status === 'failed') {
      console.log(`${section.name} failed: ${section.reason}`);
      process.exitCode ??= 1;
    }
  }
  console.log(`Page:    ${out}.html\nFigures: ${from ?? `${out}.json`}`);
  if (!docs) return;
  const manual = join(import.meta.dirname, '../../../docs/evaluation.md');
  await updateManual(manual, report, evaluations);
  console.log(`Manual:  ${manual}`);
}

function optionsOrExit(): Options {
  try {
    return parseOptions(process.argv.slice(2), process.env, evaluations);
  } catch (error) {
    console.error(`${reasonOf(error)}\n\n${usageOf(evaluations)}`);
    return process.exit(2);
  }
}

const options = optionsOrExit();
try {
  if (options.help) console.log(usageOf(evaluations));
  else await evaluate(options);
} catch (error) {
  console.error(reasonOf(error));
  process.exitCode ??= 1;
}
// An interrupted evaluation may still have timers.
process.exit();
