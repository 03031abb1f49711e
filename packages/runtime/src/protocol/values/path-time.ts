/**
 * A breakdown of a run's time up to a node, in microseconds. It is a tuple to keep edge triggers and results
 * small.
 */
import * as z from 'zod';

/**
 * All entries except `workUs` describe the slowest path to the node. The rest of that path's time was spent
 * waiting.
 */
export type PathTime = readonly [
  computingUs: number,
  readingUs: number,
  storingUs: number,
  /** Sleeping, and waiting for a response or a message. */
  outsideUs: number,
  /**
   * The computing time of all paths. Only one successor of a node receives it, so that it is counted once.
   */
  workUs: number,
  /** The function that has computed longest, and for how long. */
  heaviest: string,
  heaviestUs: number,
];

const us = z.number();
export const pathTime: z.ZodType<PathTime, PathTime> = z.tuple([
  us,
  us,
  us,
  us,
  us,
  z.string(),
  us,
]);

const lengthOf = (path: PathTime): number => path[0] + path[1] + path[2] + path[3];

const withWork = (path: PathTime, workUs: number): PathTime => [
  path[0],
  path[1],
  path[2],
  path[3],
  workUs,
  path[5],
  path[6],
];

export const withoutWork = (path: PathTime): PathTime => withWork(path, 0);

/** The slower of two paths that meet, with the work of both. */
export function joinPaths(a: PathTime | undefined, b: PathTime | undefined): PathTime | undefined {
  if (a === undefined || b === undefined) return a ?? b;
  return withWork(lengthOf(a) >= lengthOf(b) ? a : b, a[4] + b[4]);
}
