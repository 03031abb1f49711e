/** The overview of the shown run, with the way to run it again. */
import type { DagName } from '@stormglass/core';
import { useRun } from '../../base/backend/run-store.ts';
import { Rerun } from '../../base/run/again/Rerun.tsx';
import { RunAgain } from '../../base/run/again/RunAgain.tsx';
import { RunOverview } from '../../base/run/result/RunOverview.tsx';

export function RunPanel({ dag }: { readonly dag: DagName | undefined }) {
  const record = useRun((run) => run.outcome);
  return (
    <RunOverview
      dag={dag}
      action={
        record && (
          <>
            <Rerun run={record} size="small" />
            <RunAgain run={record} />
          </>
        )
      }
    />
  );
}
