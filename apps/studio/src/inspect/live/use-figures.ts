/** The figures that the Live view shows: of all published runs, of the newest versions, or of the draft. */
import { type DagTraffic, TRAFFIC_SECONDS_MAX, type TrafficSelection } from '@stormglass/contract';
import { useEffect, useState } from 'react';
import type { Subject } from '../../base/address/addresses.ts';
import { useAddressQuery } from '../../base/address/use-address-query.ts';
import { useBackend } from '../../base/backend/backend.ts';
import { reloadQueries } from '../../base/backend/queries.ts';
import { useTraffic } from '../../base/traffic/traffic-store.ts';
import type { Counted } from './figures.ts';
import { type Remembered, rememberedAfter, rememberedOf } from './remembered-traffic.ts';
import { type Watched, watchWhileVisible } from './traffic-watch.ts';
import type { LiveDraft } from './use-draft.ts';
import { type Loss, worstLossOf } from './updates.ts';

/** A verdict must not change because runs leave the window, so it has the longest one. */
const LONGEST = { seconds: TRAFFIC_SECONDS_MAX };
const NEWEST = { ...LONGEST, newest: true };

function useWatched(
  { kind, name: dag }: Subject,
  watch: (TrafficSelection & { seconds: number }) | false,
): Remembered {
  const backend = useBackend();
  const { seconds, draft, newest } = watch || {};
  const [watched, setWatched] = useState<Remembered>();
  useEffect(() => {
    if (seconds === undefined) return undefined;
    const stop = watchWhileVisible(
      backend,
      { ...(kind === 'function' && { kind }), dag, seconds, draft, newest, lastTraffic: true },
      document,
      (change) =>
        setWatched((before) => rememberedAfter(rememberedOf(before, { dag, draft }), change)),
    );
    return () => {
      stop();
      if (newest === true) setWatched(undefined);
    };
  }, [backend, kind, dag, seconds, draft, newest]);
  return rememberedOf(seconds === undefined ? undefined : watched, { dag, draft });
}

/** Changes when the DAG or one of its functions is published, renamed, deleted or restored. */
const shapeOf = ({ traffic, problem }: Watched): string =>
  JSON.stringify([
    problem?.status === 404,
    traffic?.dag,
    traffic?.outdated === undefined,
    traffic?.nodes.map(({ id }) => id),
    traffic?.edges.map(({ from, to }) => [from, to]),
  ]);

const lastRunAt = (traffic: DagTraffic | undefined): string =>
  traffic?.series.findLast(({ runs }) => runs > 0)?.at ?? '';

export interface Figures extends Watched {
  readonly traffic?: Counted | undefined;
  /** The loss that a repair would be about. */
  readonly loss: Loss | undefined;
  /** The key that a verdict must be about. It stays after a new version has ended the loss. */
  readonly lostKey: string | undefined;
  /** Present while a draft is compared with what is published. Each side is absent until it has come. */
  readonly trial?: Readonly<Record<'published' | 'draft', DagTraffic | undefined>> | undefined;
}

export function useFigures(
  subject: Subject,
  seconds: number,
  { isDraft, checked }: LiveDraft,
): Figures {
  const draftId = checked?.id;
  const backend = useBackend();
  const all = useWatched(subject, { seconds });
  const lossOfAll = worstLossOf(all.traffic);
  const mayBeRepaired = lossOfAll !== undefined && all.traffic?.outdated !== undefined;
  const { traffic: newest, problem: ofNewest } = useWatched(
    subject,
    (isDraft || mayBeRepaired) && NEWEST,
  );
  const drafted = useWatched(subject, draftId !== undefined && { ...LONGEST, draft: draftId });
  const shape = (all.traffic ?? all.problem) && shapeOf(all);
  // Events are paused, so the figures are the only sign that the DAG has changed.
  useEffect(() => {
    if (shape !== undefined) void reloadQueries(backend);
  }, [backend, shape]);
  const sent = useTraffic();
  const chosen = useAddressQuery()['of'];

  const isSent = draftId !== undefined && sent?.draftId === draftId;
  const isNewestKnown = newest !== undefined || mayBeRepaired;
  const loss = isNewestKnown ? (worstLossOf(newest) ?? worstLossOf(drafted.traffic)) : lossOfAll;
  const losses = { loss, lostKey: (loss ?? lossOfAll)?.key };
  const hasRun = isSent || (drafted.traffic?.runs ?? 0) > 0;
  const isTried = isDraft && (hasRun || loss !== undefined);
  const isLater = isSent || lastRunAt(drafted.traffic) > lastRunAt(newest);
  // Only the published runs tell which key the draft has to repair.
  const tried = newest && drafted.traffic;
  const trial = isTried ? { published: newest, draft: tried } : undefined;
  if (isTried && tried && (chosen === undefined ? isLater : chosen === 'draft'))
    return { problem: drafted.problem, traffic: { ...tried, of: 'draft' }, ...losses, trial };
  // The loss may be that of an older version, so the verdict waits for the newest one's figures.
  if (mayBeRepaired && (newest ?? ofNewest) === undefined) return { ...losses, trial };
  if (newest === undefined || !(isTried || mayBeRepaired)) {
    const lostBefore = lossOfAll === undefined ? all.lostMost : undefined;
    return {
      problem: all.problem,
      traffic: all.traffic && { ...all.traffic, lostBefore },
      ...losses,
      trial,
    };
  }
  const lostBefore = mayBeRepaired && loss === undefined ? lossOfAll.count : undefined;
  // The charts keep to the time that was chosen.
  const span = isTried ? {} : { seconds, series: newest.series.slice(-seconds) };
  const traffic = { ...newest, ...span, of: 'newest', lostBefore } as const;
  return { problem: all.problem, traffic, ...losses, trial };
}
