/**
 * The versions that a result took along its edge. The label is that of the key in the conflict's caption, so
 * that one can follow each write to where they meet. The tooltip has all keys.
 */
import type { NodeRun } from '@stormglass/contract';
import type { NodePlace } from '@stormglass/core';
import { useViewportStore } from '@xyflow/react';
import { leadingConflictOf, useRunConflicts } from '../../../base/backend/run-conflicts.ts';
import { WireLabel } from '../../../base/graph/WireLabel.tsx';
import { versionTextInRun } from '../../../base/run/marks/access-versions.ts';
import { carriedBy, carriedText } from '../../../base/run/marks/carried-versions.ts';

/** The zoom is rounded, so that a gesture does not draw every label on every frame. */
const ZOOM_STEPS = 50;

interface EdgeVersionsProps {
  readonly trigger: NodeRun['triggers'][number];
  readonly start: NodePlace;
  readonly end: NodePlace;
}

export function EdgeVersions({ trigger, start, end }: EdgeVersionsProps) {
  const key = useRunConflicts(({ conflicts }) => leadingConflictOf(conflicts)?.moment.key);
  const carried = carriedBy(trigger);
  const timeline = useRunConflicts((state) => state.timeline);
  const version = key === undefined ? undefined : versionTextInRun(timeline, key, carried.get(key));
  const zoom = useViewportStore(({ transform }) =>
    version === undefined ? 1 : Math.min(1, Math.ceil(transform[2] * ZOOM_STEPS) / ZOOM_STEPS),
  );
  if (carried.size === 0) return null;
  return (
    <>
      <title>{carriedText(trigger)}</title>
      {version !== undefined && (
        <WireLabel version={version} start={start} end={end} scale={1 / zoom} />
      )}
    </>
  );
}
