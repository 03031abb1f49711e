/** Live on a projector. Its one point is the share of reads that the caches answer. */
import { getDag } from '@stormglass/client';
import type { DagDetail, DagTraffic } from '@stormglass/contract';
import { useEffect, useMemo, useState } from 'react';
import { useBackend } from '../../base/backend/backend.ts';
import { useRequest } from '../../base/backend/queries.ts';
import { usePresenting } from '../../base/page/use-presenting.ts';
import { MarkPlayer } from '../../base/dag-picture/mark-player.ts';
import { useMayMove } from '../../base/dag-picture/Motion.tsx';
import { ReadBar } from '../../base/run/marks/ReadBar.tsx';
import { countText } from '../../base/text/format-amount.ts';
import { useTraffic } from '../../base/traffic/traffic-store.ts';
import { Mark } from '../../base/ui/Mark.tsx';
import { usePageTitle } from '../../base/ui/use-page-title.ts';
import { isSampled, rateText } from '../../inspect/live/figures.ts';
import { defaultKeyOf, prefixOf, storeText } from '../../inspect/live/key-versions.ts';
import { mediansOf } from '../../inspect/live/spared-text.ts';
import { TrafficPicture } from '../../inspect/live/TrafficPicture.tsx';
import { useFigures } from '../../inspect/live/use-figures.ts';
import { hitsOf, type NodePlace, placesOf, runRateOf, withoutWrites } from './live-view.ts';
import { LIVE_QUESTION } from './LiveOpening.tsx';
import { ProjectorSlide } from './ProjectorSlide.tsx';
import { CacheCard, StoreTile } from '../../base/caches-and-store/Cards.tsx';
import { Floors } from '../../base/caches-and-store/Floors.tsx';
import { valuesOf } from '../../base/dag-picture/run-floors.tsx';
import styles from './Projector.module.css';

const NO_DRAFT = { isOpen: false, isDraft: false };
const SPAN_SECONDS = 60;
const CACHES_MAX = 4;
const TILES_MAX = 2;
/** The size of the functions' floor at 1280 × 720. Wires are drawn in it, and stretch with the floor. */
const FLOOR = { width: 1_224, height: 324 };

function wireOf(from: NodePlace, to: NodePlace): string {
  const [start, end] = [from.x + from.width / 2, to.x - to.width / 2];
  const [x1, x2, middle] = [start, end, (start + end) / 2].map((x) => (x * FLOOR.width) / 100);
  const [y1, y2] = [from.y, to.y].map((y) => (y * FLOOR.height) / 100);
  return `M${x1} ${y1}C${middle} ${y1} ${middle} ${y2} ${x2} ${y2}`;
}

function useMarks(sample: DagTraffic['sample']) {
  const [picture, attach] = useState<HTMLElement | null>(null);
  const player = useMemo(() => picture && new MarkPlayer(picture), [picture]);
  const mayMove = useMayMove();
  useEffect(() => () => player?.stop(), [player]);
  useEffect(() => {
    if (mayMove) player?.play(withoutWrites(sample ?? []));
    else player?.stop();
  }, [player, sample, mayMove]);
  return attach;
}

interface PictureProps {
  readonly dag: DagDetail;
  readonly places: ReadonlyMap<string, NodePlace>;
  readonly traffic: DagTraffic | undefined;
}

