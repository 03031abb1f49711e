/**
 * Defines topics, which all calls between machines use. A topic has schemas for its request and its answer.
 */
import type { Codec } from '@stormglass/runtime';
import type * as z from 'zod';

/** Returns the stored-record codec for a schema. Unlike a link's encoding, it preserves maps. */
export type RecordCodecs = <T>(schema: z.ZodType<T>) => Codec<T>;

/** A value whose wire form differs from the form that its handler uses. */
export interface Encoded<T> {
  /** The schema of the body, then those of the records in it. */
  readonly schemas: readonly z.ZodType[];
  readonly encode: (value: T, records: RecordCodecs) => unknown;
  /** Throws on anything but an encoded `T`. */
  readonly decode: (body: unknown, records: RecordCodecs) => T;
}

export type Payload<T> = z.ZodType<T> | Encoded<T>;

export interface Topic<Request, Answer> {
  /** Must never change. A machine does not answer a topic that it does not know. */
  readonly name: string;
  readonly request: Payload<Request>;
  readonly answer: Payload<Answer>;
  /** If absent, a call waits as long as the link holds. */
  readonly timeoutMs?: number;
}

export const topic = <Request, Answer>(one: Topic<Request, Answer>): Topic<Request, Answer> => one;

export const encoded = <T, Body>(form: {
  readonly body: z.ZodType<Body>;
  readonly records?: readonly z.ZodType[];
  readonly encode: (value: T, records: RecordCodecs) => Body;
  readonly decode: (body: Body, records: RecordCodecs) => T;
}): Encoded<T> => ({
  schemas: [form.body, ...(form.records ?? [])],
  encode: form.encode,
  decode: (body, records) => form.decode(form.body.parse(body), records),
});

export const isEncoded = <T>(payload: Payload<T>): payload is Encoded<T> => 'schemas' in payload;

/** How long a query waits for a machine that hangs. */
export const QUESTION_TIMEOUT_MS = 2_000;
