/**
 * Schemas of hot paths, compiled by zod into one function each.
 */
import * as z from 'zod';

const compiledSchemas = new WeakMap<z.ZodType, z.ZodType>();

/** Every space has endpoints of its own, and they share their compiled schemas. */
function compileOnce<Schema extends z.ZodType>(schema: Schema): Schema {
  if (!compiledSchemas.has(schema)) compiledSchemas.set(schema, z.compile(schema));
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- a map cannot tie value types to keys
  return compiledSchemas.get(schema) as Schema;
}

/** Compiles on first use: that takes milliseconds, and most processes use few schemas. */
export function compiledOnUse<Schema extends z.ZodType>(schema: Schema): () => Schema {
  let compiled: Schema | undefined;
  return () => (compiled ??= compileOnce(schema));
}

/** Refers to a schema from inside itself. `z.lazy` would make a cycle, which zod does not compile. */
export const nested = <Value>(schemaOf: () => z.ZodType<Value>): z.ZodType<Value> =>
  z.custom<Value>((value) => schemaOf().safeParse(value).success);
