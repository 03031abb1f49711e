/** The verdict on the run that the page shows. */
import { sinksOf } from '@stormglass/core';
import { useMemo } from 'react';
import { useRun } from '../../base/backend/run-store.ts';
import { sentenceOf } from '../../base/blocks/sentence.ts';
import { runVerdictOf } from '../../base/run/run-verdict.ts';
import type { RunPage } from './use-run-page.ts';

export function useVerdict({ record, marks, program: { dag, functions } }: RunPage) {
  const nodes = useRun((run) => run.nodes);
  const records = useRun((run) => run.records);
  return useMemo(() => {
    const program = dag && { ...dag, functions };
    const run = { status: record.status, summary: undefined, outcome: record, nodes, records };
    const verdict = runVerdictOf({ ...run, marks, program });
    const { requests = [], written = [] } = verdict.kind === 'done' ? verdict.operations : {};
    // The result of a last block only repeats what the block has done.
    const endsInCode = (id: string) =>
      program?.nodes.some((node) => node.id === id && !sentenceOf(node, program));
    const tellsResult =
      program === undefined ||
      requests.length + written.length === 0 ||
      sinksOf(program).some(endsInCode);
    return { verdict, tellsResult, block: verdict.kind === 'failed' ? verdict.block : undefined };
  }, [record, marks, dag, functions, nodes, records]);
}
