/**
 * A DAG's traffic in the picture: figures on the nodes, keys on the lower floors, and sampled runs in
 * motion.
 */
import type { DagTraffic, TrafficKey } from '@stormglass/contract';
import type { DagNode } from '@stormglass/core';
import { DagGraph } from '../../base/dag-picture/DagGraph.tsx';
import { Motion } from '../../base/dag-picture/Motion.tsx';
import type { NodeLook } from '../../base/dag-picture/NodeCard.tsx';
import { LowerFloors } from '../../base/dag-picture/LowerFloors.tsx';
import { Picture } from '../../base/dag-picture/Picture.tsx';
import { slowestOf } from '../../base/dag-picture/slowest.ts';
import type { ShownDag } from '../../base/dag-picture/use-drawing.ts';
import { ReadBar } from '../../base/run/marks/ReadBar.tsx';
import { FigureLink, HasLinks } from './FigureLink.tsx';
import { isSampled, rateText } from './figures.ts';
import { type CalledNode, callsAlong, nodeFiguresOf, suspendedOf } from './node-figures.ts';
import { floorsOfTraffic } from './traffic-floors.tsx';
import { sparedText } from './spared-text.ts';
import styles from './Live.module.css';

interface TrafficPictureProps {
  /** Gives the picture its height. */
  readonly className?: string | undefined;
  readonly dag: ShownDag;
  /** Absent until the first figures have come. */
  readonly traffic: DagTraffic | undefined;
  readonly followed: TrafficKey | undefined;
  /** The node that no longer loses updates. */
  readonly repaired?: string | undefined;
  /** A recording. This server has none of its runs and keys, so nothing is a link. */
  readonly isReplay?: boolean;
}

function Reads({
  figures,
  isReplay,
}: {
  readonly figures: CalledNode;
  readonly isReplay: boolean;
}) {
  const { rate, bar, hits, stale } = figures;
  return (
    <div className={styles['reads']}>
      <div
        role={bar.length > 0 ? 'group' : undefined}
        aria-label={bar.map(({ text }) => text).join(', ') || undefined}
      >
        <ReadBar shares={isReplay ? bar.map(({ kind, count }) => ({ kind, count })) : bar} />
      </div>
      <p>
        <FigureLink figure={hits ?? { text: 'no reads' }} part="hits" />
        {stale === undefined ? (
          <FigureLink figure={rate} part="rate" title="Calls a second, over the last five seconds">
            {rate.text}/s
          </FigureLink>
        ) : (
          <FigureLink figure={stale} part="stale" />
        )}
      </p>
    </div>
  );
}

const TITLES = {
  live: { title: 'Times are p95' },
  replay: {
    title: 'A replay. Dots are runs',
    cachesTitle: 'A hit is a short trip',
    storeTitle: 'A miss continues to here',
  },
};

export function TrafficPicture(props: TrafficPictureProps) {
  const { className, dag, traffic, followed, repaired, isReplay = false } = props;
  const counted = new Map(traffic?.nodes.map((node) => [node.id, node]));
  const slowest = slowestOf(dag.nodes, ({ id, wait }) => {
    const p95Ms = wait === undefined ? counted.get(id)?.p95Ms : undefined;
    return p95Ms === undefined ? undefined : 1_000 * p95Ms;
  });
  const isSettled = traffic?.settled !== undefined && traffic.settled === traffic.failed;
  const isFailing = ({ id }: DagNode) => {
    const { errors = 0, lostUpdates } = counted.get(id) ?? {};
    return (errors > 0 && !isSettled) || lostUpdates !== undefined;
  };
  const nodeLook = (node: DagNode): NodeLook => {
    const { id } = node;
    const figures = traffic && nodeFiguresOf(traffic, id);
    const called = figures?.status === 'called' ? figures : undefined;
    const suspended = traffic && suspendedOf(traffic, id);
    return {
      testId: `live-node-${id}`,
      tone: isFailing(node) ? 'bad' : node === slowest ? 'warn' : undefined,
      time: called?.p95 && (
        <FigureLink figure={called.p95} part="p95" title="95 of 100 calls took at most this long" />
      ),
      rows:
        figures?.status === 'called' ? (
          <Reads figures={figures} isReplay={isReplay} />
        ) : (
          <p className={styles['reads']}>{figures?.text}</p>
        ),
      badge: (
        <>
          {node === slowest && <span data-part="slowest">slowest</span>}
          {suspended && (
            <FigureLink
              figure={suspended}
              part="suspended"
              title="Runs that are suspended here now"
            />
          )}
          {called?.errors && (
            <FigureLink figure={called.errors} part={isSettled ? 'settled' : 'errors'} />
          )}
          {called?.lost && (
            <FigureLink figure={called.lost} part="lost" title={called.lost.title} />
          )}
          {id === repaired && <span data-part="repaired">0 lost</span>}
        </>
      ),
    };
  };
  const {
    caches = [],
    store = [],
    prefix = '',
  } = traffic ? floorsOfTraffic(traffic, followed, !isReplay) : {};
  return (
    <HasLinks value={!isReplay}>
      <Picture
        Lower={LowerFloors}
        className={className}
        caches={caches}
        store={store}
        storeTitle={
          prefix === '' ? undefined : (
            <>
              Keys under <code>{prefix}</code>
            </>
          )
        }
        {...TITLES[isReplay ? 'replay' : 'live']}
        noCaches={
          traffic &&
          (traffic.untraced > 0
            ? 'Only a traced run tells which keys it read.'
            : 'No counted run has read a key.')
        }
        cachesNote={(traffic && sparedText(traffic.spared, isSampled(traffic))) ?? ''}
        noKeys={traffic && 'The most read keys show here.'}
        corner={<Motion sample={traffic?.sample} isReplay={isReplay} />}
      >
        <DagGraph
          dag={dag}
          label="The traffic of each node"
          rowsHeight={42}
          focus={(dag.nodes.find(isFailing) ?? slowest)?.id}
          nodeLook={nodeLook}
          wireLook={(edge, index) => {
            const { calls, callsPerSecond } = traffic ? callsAlong(traffic, edge, index) : {};
            return {
              isUntaken: calls === 0 && (traffic?.judged ?? 0) > 0,
              title:
                callsPerSecond === undefined
                  ? undefined
                  : `${rateText(callsPerSecond)} calls a second`,
            };
          }}
        />
      </Picture>
    </HasLinks>
  );
}
