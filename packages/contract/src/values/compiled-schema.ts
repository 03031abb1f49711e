/**
 * Schemas of hot paths, compiled by zod into one function each.
 */
import * as z from 'zod';

/** Compiles on first use: that takes milliseconds, and most processes use few schemas. */
export function compiledOnUse<Schema extends z.ZodType>(schema: Schema): () => Schema {
  let compiled: Schema | undefined;
  return () => (compiled ??= z.compile(schema));
}

/** Refers to a schema from inside itself. `z.lazy` would make a cycle, which zod does not compile. */
export const nested = <Value>(schemaOf: () => z.ZodType<Value>): z.ZodType<Value> =>
  z.custom<Value>((value) => schemaOf().safeParse(value).success);
