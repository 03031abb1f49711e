/**
 * Bodies of `/api/v1/spaces` (docs/operating/spaces.md).
 */
import * as z from 'zod';
import { route } from './route.ts';

const spaceBody = z.strictObject({
  title: z.string().trim().min(1).max(100).optional(),
  /** The ids of the people who work in the space. Replaces the list. */
  people: z.array(z.string().max(100)).max(1_000).optional(),
});
export type SpaceBody = z.input<typeof spaceBody>;

const spaceDetail = z.object({
  space: z.string(),
  title: z.string(),
  people: z.array(z.string()),
  /** How many functions, DAGs and keys the space has. */
  functions: z.number(),
  dags: z.number(),
  keys: z.number(),
  /** The size of the keys and their values. */
  bytes: z.number(),
  kind: z.enum(['main', 'class', 'personal', 'shared']),
  /** Whether the caller may change and run things in the space. */
  mayChange: z.boolean(),
  /** Whether the caller may add people to the space. */
  mayShare: z.boolean(),
});
export type SpaceDetail = z.infer<typeof spaceDetail>;

const spaceList = z.array(spaceDetail);

/** The people who could work in a space beside its holder. */
const candidateList = z.array(z.object({ id: z.string(), name: z.string() }));
export type CandidateList = z.infer<typeof candidateList>;

const copyBody = z.strictObject({
  from: z.union(
    [
      z.strictObject({ space: z.string(), dag: z.string() }),
      z.strictObject({ lesson: z.string() }),
    ],
    'expected {"space", "dag"} or {"lesson"}',
  ),
  /** The name of the new DAG; by default that of the original. */
  name: z.string().optional(),
  /** Also copies the DAG's keys. */
  data: z.boolean().optional(),
});
export type CopyBody = z.input<typeof copyBody>;

const copyMade = z.object({
  dag: z.string(),
  functions: z.array(z.string()),
  /** Absent if the DAG has none. */
  subDags: z.array(z.string()).optional(),
  /** How many keys now have the original's values, and the size of those values. */
  keys: z.number(),
  bytes: z.number(),
  /** Keys that the space already had with another value. They stay as they are. */
  changedKeys: z.array(z.string()).optional(),
  /** The inputs of the original's newest run: node → parameter → value. */
  arguments: z.record(z.string(), z.record(z.string(), z.unknown())).optional(),
});
export type CopyMade = z.infer<typeof copyMade>;

export const takeCopyRoute = route('POST', '/copies', copyMade, copyBody);
export const listSpacesRoute = route('GET', '/spaces', spaceList);
export const getSpaceRoute = route('GET', '/spaces/{space}', spaceDetail);
export const putSpaceRoute = route('PUT', '/spaces/{space}', spaceDetail, spaceBody);
export const deleteSpaceRoute = route('DELETE', '/spaces/{space}');
export const listCandidatesRoute = route('GET', '/spaces/{space}/candidates', candidateList);
