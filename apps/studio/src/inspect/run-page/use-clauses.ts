/** The words for what the shown run did, as a list has them. */
import { summaryOf } from '@stormglass/contract';
import { sinksOf } from '@stormglass/core';
import { useMemo } from 'react';
import { useRun } from '../../base/backend/run-store.ts';
import { sentenceOf } from '../../base/blocks/sentence.ts';
import { type Clause, clausesOf } from '../../base/text/summary-words.ts';
import type { RunPage } from './use-run-page.ts';

export function useClauses({ record, waits }: RunPage): readonly Clause[] {
  const records = useRun((run) => run.records);
  const summary = useMemo(() => summaryOf(records), [records]);
  const answers = summary.resumed.flatMap(
    ({ node }) =>
      waits?.ended.findLast((one) => one.node === node && one.invocation === record.invocation)
        ?.answer ?? [],
  );
  return clausesOf({ ...summary, answers });
}

/** The result of a last block only repeats what the clauses say. */
export function tellsResult(
  { program: { dag, functions } }: RunPage,
  clauses: readonly Clause[],
): boolean {
  if (dag === undefined || clauses.length === 0) return true;
  const sinks = new Set(sinksOf(dag));
  return dag.nodes.some((node) => sinks.has(node.id) && !sentenceOf(node, { ...dag, functions }));
}