function SlidePicture({ dag, places, traffic }: PictureProps) {
  const attach = useMarks(traffic?.sample);
  const { nodes = [], caches = [], keys = [] } = traffic ?? {};
  const prefix = prefixOf(keys);
  const tiles = [...new Set([defaultKeyOf(keys) ?? [], keys].flat())].slice(0, TILES_MAX);
  return (
    <div ref={attach} className={styles['live']} data-testid="picture">
      <div className={styles['functions']} role="group" aria-label="Functions">
        <svg
          viewBox={`0 0 ${FLOOR.width} ${FLOOR.height}`}
          preserveAspectRatio="none"
          data-layer="runs"
          aria-hidden
        >
          {dag.edges.map(({ from, to }, at) => {
            const [start, end] = [places.get(from), places.get(to)];
            return (
              start && end && <path key={at} d={wireOf(start, end)} data-wire={`${from} ${to}`} />
            );
          })}
        </svg>
        {[...places].map(([id, { x, y, width }]) => {
          const reads = hitsOf(nodes.filter((node) => node.id === id));
          return (
            <div
              key={id}
              style={{ left: `${x}%`, top: `${y}%`, width: `${width}%` }}
              data-node={id}
              data-testid={`live-node-${id}`}
            >
              <p>
                <b className="ellipsis">{id}</b> {reads && <span>{reads.share} hits</span>}
              </p>
              {reads && (
                <ReadBar
                  shares={[
                    { kind: 'hit', count: reads.hits },
                    { kind: 'miss', count: reads.misses },
                  ].filter(({ count }) => count > 0)}
                />
              )}
            </div>
          );
        })}
        <p className={styles['legend']}>
          <i /> run <Mark kind="hit" /> hit <Mark kind="miss" /> miss
        </p>
      </div>
      <Floors
        className={styles['floors']}
        form="strips"
        caches={caches
          .toSorted((a, b) => a.worker.localeCompare(b.worker, 'en', { numeric: true }))
          .map(({ worker, ...counts }) => {
            const reads = hitsOf([counts]);
            return (
              <CacheCard
                key={worker}
                worker={worker}
                title={caches.length > TILES_MAX ? worker : undefined}
                rows={[]}
              >
                <span>
                  {reads ? (
                    <>
                      <strong>{reads.share}</strong> hits
                    </>
                  ) : (
                    'no reads'
                  )}
                </span>
              </CacheCard>
            );
          })}
        store={tiles.map((tile) => (
          <StoreTile
            key={tile.key}
            name={tile.key}
            label={<code>{tile.key.slice(prefix.length)}</code>}
            {...valuesOf(storeText(tile) ?? tile.store?.preview)}
          />
        ))}
      />
      <svg className={styles['marks']} data-layer="trips" aria-hidden />
    </div>
  );
}

function Words({ name, traffic }: { readonly name: string; readonly traffic: DagTraffic }) {
  const rate = runRateOf(traffic);
  const medians = mediansOf(traffic.spared);
  return (
    <>
      The DAG <code>{name}</code>{' '}
      {rate > 0
        ? `runs on this server, ${rateText(rate) === '1' ? 'once' : `${rateText(rate)} times`} a second.`
        : `has had ${traffic.runs > 0 ? countText(traffic.runs, 'run') : 'no run'} on this server in the last minute.`}{' '}
      {medians && (
        <>
          A median hit takes <b>{medians.hit}</b>, and a miss <b>{medians.miss}</b>.
        </>
      )}
    </>
  );
}

export function LiveSlide({ name }: { readonly name: string }) {
  const backend = useBackend();
  const { value: dag, problem } = useRequest(['live DAG', name], () => getDag(backend, name));
  const figures = useFigures({ kind: 'dag', name }, SPAN_SECONDS, NO_DRAFT);
  const { traffic } = figures;
  usePresenting();
  usePageTitle(`Traffic of ${name}`);
  const failure = problem ?? figures.problem;
  const reads = traffic && hitsOf(traffic.nodes, traffic.spared?.misses);
  const places = dag && (traffic?.caches?.length ?? 0) <= CACHES_MAX ? placesOf(dag) : undefined;
  const sent = useTraffic();
  const isWaiting = !traffic?.runs && !sent?.failed && sent?.status !== 'ended';
  const withoutReads = traffic?.judged ? 'No counted run has read a key' : LIVE_QUESTION;
  return (
    <ProjectorSlide
      figure={reads && `${isSampled(traffic) ? 'About ' : ''}${reads.share}`}
      headline={reads ? 'of the reads never leave their worker' : withoutReads}
      origin="Real runs"
      text={
        failure ? (
          <b role="alert">{failure.detail}</b>
        ) : traffic && !isWaiting ? (
          <Words {...{ name, traffic }} />
        ) : (
          <>
            Waiting for runs of the DAG <code>{name}</code>, on this server…
          </>
        )
      }
      isBusy={traffic === undefined && failure === undefined}
    >
      {dag &&
        (places ? (
          <SlidePicture {...{ dag, places, traffic }} />
        ) : (
          <TrafficPicture
            className={styles['large']}
            dag={dag}
            traffic={traffic}
            followed={defaultKeyOf(traffic?.keys ?? [])}
          />
        ))}
    </ProjectorSlide>
  );
}
