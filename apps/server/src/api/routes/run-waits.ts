/**
 * A run's waits as `GET /invocations/{id}/waits` shows them.
 */
import type {
  AnswerableWait,
  EndedWait,
  InvocationWaits,
  PersonDetail,
} from '@stormglass/contract';
import { jsonOrNothing, type RunRecord, type TracedRun } from '@stormglass/control';
import { compareTexts, waitChoicesOf } from '@stormglass/core';
import { refusalOf } from '../../spaces/space-rights.ts';
import { resumeUrlsOf } from '../endpoints/link-address.ts';
import { loadFamily } from './run-family.ts';
import { signaturesOfRun } from './run-program.ts';
import type { ServerContext } from './server-context.ts';

const WAITS_MAX = 100;

async function openWaitsOf(
  { catalog, cluster, endpoints, invocations, runs, spaces }: ServerContext,
  run: RunRecord,
  caller: PersonDetail,
): Promise<AnswerableWait[]> {
  const { id, waits = [] } = run;
  if (waits.length === 0) return [];
  const functionOf = await signaturesOfRun(catalog, run);
  const dags = (await runs.dagsOf(id)) ?? [];
  const outcomes = await invocations.waits.outcomesOf(id);
  const outcomeAt = (path: string) => {
    const given = outcomes.get(path);
    if (given?.status === 'returned')
      return { status: given.status, value: given.value, isTimedOut: given.isTimedOut };
    return given?.status === 'waiting' ? undefined : given;
  };
  const space = spaces.findById(cluster.space)?.record;
  const mayResume = space !== undefined && refusalOf(caller, space, 'change') === undefined;
  const linkTo = resumeUrlsOf(cluster.signer, endpoints);
  const open: AnswerableWait[] = [];
  for (const wait of waits.slice(0, WAITS_MAX)) {
    const { answers, onTimeout } = waitChoicesOf(
      dags,
      wait.node,
      outcomeAt,
      JSON.stringify(wait.question),
      functionOf,
    );
    const link = mayResume ? (await linkTo(cluster.space, id, wait.node)).url : undefined;
    open.push({ ...wait, answers, onTimeout, link });
  }
  return open;
}

/**
 * @param canceller the named token that has cancelled the run
 * @param untaken the resumed waits that the run had yet to continue with, before its trace was read
 */
function endedWaitsOf(
  { run, program, events, timeOf }: TracedRun,
  canceller: string | undefined,
  untaken: readonly EndedWait[],
): EndedWait[] {
  const dags = program.dag === undefined ? [] : [program.dag, ...(program.subDags ?? [])];
  const results = new Map<string | undefined, string | undefined>();
  const open = new Set<string>();
  for (const event of events) {
    if (event.kind === 'function.finished') results.set(event.node, event.result);
    else if (event.kind === 'invocation.resumed') open.delete(event.node);
    else if (event.kind === 'invocation.suspended')
      for (const { node } of event.waits) open.add(node);
  }
  const traced = events
    .filter((event) => event.kind === 'invocation.resumed')
    .map((event): EndedWait => {
      const { node, by, caller, actor } = event;
      return {
        node,
        invocation: run.id,
        by,
        actor,
        caller,
        at: timeOf(event),
        result: results.get(node),
      };
    });
  const known = new Set(traced.map(({ node }) => node));
  const later = untaken
    .filter(({ node, invocation }) => invocation === run.id && !known.has(node))
    .toSorted((a, b) => compareTexts(a.at ?? '', b.at ?? ''));
  const withAnswer = (wait: EndedWait): EndedWait => ({
    ...wait,
    answer: waitChoicesOf(dags, wait.node, () => undefined).labelOf(jsonOrNothing(wait.result)),
  });
  const resumed = [...traced, ...later].slice(-WAITS_MAX).map(withAnswer);
  const end = events.findLast((event) => event.kind === 'invocation.finished');
  const cancelled = [...(run.status === 'cancelled' ? open : [])].map((node): EndedWait => ({
    node,
    invocation: run.id,
    by: 'cancellation',
    actor: canceller,
    at: end && timeOf(end),
  }));
  return [...resumed, ...cancelled];
}

export async function loadWaits(
  context: ServerContext,
  run: RunRecord,
  caller: PersonDetail,
): Promise<InvocationWaits> {
  const untaken = await context.invocations.waits.resumedOf(run.id);
  const { runs } = await loadFamily(context, { ...run, retriedBy: undefined }, false);
  const ended: EndedWait[] = [];
  for (const member of runs)
    ended.push(...endedWaitsOf(member, (await context.runs.actors.of(member.run)).actor, untaken));
  return {
    open: await openWaitsOf(context, run, caller),
    ended: ended.slice(-WAITS_MAX),
  };
}
