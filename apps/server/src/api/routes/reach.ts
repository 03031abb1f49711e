/**
 * `GET /api/v1/reach`: what a version of a key may have influenced, or where it came from.
 */
import {
  getReachRoute,
  problemFor,
  type Reach,
  reachQuery,
  type ReachRow,
} from '@stormglass/contract';
import { listed } from '@stormglass/control';
import { etagOf } from '@stormglass/core';
import { type Endpoint, queryEndpoint } from '../../http/endpoint.ts';
import { jsonText, refuse } from '../../http/answer.ts';
import { filtersOfPaths, refusalOfUnknownPath } from './invocation-list.ts';
import type { ServerContext } from './server-context.ts';

const REACH_MS_MAX = 10_000;
const KEYS = 'keys/';
const KIND_ORDER = ['run', 'key', 'request'];

/** By step and kind, and the largest first. */
function groupsOf(rows: readonly ReachRow[]): Reach['groups'] {
  const groups = Map.groupBy(rows, ({ step, kind, group }) => `${step} ${kind} ${group}`);
  return [...groups.values()]
    .flatMap((members) => {
      const count = new Set(members.map((row) => (row.kind === 'key' ? row.key : row))).size;
      return members.slice(0, 1).map(({ step, kind, group }) => ({ step, kind, group, count }));
    })
    .toSorted((a, b) => inOrder(a, b) || b.count - a.count);
}

const inOrder = (a: Pick<ReachRow, 'step' | 'kind'>, b: Pick<ReachRow, 'step' | 'kind'>): number =>
  a.step - b.step || KIND_ORDER.indexOf(a.kind) - KIND_ORDER.indexOf(b.kind);

/** The history names a run's target by its id and its name at the time. */
function withCurrentName({ catalog }: ServerContext, row: ReachRow): ReachRow {
  if (row.kind !== 'run') return row;
  const [id = '', name = ''] = row.group.split(' ');
  return { ...row, group: catalog.of(row.target).newest({ id, name })?.name ?? name };
}

let lastSearch = 0;

export const reachRoute = (context: ServerContext): Endpoint =>
  queryEndpoint({
    ...getReachRoute,
    tokenNeeds: 'read',
    tag: 'Keys',
    summary: 'The runs, keys and requests that a version of a key may have influenced',
    description:
      'Step 1 has the runs that read the version, their committed writes and their unsafe ' +
      'requests. Each further step follows those writes, and the runs that were started, resumed ' +
      'or retried. `direction=back` asks where the version came from. `gaps` says what the ' +
      'history may lack.',
    query: reachQuery,
    isCompressed: true,
    answers: { 200: { description: 'What the history shows.' } },
    problems: ['key-not-found', 'unavailable'],
    handle: async ({ onClose }, { key, etag: asked, direction = 'forward', skip = [] }) => {
      const { cluster, history, runs, nowMs } = context;
      const untilMs = nowMs() + REACH_MS_MAX;
      const [capsule] = await Promise.all([
        cluster.gateway.get(key),
        cluster.whenLogged(),
        runs.whenReported(),
      ]);
      const current = capsule && etagOf(capsule);
      const etag = asked?.replaceAll('"', '') ?? current;
      const reader = history.reader();
      if (reader === undefined)
        return refuse(
          problemFor(
            'unavailable',
            'This server records no history: HISTORY_MB is 0, or its log says why.',
          ),
        );
      const paths = skip.filter((name) => !name.startsWith(KEYS));
      const unknown = await refusalOfUnknownPath(context, paths);
      if (unknown !== undefined) return unknown;
      const targets = await filtersOfPaths(context, paths);
      const search = {
        ...{ key, etag: etag ?? '', direction, isCurrent: etag === current },
        skippedPrefixes: skip.flatMap((name) =>
          name.startsWith(KEYS) ? name.slice(KEYS.length) : [],
        ),
        skippedTargets: targets.flatMap(({ ids }) => ids),
      };
      const id = (lastSearch += 1);
      const stopListening = onClose(() => void reader.cancelReach(id).catch(() => undefined));
      let found = etag ? await reader.reach(id, { ...search, leftMs: REACH_MS_MAX }) : undefined;
      const unrecorded = found?.lacksRecords === true ? (await runs.unrecorded()).map(listed) : [];
      // A search that has met its limit would only meet it again, with less time.
      if (unrecorded.length > 0 && found?.gaps.every(({ reason }) => reason !== 'limit'))
        found = await history
          .reader()
          ?.reach(id, { ...search, unrecorded, leftMs: untilMs - nowMs() });
      stopListening();
      if (found === undefined) {
        const what =
          asked === undefined ? 'has no value' : `has no version ${asked} that the history knows`;
        return refuse(
          problemFor('key-not-found', `The key ${JSON.stringify(key)} ${what}.`, { key }),
        );
      }
      const { lost } = await history.status();
      const rows = found.rows.map((row) => withCurrentName(context, row)).toSorted(inOrder);
      const detail = `The history could not save ${lost} runs since the server started.`;
      const gaps =
        lost === 0 ? found.gaps : [...found.gaps, { reason: 'forgotten' as const, detail }];
      const answer: Reach = { origin: found.origin, groups: groupsOf(rows), rows, gaps };
      return jsonText(200, JSON.stringify(answer));
    },
  });
