/**
 * Happened-before: A happened before B if a path of causes leads from A to B.
 */
import type { Moment } from './steps.ts';

/** The moment and all moments that happened before it. */
export function causalPastOf(moment: Moment): ReadonlySet<Moment> {
  const ancestors = new Set([moment]);
  for (const { causes } of ancestors) for (const cause of causes) ancestors.add(cause);
  return ancestors;
}

/** The moment and all moments that it happened before. */
export function causalFutureOf(
  { moments }: { readonly moments: readonly Moment[] },
  moment: Moment,
): ReadonlySet<Moment> {
  const future = new Set([moment]);
  for (const later of moments.slice(moment.index + 1)) {
    if (later.causes.some((cause) => future.has(cause))) future.add(later);
  }
  return future;
}

/** The shortest path from `a` to `b`, both included; `undefined` unless `a` happened before `b`. */
export function chainOf(a: Moment, b: Moment): readonly Moment[] | undefined {
  const effectOf = new Map<Moment, Moment | undefined>([[b, undefined]]);
  for (const effect of effectOf.keys()) {
    if (effectOf.has(a)) break;
    for (const cause of effect.causes) {
      if (cause.index >= a.index && !effectOf.has(cause)) effectOf.set(cause, effect);
    }
  }
  const chain = [a];
  for (let next = effectOf.get(a); next !== undefined; next = effectOf.get(next)) chain.push(next);
  return chain.length > 1 ? chain : undefined;
}
