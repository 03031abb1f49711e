/**
 * The promises of retries (docs/guides/waits.md#retrying-a-run) and of `onFailure`
 * (docs/guides/flows.md#cleaning-up).
 */
import { hasRunFailed } from '@stormglass/control';
import type { InvocationId } from '@stormglass/core';
import type { OrderEntry, RequestedEntry } from '../history/controller-entries.ts';
import type { SimHistory } from '../history/history.ts';
import {
  type HandlerMark,
  ORDER_HANDLER,
  orderKeyOf,
  type OrderStep,
} from '../schedule/order-step.ts';
import type { Scenario } from '../schedule/scenario.ts';
import { type Meet, UNCOUNTED } from './promises.ts';
import type { Violation } from './violation.ts';

interface Order extends OrderEntry {
  readonly step: OrderStep;
  readonly requests: readonly RequestedEntry[];
  /** The runs whose link has gone after the history had forgotten them and their retries. */
  readonly unlinked: ReadonlySet<InvocationId>;
  /** The JSON text in one of its keys at rest. */
  readonly valueOf: (part: string) => string | undefined;
  readonly meet: Meet;
}

const countOf = ({ valueOf }: Order, part: string): number => Number(valueOf(part) ?? 0);

function* family(order: Order): Iterable<string> {
  const { runs, requests, step, meet } = order;
  if (step.manner !== 'retried') return;
  const succeeded = runs.filter(({ status }) => status === 'succeeded').length;
  const shipped = countOf(order, 'ship');
  if (shipped > 1 || shipped !== succeeded)
    yield `has shipped ${shipped} times in ${succeeded} runs`;
  for (const run of runs) {
    const retries = runs.filter(({ retryOf }) => retryOf === run.id).map(({ id }) => id);
    const isUnlinked =
      retries.length === 1 && run.retriedBy === undefined && order.unlinked.has(run.id);
    if (retries.join() !== (run.retriedBy ?? '') && !isUnlinked)
      yield `names ${run.retriedBy} as the retry of ${run.id}, which has [${retries.join()}]`;
    if (retries.length > 0 && !hasRunFailed(run))
      yield `has retried ${run.id}, which is ${run.status}`;
  }
  const answered = requests.filter(({ what, outcome }) => what === 'retry' && outcome === 'ok');
  for (const { run } of answered)
    if (!runs.some(({ id, retryOf }) => id === run && retryOf !== undefined))
      yield `has answered a retry with ${run}, which is none of its family`;
  const resumes = requests.filter(({ what, version }) => what === 'resume' && version !== 0);
  if (resumes.some(({ outcome }) => outcome === 'invocation-not-found'))
    yield 'has not passed a value for its first run on to the retry';
  meet('several retries ship once', shipped === 1 && answered.length > 1);
  meet('a retry that fails is retried in turn', runs.length > 2);
  meet('a link leads on to the retry', shipped === 1 && resumes.length > 0);
}

function* handler(order: Order): Iterable<string> {
  const { runs, requests, step, first, isHostLost, meet } = order;
  if (step.manner === 'retried') return;
  const handled = countOf(order, ORDER_HANDLER);
  const run = runs.find(({ id }) => id === first);
  const isSynchronous = step.manner === 'synchronous';
  const isOwed = first !== undefined && (isSynchronous ? !isHostLost : run && hasRunFailed(run));
  if (handled > 1 || (handled === 0 && isOwed === true)) yield `was handled ${handled} times`;
  if (handled > 0 && countOf(order, 'ship') > 0) yield 'was handled, although it has shipped';
  if (isOwed === true && run !== undefined && run.handler !== 'succeeded')
    yield `names a handler that is ${run.handler ?? 'not found'}`;
  if (runs.some(({ retryOf }) => retryOf !== undefined))
    yield 'was retried, although it has a handler';
  const text = order.valueOf('saw');
  if (text === undefined) return;
  const { reserved, results }: HandlerMark = JSON.parse(text);
  const committed = ['reserve', 'take'].filter((part) => countOf(order, part) > 0);
  if (results.toSorted().join() !== committed.join())
    yield `has given its handler the results of [${results.join()}], and has committed [${committed.join()}]`;
  if (reserved !== countOf(order, 'reserve'))
    yield `has a handler that has read ${reserved} reservations`;
  meet('a failure starts its handler once', !isSynchronous && run?.status === 'failed');
  meet('a cancellation starts its handler once', run?.status === 'cancelled');
  meet('a synchronous failure starts its handler once', isSynchronous);
  meet('a handler gets and reads what was committed', committed.length > 0);
  meet(
    'a handled run is not retried',
    requests.some(({ outcome }) => outcome === 'already-handled'),
  );
}

export function checkOrders(
  history: SimHistory,
  { clients }: Scenario,
  meet: Meet = UNCOUNTED,
): readonly Violation[] {
  const effects = history.find((entry) => entry.kind === 'effects');
  const entries = history.filter((entry) => entry.kind === 'order');
  const steps = clients.flat().filter((step) => step.do === 'order');
  const unlinked = new Set(
    history.flatMap((one) => (one.kind === 'link-removed' && one.areRunsForgotten ? one.run : [])),
  );
  return steps.flatMap((step) => {
    const { name } = step;
    const entry = entries.find((candidate) => candidate.name === name);
    if (entry === undefined || effects === undefined) return [];
    const requests = history
      .filter((one) => one.kind === 'requested')
      .filter((one) => one.name === name);
    const valueOf = (part: string) => effects.values.get(orderKeyOf(name, part));
    const order = { ...entry, step, requests, unlinked, valueOf, meet };
    return [
      ...Array.from(family(order), (wrong) => ({
        kind: 'run-family',
        sentence: `${name} ${wrong}`,
      })),
      ...Array.from(handler(order), (wrong) => ({
        kind: 'failure-handler',
        sentence: `${name} ${wrong}`,
      })),
    ];
  });
}
