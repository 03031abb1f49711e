/**
 * Builds the schema of a union from a table with one schema for each `kind`. A plain discriminated union
 * compiles even if it lacks a member, and then rejects that member at run time. A table can be required to
 * be complete.
 */
import { must } from '@stormglass/core';
import * as z from 'zod';

/** One schema for each member of the union. */
export type SchemasOfKinds<Union extends { readonly kind: string }> = {
  readonly [Kind in Union['kind']]: z.ZodType<Extract<Union, { readonly kind: Kind }>>;
};

export function unionOfKinds<Schema extends z.ZodObject>(table: Readonly<Record<string, Schema>>) {
  const [first, ...others] = Object.values(table);
  return z.discriminatedUnion('kind', [must(first, 'a union has a member'), ...others]);
}
