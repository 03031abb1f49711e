/**
 * The example Shop in the class space, at which the rounds of a class order tea.
 */
import type { EventRecord } from '@stormglass/contract';
import { bindDagArguments, type BoundRequest, CLASS_SPACE, type Round } from '@stormglass/control';
import {
  type Dag,
  fail,
  type FunctionDefinition,
  must,
  type Result,
  succeed,
  valueOf,
} from '@stormglass/core';
import { failureOfRefusal, ignoreRefusal } from '@stormglass/runtime';
import { numberIn, stockAccessesIn } from '../class/rounds/round.ts';
import type { Order, Receipt, Shop } from '../class/rounds/shop.ts';
import { keyPrefixOf } from './examples/example-sources.ts';
import { shop as example } from './examples/shop/shop.ts';
import type { ServerSpaces } from './server-spaces.ts';
import type { SpaceServices } from './space-services.ts';

const STOCK_KEY = 'shop:stock:tea';

/** Leaves out every fifth number, for which the shop orders a pot. Arguments are JSON text. */
const argumentsOf = (index: number) => ({
  order: { number: String(index + Math.floor(index / 4) + 1) },
});

function bind(
  { catalog }: SpaceServices,
  { dag: name, definitions, draft, consistency }: Round,
  index: number,
): Result<BoundRequest> {
  const dag = definitions?.dags[0] ?? catalog.dags.find(name);
  if (dag === undefined) {
    const detail = `The class space no longer has the DAG ${name}. The next round installs it again.`;
    return fail({ type: 'dag-not-found', detail, dag: name });
  }
  const target = { kind: 'dag', dag } as const;
  if (catalog.mayWait(target, definitions))
    return fail({ type: 'invalid-request', detail: `A round cannot run ${name}: it has a wait.` });
  const find = catalog.lookup(definitions);
  const bound = bindDagArguments(dag, argumentsOf(index), find.function, find.dag);
  if (!bound.ok) return bound;
  const options = { consistency, definitions, draft, timeoutMs: dag.timeoutMs };
  return succeed({ target, arguments: bound.value, ...options, trace: true, sharesTurn: true });
}

const refused = (error: unknown): Receipt => ({ failure: failureOfRefusal(error), events: [] });

async function eventsOf({ runs }: SpaceServices, id: string): Promise<readonly EventRecord[]> {
  const run = await runs.find(id);
  return run === undefined ? [] : JSON.parse((await runs.trace(run, false)).events.join(''));
}

/** The wall has room for no more of a line. */
const LINE_LENGTH_MAX = 200;

function codeIn(
  { catalog }: SpaceServices,
  round: Round,
  events: readonly EventRecord[],
): Round['code'] {
  const { read, write } = stockAccessesIn(events, round.key);
  const call = events
    .filter((event) => event.kind === 'function.started')
    .findLast(({ node }) => node === write?.node);
  const source = call && catalog.lookup(round.definitions).function(call.function)?.source;
  if (write?.node === undefined || source === undefined) return undefined;
  const texts = source.split(/\r\n?|\n/u);
  const numbers = new Set([read?.node === write.node ? read.line : undefined, write.line]);
  const lines = [...numbers]
    .filter((line) => line !== undefined)
    .map((line) => ({
      line,
      text: (texts[line - 1] ?? '').trim().slice(0, LINE_LENGTH_MAX),
      writes: line === write.line,
    }));
  return { node: write.node, lines };
}

async function place(
  services: SpaceServices,
  round: Round,
  order: Order & { readonly id: string },
  startedWith: readonly string[],
): Promise<Receipt> {
  const identity = { key: order.idempotencyKey, digests: new Map<string, string>() };
  const bound = bind(services, round, order.index);
  const request = bound.ok ? succeed({ ...bound.value, startedWith }) : bound;
  const submitted = await services.invocations.submit(request, identity, false, { id: order.id });
  if (!submitted.ok) return { failure: submitted.failure, events: [] };
  if (submitted.value.status === 'accepted')
    return { invocation: submitted.value.invocation, events: [] };
  const { invocation, attempts, failure } = submitted.value.answer;
  // A replayed run may be from before a restart, and its events have no order among today's.
  const isTraced = failure === undefined && submitted.value.status === 'ended';
  const events = isTraced ? await eventsOf(services, invocation).catch(ignoreRefusal) : undefined;
  return {
    invocation,
    attempts,
    failure,
    events: events ?? [],
    code: codeIn(services, round, events ?? []),
  };
}

function placeTogether(services: SpaceServices, round: Round, orders: readonly Order[]) {
  const named = orders.map((order) => ({ ...order, id: services.invocations.newId(true) }));
  const ids = named.map(({ id }) => id);
  return Promise.all(named.map((order) => place(services, round, order, ids).catch(refused)));
}

interface InstalledShop {
  readonly dag: Dag;
  readonly functions: readonly FunctionDefinition[];
  /** The key of the stock of tea. */
  readonly key: string;
}

/** The shop as the presenter has left it. Beside another DAG of its name, it is installed as `shop-2`. */
export function shopIn({ catalog }: SpaceServices): InstalledShop | undefined {
  const find = catalog.lookup(undefined);
  for (let copy = 1; ; copy += 1) {
    const dag = catalog.dags.find(copy === 1 ? example.dag : `${example.dag}-${copy}`);
    if (dag === undefined) return undefined;
    if (!bindDagArguments(dag, argumentsOf(0), find.function, find.dag).ok) continue;
    const functions = dag.nodes.flatMap((node) => find.function(node.function ?? '') ?? []);
    const prefix = functions.map((fn) => keyPrefixOf(example, fn)).find(Boolean) ?? '';
    return { dag, functions, key: prefix + STOCK_KEY };
  }
}

export async function installedShopIn(services: SpaceServices): Promise<Result<InstalledShop>> {
  const installed = shopIn(services)
    ? undefined
    : await services.examples.install(example.id, false);
  if (installed?.ok === false) return installed;
  const shop = shopIn(services);
  const detail = 'The shop was changed while it was being installed. Try again.';
  return shop === undefined ? fail({ type: 'unavailable', detail }) : succeed(shop);
}

export const inClassSpace = <T>(
  spaces: ServerSpaces,
  work: (services: SpaceServices) => Promise<T>,
): Promise<T> => must(spaces.find(CLASS_SPACE), 'the class space always exists').use(work);

export const classShop = (spaces: ServerSpaces): Shop => ({
  order: (round, orders) =>
    inClassSpace(spaces, (services) => placeTogether(services, round, orders)).catch(
      (error: unknown) => orders.map(() => refused(error)),
    ),
  stockOf: async (key) => {
    const read = inClassSpace(spaces, ({ cluster }) => cluster.gateway.get(key));
    const capsule = await read.catch(ignoreRefusal);
    return numberIn(capsule && valueOf(capsule));
  },
  restock: ({ key, stockBefore, consistency }) =>
    inClassSpace(spaces, ({ cluster }) =>
      cluster.gateway.write({ key, value: String(stockBefore), level: consistency }),
    ),
});
