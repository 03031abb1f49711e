import type * as z from 'zod';

/** A shape with exactly the fields of `T`: adding or renaming even an optional one fails to compile. */
export type FieldsOf<T> = Record<keyof T, z.ZodType>;
