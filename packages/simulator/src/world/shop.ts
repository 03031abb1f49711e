/**
 * The world outside a `shape` step: its customers, who change whenever a run begins again, and services that
 * remember their keys and act once for each.
 */
import { must } from '@stormglass/core';
import type { FetchRequest } from '@stormglass/runtime';
import type { Served } from '../history/service-entries.ts';
import type { EventQueue } from './event-queue.ts';
import { KEY_HEADER } from './payments.ts';

/**
 * - `call`: `cloud.invocation.key` in a header, with a count behind it for further requests of the call.
 * - `call in body`: the same, in the body.
 * - `call and id`: that key with the customer's id behind it.
 * - `id`: the customer's id alone.
 * - `id only in key`: the same, and the body lacks it. So all charges are equal but for their keys.
 * - `drawn`: a new key in each call, as a payment package draws it.
 */
export type KeyManner = 'call' | 'call in body' | 'call and id' | 'id' | 'id only in key' | 'drawn';

/** The faults after which the service has not acted. It repeats a `kept` status for the request's key. */
const FAULTS_BEFORE = {
  'no connection': { status: undefined, course: 'not connected' },
  'lost request': { status: undefined },
  '429': { status: 429 },
  '503': { status: 503 },
  'kept 402': { status: 402 },
  'kept 500': { status: 500 },
} as const;

/** The faults that follow the act. The redirects lead to the receipt. */
const FAULTS_AFTER = {
  'lost answer': { status: undefined },
  'no answer': { status: undefined, course: 'never answered' },
  '500': { status: 500 },
  redirect: { status: 200, course: 'redirected' },
  'redirect to 404': { status: 404, course: 'redirected' },
  'redirect away': { status: undefined, course: 'redirected away' },
} as const;

export type ServiceFault = keyof typeof FAULTS_BEFORE | keyof typeof FAULTS_AFTER;

const comesBefore = (fault: ServiceFault): fault is keyof typeof FAULTS_BEFORE =>
  Object.hasOwn(FAULTS_BEFORE, fault);

export interface ShapeRun {
  /** The customers as its first try finds them, and as each further one does. The last list stays. */
  readonly customers: readonly (readonly string[])[];
  readonly keys: KeyManner;
  /** The n-th call that ends after the run's first payment throws, or else its last node. 0 for success. */
  readonly failsAt: number;
  /** Another such call throws, and the run succeeds if its shape handles that. */
  readonly throwsAt?: number | undefined;
  /** Its last node answers 409, and its endpoint then drops the writes. */
  readonly isRolledBack?: boolean | undefined;
  /** A person has checked the service's records, and retries with `"onMismatch": "send"`. */
  readonly sends?: boolean | undefined;
  readonly cancelsAfterMs?: number | undefined;
}

export interface ShopPlan {
  readonly name: string;
  /** The service refuses one customer with 400, and the call corrects the body under the same key. */
  readonly correctsBody?: boolean | undefined;
  /** A known key with another body gets 422, in place of the first response. */
  readonly isServiceStrict?: boolean | undefined;
  /** By the number of the charge that arrives, from 1. */
  readonly faults: readonly (readonly [arrival: number, fault: ServiceFault])[];
  /** The first run and its retries. */
  readonly runs: readonly ShapeRun[];
}

/** Each is followed by the name of a step. */
export const SHOP_URLS = {
  charges: 'https://charges.example/',
  letters: 'https://letters.example/',
  tokens: 'https://tokens.example/',
} as const;

/** The service refuses this customer's charge until its body is corrected. */
const MISSPELLED = 'cy';

export interface RequestBody {
  readonly customer?: string | undefined;
  readonly number?: unknown;
  readonly isMended?: boolean | undefined;
  readonly key?: string | undefined;
}

/** The request's URL and body, without its key. */
export const itemOf = (url: string, body: RequestBody): string =>
  `${url} ${JSON.stringify({ ...body, key: undefined })}`;

