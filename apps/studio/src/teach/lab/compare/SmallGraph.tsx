/** A run's graph at a step, with each node's last access of the followed key and the versions sent. */
import {
  joinVersions,
  keyThreadsOf,
  type Moment,
  timelineOf,
  type VersionVector,
} from '@stormglass/contract';
import { type DagEdge, type DagNode, topNodeOf } from '@stormglass/core';
import { useMemo } from 'react';
import type { SmallVectors } from '../../../base/clock-glyph/small-vectors.ts';
import { DagGraph } from '../../../base/picture/DagGraph.tsx';
import type { NodeLook } from '../../../base/picture/NodeCard.tsx';
import type { WireLook } from '../../../base/picture/Wires.tsx';
import { labelOfVersion, versionInRun } from '../../../base/run/marks/access-versions.ts';
import { Mark } from '../../../base/run/marks/Mark.tsx';
import { takesEdge } from '../../../base/text/flow-texts.ts';
import { levelWords } from '../../../base/text/levels.ts';
import type { Scene } from '../../../inspect/step/scene.ts';
import type { Graph } from '../play/use-run-graph.ts';
import { markOfAccess } from '../schedule-grid/cells.ts';
import type { Side } from './comparison.ts';
import styles from './Pane.module.css';

/** The version of the followed key that a trigger names, or else the one that its sender could know. */
function versionSentBy(
  { record, index }: Moment,
  { followed = '', threads }: Pick<Scene, 'followed' | 'threads'>,
): VersionVector | undefined {
  if (record.kind !== 'function.triggered') return undefined;
  for (const named of [record.writes ?? {}, record.dependencies]) {
    if (Object.hasOwn(named, followed)) return named[followed];
  }
  const known = (threads[index] ?? []).flatMap(({ version, isOwn }) =>
    isOwn && version !== undefined ? [version] : [],
  );
  return known.length === 0 ? undefined : known.reduce(joinVersions);
}

interface SmallGraphProps {
  readonly graph: Graph;
  readonly run: string;
  readonly side: Side;
  readonly step: number;
  readonly followed: string | undefined;
  /** The numbers of the cards below it, while those show the followed key. */
  readonly vectors: SmallVectors | undefined;
}

export function SmallGraph({
  graph,
  run,
  side: { play, level },
  step,
  followed,
  vectors,
}: SmallGraphProps) {
  const timeline = useMemo(
    () => timelineOf({ invocation: run, events: play.records }),
    [play, run],
  );
  const threads = useMemo(() => keyThreadsOf(timeline, followed), [timeline, followed]);
  const { move, recordsTo = 0, status } = play.steps[step - 1] ?? {};
  const past = timeline.moments.filter(({ isOwn, record }) => isOwn && record.seq <= recordsTo);
  const starts = past
    .map(({ record }) => record)
    .filter((one) => one.kind === 'invocation.started');
  const attempts = new Map(starts.map(({ segment, attempt }) => [segment, attempt]));
  const isKept = (one: {
    readonly segment?: number | undefined;
    readonly attempt: number | undefined;
  }) => one.attempt === attempts.get(one.segment);
  const moments = past.filter(({ record }) => 'attempt' in record && isKept(record));
  const accesses = play.accesses.filter(
    (one) => one.run === run && isKept(one) && one.key === followed && one.step <= step,
  );
  const started = new Set(
    moments.flatMap(({ record }) => (record.kind === 'function.started' ? record.node : [])),
  );
  const current = move?.kind === 'node' && status !== 'skipped' ? topNodeOf(move.node) : undefined;
  const nodeLook = ({ id }: DagNode): NodeLook => {
    const access = accesses.findLast(({ node }) => topNodeOf(node) === id);
    return {
      tone: id === current ? 'on' : started.has(id) ? undefined : 'off',
      time: access && <Mark kind={markOfAccess(play, access)} size={13} isSpoken />,
    };
  };
  const wireLook = ({ from, to }: DagEdge, index: number): WireLook => {
    const trigger = moments.find(
      ({ record }) =>
        record.kind === 'function.triggered' && record.from === from && record.to === to,
    );
    if (trigger?.record.kind !== 'function.triggered' || !takesEdge(trigger.record, index))
      return { isUntaken: true };
    const version = versionSentBy(trigger, { followed, threads });
    const shown = version && versionInRun(timeline, followed ?? '', version);
    return { label: shown && labelOfVersion(timeline, followed ?? '', shown, vectors) };
  };
  return (
    <div className={styles['graph']}>
      <DagGraph
        dag={graph}
        label={`The nodes at this step, at ${levelWords(level)}`}
        focus={current}
        {...{ nodeLook, wireLook }}
      />
    </div>
  );
}
