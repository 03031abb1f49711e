/**
 * The functions of a `shape` step. Each gets its `plan`, and its customers as a {@link Part}.
 */
import { must, parseCallAddress } from '@stormglass/core';
import type { ScenarioFunction } from '../schedule/scenario.ts';
import {
  type CommittedRequest,
  committedPrefixOf,
  functionOf,
  innerPlansOf,
  innersOf,
  invoiceKeyOf,
  type Plan,
  SHAPE_FUNCTIONS,
} from '../schedule/shape-step.ts';
import { KEY_HEADER } from '../world/payments.ts';
import {
  callId,
  callKey,
  inWorld,
  invoke,
  invokeAll,
  put,
  type ScriptRun,
  update,
  work,
} from '../world/script.ts';
import {
  itemOf,
  type KeyManner,
  type RequestBody,
  type Shop,
  SHOP_URLS,
  shopOf,
} from '../world/shop.ts';

/** Some customers in a row, with their positions in the list of all. */
interface Part {
  /** Unique among the parts of one split. */
  readonly id: string;
  readonly customers: readonly string[];
  readonly from: number;
  /** `null` up to the list's end. */
  readonly to: number | null;
}

/** The result of a round. The port `previous` also gets those of outer rounds, which `place` tells apart. */
interface Round extends Part {
  readonly place: string;
  readonly hasMore: boolean;
  /** For a payment: how many of the customers have paid. */
  readonly paid?: number | undefined;
  /** The rounds that have ended with an open charge. */
  readonly faults?: number | undefined;
}

const ALL = { id: 'all', customers: [], from: 0, to: null };
/** A service may keep a failure under its key for good. */
const OPEN_ROUNDS_MAX = 4;
/** Some customers take longer than others, so that parallel calls overtake each other. */
const SLOW = new Set(['ben', 'dan']);

const inShop = <Result>({ billing }: Plan, act: (shop: Shop) => Result): ScriptRun<Result> =>
  inWorld((world) => act(shopOf(world, billing.name)));

function* ownPlace() {
  return must(parseCallAddress(yield* callId()), 'A call has an address');
}

function* readAgain(plan: Plan, part: Part): ScriptRun<Part> {
  const { node } = yield* ownPlace();
  const all = yield* inShop(plan, (shop) => shop.customersFor(node));
  return { ...part, customers: all.slice(part.from, part.to ?? undefined) };
}

function* ownPart(plan: Plan, part: Part): ScriptRun<Part> {
  return plan.shape.readsAnew === true ? yield* readAgain(plan, part) : part;
}

function* end(plan: Plan, hasPaid = false): ScriptRun<void> {
  if (yield* inShop(plan, (shop) => shop.failsNow(hasPaid))) throw new Error('Planned.');
}

function sliceOf({ customers, from }: Part, start: number, size: number): Part {
  const [first = ''] = customers.slice(start);
  const equals = customers.slice(0, start).filter((customer) => customer === first).length;
  return {
    id: `${first}${equals}`,
    customers: customers.slice(start, start + size),
    from: from + start,
    to: from + start + size,
  };
}

const sizeOf = ({ shape }: Plan): number => ('size' in shape ? shape.size : 1);

const split = (part: Part, size: number): readonly Part[] =>
  Array.from({ length: Math.ceil(part.customers.length / size) }, (_, at) =>
    sliceOf(part, at * size, size),
  );

/** Whether a request with this status, or with none, may have been done or not. */
const isOpen = (status = 500): boolean => status >= 500;

/** The requests of one call. */
class Sender {
  readonly #plan: Plan;
  readonly #keys: KeyManner;
  #requests = 0;

  constructor(plan: Plan, keys: KeyManner) {
    this.#plan = plan;
    this.#keys = keys;
  }