export class Shop {
  readonly #step: ShopPlan;
  /** By URL and key. */
  readonly #acts = new Map<string, { readonly item: string; readonly receipt: number }>();
  /** Likewise, the failures that it keeps. */
  readonly #failures = new Map<string, (typeof FAULTS_BEFORE)[keyof typeof FAULTS_BEFORE]>();
  /** The calls that have read the present list of customers. */
  readonly #readers = new Set<string>();
  #run: ShapeRun;
  #list = 0;
  /** The calls that have ended since the run's first payment; absent before that. */
  #ends: number | undefined;
  #charges = 0;
  #keysDrawn = 0;

  constructor(step: ShopPlan) {
    this.#step = step;
    this.#run = must(step.runs[0], 'A step has a run');
  }

  get run(): ShapeRun {
    return this.#run;
  }

  begin(run: ShapeRun): void {
    this.#run = run;
    this.#list = 0;
    this.#ends = undefined;
    this.#readers.clear();
  }

  /** A call that reads a second time is in a new attempt, or in the `retry` of a node. */
  customersFor(path: string): readonly string[] {
    if (this.#readers.has(path)) {
      this.#list += 1;
      this.#readers.clear();
    }
    this.#readers.add(path);
    const { customers } = this.#run;
    return customers[Math.min(this.#list, customers.length - 1)] ?? [];
  }

  /** Call at the end of a call. The one that is to fail does so once. */
  failsNow(hasPaid: boolean): boolean {
    if (this.#ends === undefined && !hasPaid) return false;
    this.#ends = (this.#ends ?? 0) + 1;
    return this.#ends === this.#run.failsAt || this.#ends === this.#run.throwsAt;
  }

  drawKey(): string {
    this.#keysDrawn += 1;
    return `drawn-${this.#keysDrawn}`;
  }

  serve({ url, headers, body: text = '{}' }: FetchRequest): Served {
    const { name, faults, correctsBody = false, isServiceStrict = false } = this.#step;
    const sent: RequestBody = JSON.parse(text);
    const key = new Map(headers).get(KEY_HEADER) ?? sent.key;
    const body = { customer: key, ...sent };
    const request = { name, item: itemOf(url, body), idempotencyKey: key };
    if (key === undefined) return { ...request, status: 200 };
    const isCharge = url.startsWith(SHOP_URLS.charges);
    this.#charges += Number(isCharge);
    const fault = isCharge ? new Map(faults).get(this.#charges) : undefined;
    const known = this.#acts.get(`${url} ${key}`);
    if (fault !== undefined && comesBefore(fault) && !fault.startsWith('kept'))
      return { ...request, ...FAULTS_BEFORE[fault] };
    if (
      (fault === 'kept 402' || fault === 'kept 500') &&
      known === undefined &&
      !this.#failures.has(`${url} ${key}`)
    )
      this.#failures.set(`${url} ${key}`, FAULTS_BEFORE[fault]);
    const failure = this.#failures.get(`${url} ${key}`);
    if (failure !== undefined) return { ...request, ...failure };
    if (isCharge && correctsBody && body.customer === MISSPELLED && body.isMended !== true)
      return { ...request, status: 400 };
    if (isServiceStrict && known !== undefined && known.item !== request.item)
      return { ...request, status: 422 };
    const act = known ?? { item: request.item, receipt: this.#acts.size + 1 };
    this.#acts.set(`${url} ${key}`, act);
    const answer =
      fault === undefined || comesBefore(fault) ? { status: 200 } : FAULTS_AFTER[fault];
    return { ...request, ...answer, receipt: act.receipt, hasActed: known ? undefined : true };
  }
}

/** By simulated world, since all its machines reach the same shops. */
const shops = new WeakMap<EventQueue, Map<string, Shop>>();

export function openShop(world: EventQueue, step: ShopPlan): Shop {
  const shop = new Shop(step);
  shops.set(world, (shops.get(world) ?? new Map<string, Shop>()).set(step.name, shop));
  return shop;
}

export const shopOf = (world: EventQueue, name: string): Shop =>
  must(shops.get(world)?.get(name), 'The client has opened the shop');

/** `undefined` if the request goes to no shop. */
export function askShop(world: EventQueue, request: FetchRequest): Served | undefined {
  const base = Object.values(SHOP_URLS).find((url) => request.url.startsWith(url));
  return base && shopOf(world, request.url.slice(base.length)).serve(request);
}
