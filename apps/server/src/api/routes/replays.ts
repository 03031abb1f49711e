/**
 * `POST /api/v1/replays`: runs a draft on the values, responses and times that past runs got.
 */
import {
  problemFor,
  type Replayed,
  REPLAYED_RUNS_DEFAULT,
  replayRunsRoute,
} from '@stormglass/contract';
import { type Past, refusalUnlessSpoken, Replays, type RunRecord } from '@stormglass/control';
import type { BroughtDefinitions } from '@stormglass/runtime';
import { jsonText, refuse, refuseFailure } from '../../http/answer.ts';
import { bodyEndpoint, type Endpoint } from '../../http/endpoint.ts';
import { bindBundledDraft } from './bind-draft.ts';
import { filtersOfPaths, refusalOfUnknownPath } from './invocation-list.ts';
import { stateDuring, valuesOfVersion } from './past-values.ts';
import { tracedRunOf } from './run-family.ts';
import type { ServerContext } from './server-context.ts';

const REPLAY_MS_MAX = 120_000;

function pastOf(context: ServerContext): Past {
  const { history } = context;
  return {
    trace: (run) => tracedRunOf(context, run, false),
    version: (key, etag) => valuesOfVersion(context, key, etag),
    stateDuring: (...asked) => stateDuring(context, ...asked),
    request: (segment, request) => history.request(segment, request),
    response: (segment, request) => history.response(segment, request),
  };
}

const pathsOf = ({ functions, dags }: BroughtDefinitions): readonly string[] => [
  ...functions.map(({ name }) => `functions/${name}`),
  ...dags.map(({ name }) => `dags/${name}`),
];

/** The newest ended runs that called one of these. A page of the search may be short of its limit. */
async function newestCallers(
  context: ServerContext,
  paths: readonly string[],
  count: number,
  signal: AbortSignal,
) {
  const calls = await filtersOfPaths(context, paths);
  const filter = {
    targets: [],
    calls,
    trials: false,
    status: ['succeeded', 'failed', 'cancelled'],
  };
  const ids: string[] = [];
  await context.cluster.whenLogged();
  for (let before: number | undefined; before !== 0 && ids.length < count && !signal.aborted;) {
    const page = await context.runs.list({ ...filter, before }, count - ids.length);
    ids.push(...page.runs.map(({ id }) => id));
    before = page.reached;
  }
  return ids;
}

export const replayRoute = (context: ServerContext): Endpoint =>
  bodyEndpoint({
    ...replayRunsRoute,
    tokenNeeds: 'deploy',
    tag: 'Invocations',
    summary: 'Find out which past runs would have ended differently with a draft',
    description:
      'Each run is executed again on the values, responses, times and UUIDs that it got. ' +
      'Nothing is written or sent, and no run is added to the history. Where something is ' +
      'unknown, the verdict is `cannot`.',
    isCompressed: true,
    answers: { 200: { description: 'The verdict of each run.' } },
    problems: [
      'invocation-not-found',
      'syntax-error',
      'unknown-function',
      'dag-cycle',
      'unavailable',
    ],
    handle: async (
      { caller, onClose },
      { draft = {}, invocations, of, last = REPLAYED_RUNS_DEFAULT },
    ) => {
      const refusal =
        refusalUnlessSpoken(context.cluster, 'replay', 'A replay') ??
        (await context.masking.whenReady());
      if (refusal !== undefined) return refuseFailure(refusal);
      const definitions = await bindBundledDraft(context, caller, draft);
      if ('kind' in definitions) return definitions;
      const drafted = pathsOf(definitions);
      const unknown = await refusalOfUnknownPath(
        context,
        (of ?? []).filter((path) => !drafted.includes(path)),
      );
      if (unknown !== undefined) return unknown;
      const time = new AbortController();
      const cancels = [
        context.after(REPLAY_MS_MAX, () => time.abort()),
        onClose(() => time.abort()),
      ];
      try {
        const runs: RunRecord[] = [];
        for (const id of invocations ??
          (await newestCallers(context, of ?? drafted, last, time.signal))) {
          const run = await context.runs.find(id);
          if (run !== undefined) runs.push(run);
          else if (invocations !== undefined)
            return refuse(
              problemFor('invocation-not-found', `No invocation ${id} is known here.`, {
                invocation: id,
              }),
            );
        }
        const verdicts = await new Replays(context, pastOf(context), definitions, time.signal).of(
          runs,
        );
        const count = (wanted: string): number =>
          verdicts.filter(({ verdict }) => verdict === wanted).length;
        const answer: Replayed = {
          same: count('same'),
          differs: count('differs'),
          cannot: count('cannot'),
          runs: [...verdicts],
        };
        return jsonText(200, JSON.stringify(answer));
      } finally {
        for (const cancel of cancels) cancel();
        time.abort();
      }
    },
  });