  /** Returns false if a fault has left the outcome open. */
  *bill(customer: string, index: number): ScriptRun<boolean> {
    const { name, takesNumbers, hasOtherServices, workMs } = this.#plan.billing;
    yield* work(SLOW.has(customer) ? 3 * workMs : workMs);
    const number = takesNumbers
      ? yield* update(invoiceKeyOf(name), (last) => Number(last ?? 0) + 1)
      : undefined;
    const key = yield* this.#keyOf(customer, index);
    const charge = (isMended?: true) =>
      this.#post(SHOP_URLS.charges, { customer, number, isMended }, key);
    let status = yield* charge();
    const { shape } = this.#plan;
    if (isOpen(status) && shape.kind === 'pay' && shape.onFault === 'again')
      status = yield* charge();
    if (status === 400) status = yield* charge(true);
    if (isOpen(status)) return false;
    if (status !== 200) throw new Error(`The charge has received ${status}.`);
    if (hasOtherServices && (yield* this.#post(SHOP_URLS.letters, { customer }, key)) !== 200)
      throw new Error('The letter is not sent.');
    return true;
  }

  *getToken(): ScriptRun<void> {
    yield* this.#post(SHOP_URLS.tokens, { customer: '' }, undefined);
  }

  *#keyOf(customer: string, index: number): ScriptRun<string> {
    if (this.#keys === 'id' || this.#keys === 'id only in key') return customer;
    if (this.#keys === 'drawn') return yield* inShop(this.#plan, (shop) => shop.drawKey());
    const key = yield* callKey();
    // Two numbered invoices of one customer are two things, whose keys the program has to tell apart.
    const line = this.#plan.billing.takesNumbers === true ? `-${index}` : '';
    if (this.#keys === 'call and id') return `${key}-${customer}${line}`;
    return index === 0 ? key : `${key}-${index}`;
  }

  /** Returns the status; `undefined` without an answer. */
  *#post(
    service: string,
    fields: RequestBody,
    key: string | undefined,
  ): ScriptRun<number | undefined> {
    const { name } = this.#plan.billing;
    const url = service + name;
    const isInBody = this.#keys === 'call in body';
    const headers: [string, string][] = key === undefined || isInBody ? [] : [[KEY_HEADER, key]];
    const hidesId = this.#keys === 'id only in key' && key !== undefined;
    const body = JSON.stringify({
      ...fields,
      ...(isInBody && { key }),
      ...(hidesId && { customer: undefined }),
    });
    const id = (this.#requests += 1);
    const reply = yield {
      type: 'fetch',
      id,
      hasReadKey: this.#keys.startsWith('call'),
      request: { method: 'POST', url, headers, body, redirect: 'follow', isBase64Encoded: false },
    };
    const response =
      reply.status === 'fetched' && reply.outcome.type === 'response' ? reply.outcome : undefined;
    const status = response?.status;
    if (key === undefined || (status !== 200 && !isOpen(status))) return status;
    const { invocation: run, node, name: call = node } = yield* ownPlace();
    const receipt = status === 200 ? Number(response?.body) : undefined;
    const sent: CommittedRequest = {
      run,
      item: itemOf(url, fields),
      key,
      receipt,
      status: receipt === undefined ? status : undefined,
      call,
    };
    yield* put(`${committedPrefixOf(name)}${yield* callId()}/${id}`, sent);
    return status;
  }
}

function* pay(plan: Plan, given: Part, previous: Round | undefined): ScriptRun<Round> {
  const { billing, place, shape } = plan;
  const last = previous?.place === place ? previous : undefined;
  const part = last ?? (yield* ownPart(plan, given));
  const sender = new Sender(plan, yield* inShop(plan, ({ run }) => run.keys));
  if (billing.hasOtherServices === true) yield* sender.getToken();
  for (const [index, customer] of part.customers.entries()) {
    if (index < (last?.paid ?? 0) || (yield* sender.bill(customer, index))) continue;
    const faults = (last?.faults ?? 0) + 1;
    if (shape.kind !== 'pay' || shape.onFault !== 'round' || faults > OPEN_ROUNDS_MAX)
      throw new Error('The charge is open.');
    return { ...part, paid: index, faults, place, hasMore: true };
  }
  yield* end(plan, true);
  return { ...part, place, hasMore: false };
}

function* callees(plan: Plan, given: Part): ScriptRun<void> {
  const inner = must(innerPlansOf(plan)[0], 'Callees have a shape');
  const name = functionOf(inner);
  const calls = split(yield* ownPart(plan, given), sizeOf(plan)).map((part) =>
    name === undefined ? { part } : { plan: inner, part },
  );
  const { isParallel = false, goesOn = false } = plan.shape.kind === 'callees' ? plan.shape : {};
  const callee = name ?? inner.place;
  const steps = isParallel
    ? [invokeAll(callee, calls)]
    : calls.map((values) => invoke(callee, values));
  for (const step of steps) {
    try {
      yield* step;
    } catch (error) {
      if (!goesOn) throw error;
    }
  }
  yield* end(plan);
}

function* page(plan: Plan, given: Part, previous: Round | undefined): ScriptRun<Round> {
  const { place } = plan;
  const part = yield* ownPart(plan, given);
  const start = previous?.place === place ? (previous.to ?? 0) - part.from : 0;
  const hasMore = start + sizeOf(plan) < part.customers.length;
  return { ...sliceOf(part, start, sizeOf(plan)), place, hasMore };
}

function* branch(plan: Plan, given: Part): ScriptRun<Part> {
  const part = yield* ownPart(plan, given);
  const size = Math.ceil(part.customers.length / innersOf(plan.shape).length);
  return sliceOf(part, (plan.branch ?? 0) * size, size);
}

function* close(plan: Plan): ScriptRun {
  const { failsAt, isRolledBack = false } = yield* inShop(plan, ({ run }) => run);
  if (failsAt > 0) throw new Error('Planned.');
  return isRolledBack ? { statusCode: 409 } : undefined;
}

function* billAll(plan: Plan): ScriptRun {
  const given = plan.shape.readsAnew === true ? ALL : yield* readAgain(plan, ALL);
  yield* callees(plan, given);
  return yield* close(plan);
}

type ShapeScript = (plan: Plan, part: Part, previous: Round | undefined) => ScriptRun;

const declared = (name: string, script: ShapeScript): ScenarioFunction => ({
  name,
  isOfServices: true,
  parameters: ['plan', 'part', 'previous'],
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- only the DAGs of shapes call it
  script: script as ScenarioFunction['script'],
});

export const shapeFunctions: readonly ScenarioFunction[] = [
  declared(SHAPE_FUNCTIONS.due, (plan) => readAgain(plan, ALL)),
  declared(SHAPE_FUNCTIONS.pay, pay),
  { ...declared(SHAPE_FUNCTIONS.own, pay), idempotencyKeys: 'own' },
  { ...declared(SHAPE_FUNCTIONS.drawn, pay), idempotencyKeys: 'drawn' },
  declared(SHAPE_FUNCTIONS.proceed, (plan) => work(plan.billing.workMs)),
  declared(SHAPE_FUNCTIONS.callees, callees),
  declared(SHAPE_FUNCTIONS.page, page),
  declared(SHAPE_FUNCTIONS.branch, branch),
  declared(SHAPE_FUNCTIONS.split, function* (plan, part) {
    return split(yield* ownPart(plan, part), sizeOf(plan));
  }),
  declared(SHAPE_FUNCTIONS.pass, function* (plan, part) {
    yield* end(plan);
    return part;
  }),
  declared(SHAPE_FUNCTIONS.close, close),
  declared(SHAPE_FUNCTIONS.all, billAll),
  { ...declared(SHAPE_FUNCTIONS.allSending, billAll), onMismatch: 'send' },
];
