/** The picture with the lower floors of the shown run, in Edit and on a run's page. */
import { claimKeysOf } from '@stormglass/contract';
import { type ReactNode, useMemo } from 'react';
import { shownStatus, useRun } from '../backend/run-store.ts';
import { checkpointedNodes } from '../run/marks/committed-nodes.ts';
import { Picture } from './Picture.tsx';
import type { runFloorParts } from './run-floor-parts.ts';
import { useRunConflicts } from '../backend/run-conflicts.ts';
import { lazyComponent } from '../ui/lazy-component.ts';
import { Suspense } from '../ui/Suspense.tsx';
import { useMergedRuns } from './merged-runs-store.ts';

const MergedFloors = lazyComponent(async () => (await import('./MergedFloors.tsx')).MergedFloors);

interface RunPictureProps {
  readonly className?: string | undefined;
  readonly grows?: boolean;
  /** `undefined` while they load. */
  readonly parts: typeof runFloorParts | undefined;
  /** In Edit the floors appear only once a run has touched a key. */
  readonly inEdit?: 'strips' | 'foldable';
  readonly children: ReactNode;
}

export function RunPicture({ className, grows, parts, inEdit, children }: RunPictureProps) {
  const nodes = useRun((run) => run.nodes);
  const records = useRun((run) => run.records);
  const hasRun = useRun(({ invocation }) => invocation !== undefined);
  const isCommitted = useRun(
    (run) => shownStatus(run) === 'succeeded' && run.outcome?.isDryRun !== true,
  );
  const timeline = useRunConflicts((state) => state.timeline);
  const floors = useMemo(() => {
    if (parts === undefined) return { caches: [], store: [] };
    const saved = checkpointedNodes(records);
    return parts.floorsOfRun(
      [...nodes.values()],
      ({ node }) => isCommitted || saved.has(node),
      timeline,
      claimKeysOf(records),
    );
  }, [parts, nodes, records, isCommitted, timeline]);
  const hasKeys = floors.store.length > 0 || floors.caches.some(({ held = [] }) => held.length > 0);
  const merged = useMergedRuns();
  const isTraced = records.length > 0;
  return (
    <Picture
      className={className}
      floors={inEdit === undefined ? 'strips' : hasKeys && !merged ? inEdit : 'none'}
      below={
        merged &&
        inEdit && (
          <Suspense>
            <MergedFloors merged={merged} />
          </Suspense>
        )
      }
      grows={grows}
      Lower={parts?.LowerFloors}
      {...floors}
      countsKeys
      noCaches={
        isTraced
          ? 'No key was read or written.'
          : `${hasRun ? 'A traced' : 'A'} run shows its reads here.`
      }
      noKeys={isTraced ? 'Nothing went to the store.' : 'Misses and commits arrive here.'}
    >
      {children}
    </Picture>
  );
}
