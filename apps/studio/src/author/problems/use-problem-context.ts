/** The context of the open document's problems. */
import { type ApiResult, listDags } from '@stormglass/client';
import type { DagDetail } from '@stormglass/contract';
import { useMemo } from 'react';
import { useBackend } from '../../base/backend/backend.ts';
import { useRequest } from '../../base/backend/queries.ts';
import { deferredModule } from '../../base/ui/deferred-module.ts';
import { useFromSketch } from '../drawing/use-drawing.ts';
import { useDrawnTriggers } from '../triggers/use-drawn-triggers.ts';
import { useRollbacks } from '../triggers/use-rollbacks.ts';
import type { ProblemContext } from './context.ts';

const useOutsideWarnings = deferredModule(() => import('./outside-warnings.ts'));

export function useProblemContext(): ProblemContext {
  const [backend, rollbacks, { drawn }] = [useBackend(), useRollbacks(), useDrawnTriggers()];
  const { hasBlocks, resumes } = useFromSketch(({ drawing }) => ({
    hasBlocks: drawing.hasBlocks,
    resumes: drawing.cardById.values().some(({ kind }) => kind === 'resume'),
  }));
  const { value: dags = [] } = useRequest(
    ['DAGs to resume', resumes],
    async (): Promise<ApiResult<readonly DagDetail[]>> =>
      resumes ? listDags(backend) : { ok: true, value: [] },
  );
  const triggers = drawn.flatMap(({ trigger, state }) => (state === 'deleted' ? [] : trigger));
  const checkOutside = useOutsideWarnings(hasBlocks)?.outsideCheckOf({ triggers, dags });
  return useMemo(() => ({ ...rollbacks, checkOutside }), [rollbacks, checkOutside]);
}
