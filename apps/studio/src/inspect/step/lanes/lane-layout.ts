/** The vertical layout of a run's swimlanes and call bars. Pure. */
import { type Call, isScan, type Moment, placeOf, type Timeline } from '@stormglass/contract';

export interface Lane {
  readonly kind: 'outside' | 'calls' | 'cache' | 'storage';
  readonly label: string;
  /** The machines whose version of the followed key stands beside the label. */
  readonly places: readonly string[];
  readonly top: number;
  readonly height: number;
  readonly y: number;
}

export interface Bar {
  readonly call: Call;
  readonly from: number;
  readonly to: number;
  readonly y: number;
  readonly height: number;
  /** The bottom edge of the worker's cache lane. */
  readonly bottom: number;
  /** The bar shares its first step with the previous bar; `handsOn`, its last with the next. */
  readonly isHandedTo: boolean;
  readonly handsOn: boolean;
}

const ROOMY = { outside: 25, services: 28, call: 28, cache: 48, storage: 31 };
const LOW = { outside: 22, services: 24, call: 25, cache: 42, storage: 24 };
/** More concurrent calls on one worker get thinner bars. */
const TRACKS_IN_FULL_MAX = 3;
/** More storage nodes without replicas, such as a cluster's 32, share a lane. */
const STORAGE_LANES_MAX = 8;

const sorted = (names: Iterable<string>) =>
  [...names].toSorted((a, b) => a.localeCompare(b, 'en', { numeric: true }));

export function machinesOf({ moments, replicas }: Timeline) {
  const [workers, storages] = [new Set<string>(), new Set([...replicas.values()].flat())];
  for (const { record, isOwn, step } of moments) {
    if ('worker' in record && (isOwn || (record.kind === 'cache.update' && step >= 0)))
      workers.add(record.worker);
    if (record.kind === 'cluster.changed') workers.add(record.id);
    if (record.kind === 'storage.merged') storages.add(record.storage);
    if (record.kind === 'cache.read' && record.outcome === 'miss' && record.from !== undefined)
      storages.add(record.from);
  }
  return { workers: sorted(workers), storages: sorted(storages) };
}

/** Calls that overlap get tracks of their own. */
function tracksOf(calls: readonly Call[]): readonly (readonly Call[])[] {
  const tracks: Call[][] = [];
  for (const call of calls) {
    const free = tracks.find(
      (track) => (track.at(-1)?.end?.step ?? Number.POSITIVE_INFINITY) <= call.moments[0].step,
    );
    if (free === undefined) tracks.push([call]);
    else free.push(call);
  }
  return tracks;
}

/** The lanes that exist before anything has happened on them. */
export interface Machines {
  readonly workers: readonly string[];
  readonly storages: readonly string[];
  readonly hasOthers: boolean;
  readonly hasRequests?: boolean | undefined;
  /** The calls of all runs. With them, other runs are drawn on their workers' lanes. */
  readonly calls?: readonly Call[] | undefined;
}

/** @param isLow other runs share the client's lane, and storage nodes without replicas share one */
export function laneLayoutOf(timeline: Timeline, isLow: boolean, machines?: Machines) {
  const heights = isLow ? LOW : ROOMY;
  const lanes: Lane[] = [];
  const bars = new Map<string | undefined, Bar>();
  let bottom = 0;
  const add = (
    kind: Lane['kind'],
    label: string,
    height: number,
    places: readonly string[] = [],
  ): Lane => {
    const lane = { kind, label, places, height, top: bottom, y: bottom + height / 2 };
    lanes.push(lane);
    bottom += height;
    return lane;
  };
  const calls = machines?.calls ?? timeline.calls;
  const isOutside = ({ isOwn }: Moment): boolean => !isOwn && machines?.calls === undefined;
  const hasOthers =
    machines?.hasOthers === true ||
    timeline.moments.some((moment) => isOutside(moment) && moment.record.kind === 'cache.write');
  const hasRequests =
    machines?.hasRequests === true ||
    timeline.moments.some(({ record }) => record.kind === 'fetch.finished');
  const sharedLabel = hasRequests ? 'clients' : 'outside';
  const others = hasOthers
    ? add('outside', isLow ? sharedLabel : 'other runs', heights.outside)
    : undefined;
  const client = (isLow ? others : undefined) ?? add('outside', 'client', heights.outside);
  const services = hasRequests ? add('outside', 'outside', heights.services) : undefined;
  const { workers, storages } = machines ?? machinesOf(timeline);
  for (const worker of workers) {
    const tracks = tracksOf(calls.filter((call) => call.worker === worker));
    const lane = add(
      'calls',
      worker,
      heights.call + 20 * (Math.min(TRACKS_IN_FULL_MAX, tracks.length || 1) - 1),
    );
    add('cache', 'cache', heights.cache, [worker]);
    const pitch = (lane.height - 3) / tracks.length;
    for (const [row, track] of tracks.entries()) {
      for (const [at, call] of track.entries()) {
        const [from, to] = [call.moments[0].step, call.end?.step ?? timeline.steps.length - 1];
        bars.set(placeOf(call.moments[0].record), {
          call,
          from,
          to,
          bottom,
          y: lane.top + 2 + (row + 0.5) * pitch,
          height: pitch * 0.88,
          isHandedTo: track[at - 1]?.end?.step === from,
          handsOn: track[at + 1]?.moments[0].step === to,
        });
      }
    }
  }
  const replicas = new Set([...timeline.replicas.values()].flat());
  const rest = storages.filter((storage) => !replicas.has(storage));
  const isShared = rest.length > (isLow ? 1 : STORAGE_LANES_MAX);
  for (const storage of storages)
    if (!isShared || replicas.has(storage)) add('storage', storage, heights.storage, [storage]);
  // A query that has found nothing names no storage node.
  const lacksStore = storages.length === 0 && timeline.moments.some(({ record }) => isScan(record));
  if (isShared || lacksStore) add('storage', 'store', heights.storage, rest);

  const outside = others ?? client;
  const laneAt = (place: string): Lane =>
    lanes.find(({ places }) => places.includes(place)) ?? client;
  /** Whatever happens in a call is on the lane of its cache. */
  const laneOf = (moment: Moment): Lane => {
    const { record } = moment;
    if (record.kind === 'storage.merged') return laneAt(record.storage);
    if (record.kind === 'storage.gossip') return laneAt(record.to);
    if (record.kind === 'cluster.changed') return laneAt(record.id);
    if ((record.kind === 'cache.write' || record.kind === 'cache.read') && isOutside(moment))
      return outside;
    return 'worker' in record ? laneAt(record.worker) : client;
  };
  const barOf = ({ record }: Moment) => bars.get(placeOf(record));
  const yOf = (moment: Moment): number =>
    ((moment.key === undefined ? barOf(moment) : undefined) ?? laneOf(moment)).y;
  return {
    lanes,
    bars: [...bars.values()],
    height: bottom + 4,
    outside,
    /** The lane of the services that functions ask, if there is a request. */
    services,
    laneAt,
    laneOf,
    barOf,
    yOf,
  };
}

export type LaneLayout = ReturnType<typeof laneLayoutOf>;
