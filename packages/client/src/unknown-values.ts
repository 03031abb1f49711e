/**
 * A later server may send values of an enumeration that this client does not know. An answer passes with such
 * a value as it came. An event that has one is skipped, because a view cannot fold it. Any other schema
 * violation is an error.
 */
import { eventRecord } from '@stormglass/contract';

/** The part of zod's report of one issue that tells an unknown value from a malformed one. */
interface Issue {
  readonly code: string;
  readonly input?: unknown;
  readonly discriminator?: string | undefined;
  /** For a union: the issues of each branch. */
  readonly errors?: readonly (readonly Issue[])[];
}

type Parsed<T> =
  | { success: true; data: T }
  | { success: false; data?: undefined; error: Error & { readonly issues?: readonly Issue[] } };

/** The part of a zod schema that the client uses. */
export interface Schema<T> {
  safeParse(input: unknown, options?: { readonly reportInput?: boolean }): Parsed<T>;
}

export const fieldOf = (value: unknown, name: string): unknown =>
  typeof value === 'object' && value !== null ? Reflect.get(value, name) : undefined;

function isUnknownValue({ code, input, discriminator, errors = [] }: Issue): boolean {
  if (code === 'invalid_value') return typeof input === 'string';
  if (code !== 'invalid_union') return false;
  return discriminator === undefined
    ? errors.some((branch) => branch.every(isUnknownValue))
    : typeof fieldOf(input, discriminator) === 'string';
}

/** Whether `body` misses the schema, and only by values that the schema does not list. */
function hasOnlyUnknownValues(schema: Schema<unknown>, body: unknown): boolean {
  const parsed = schema.safeParse(body, { reportInput: true });
  return !parsed.success && parsed.error.issues?.every(isUnknownValue) === true;
}

export function parseWithUnknownValues<T>(schema: Schema<T>, body: unknown): Parsed<T> {
  const parsed = schema.safeParse(body);
  if (parsed.success || !hasOnlyUnknownValues(schema, body)) return parsed;
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- no type lists later values
  return { success: true, data: body as T };
}

/** The `events` of a frame or a trace, before it is validated. */
export function rawEventsOf(body: unknown): readonly unknown[] {
  const events = fieldOf(body, 'events');
  return Array.isArray(events) ? events : [];
}

/** Wraps the schema of a body with `events`. Only a body that it refuses is looked at event by event. */
export const skippingUnknownEvents = <T>(schema: Schema<T>): Schema<T> => ({
  safeParse(body) {
    const whole = schema.safeParse(body);
    if (whole.success || typeof body !== 'object') return whole;
    const all = rawEventsOf(body);
    const events = all.filter((event) => !hasOnlyUnknownValues(eventRecord, event));
    return parseWithUnknownValues(schema, events.length < all.length ? { ...body, events } : body);
  },
});
