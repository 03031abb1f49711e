/** The calls of `Math.random()` in a play (docs/reference/lab-files.md#random-numbers). */
import * as z from 'zod';

/** A play records only the first draws of each call, since a function may draw millions of values. */
export const CALL_DRAWS_MAX = 32;

/** One call of `Math.random()`. `index` counts the earlier draws of the same call of the node. */
export const randomDraw = z.object({
  run: z.string(),
  node: z.string(),
  index: z.number().int().min(0),
});
export type RandomDraw = z.infer<typeof randomDraw>;

/** A draw that returns `value` in every attempt, in place of the seed's value. */
export const fixedDraw = randomDraw.extend({ value: z.number().min(0).lt(1) });
export type FixedDraw = z.infer<typeof fixedDraw>;

export const isSameDraw = (a: RandomDraw, b: RandomDraw): boolean =>
  a.index === b.index && a.run === b.run && a.node === b.node;
