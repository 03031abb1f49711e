/**
 * The field `summary` of the runs in a list.
 */
import type { RunSummary } from '@stormglass/contract';
import { jsonOrNothing, type RunRecord } from '@stormglass/control';
import { type Dag, waitChoicesOf } from '@stormglass/core';
import { loadGraph } from './run-program.ts';
import type { ServerContext } from './server-context.ts';

async function dagsOf({ catalog }: ServerContext, run: RunRecord): Promise<readonly Dag[]> {
  const subDags = await Promise.all(
    run.program.subDags.map((reference) => catalog.dags.version(reference)),
  );
  const dag = {
    ...(await loadGraph(catalog, run)),
    name: run.program.name,
    version: run.program.version,
  };
  return [dag, ...subDags.filter((subDag) => subDag !== undefined)];
}

/** In the order of the runs; `undefined` where the history has no trace. */
export async function loadRunSummaries(
  context: ServerContext,
  runs: readonly RunRecord[],
): Promise<readonly (RunSummary | undefined)[]> {
  const traced = (await context.runs.summariesOf(runs)) ?? [];
  const dagsByProgram = new Map<string, readonly Dag[]>();
  const summaries: (RunSummary | undefined)[] = [];
  for (const [at, run] of runs.entries()) {
    const tracedRun = traced[at];
    if (tracedRun === undefined) continue;
    const { resumed, ...facts } = tracedRun;
    const program = run.draft === undefined ? run.program.text : run.id;
    // A list has no draft, so a draft's answers have no labels.
    if (resumed.length > 0 && run.draft === undefined && !dagsByProgram.has(program))
      dagsByProgram.set(program, await dagsOf(context, run));
    const dags = dagsByProgram.get(program) ?? [];
    const answers = resumed.flatMap(
      ({ node, result }) =>
        waitChoicesOf(dags, node, () => undefined).labelOf(jsonOrNothing(result)) ?? [],
    );
    summaries[at] = { answers, ...facts };
  }
  return summaries;
}
