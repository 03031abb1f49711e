/**
 * Bodies that DAGs and functions have in common: their versions, and renaming.
 */
import * as z from 'zod';
import { dagDetail } from './dags.ts';
import { functionDetail } from './functions.ts';
import { route } from './route.ts';
import { triggerDetail } from './triggers.ts';

const renameBody = z.strictObject({ name: z.string() });

const versionList = z.object({
  /** Newest first. Equal versions in a row are one entry. */
  versions: z.array(
    z.object({
      version: z.number(),
      /** The oldest of the equal versions that end with `version`; absent if there is just that one. */
      firstVersion: z.number().optional(),
      /** ISO 8601; absent if the time was not recorded. */
      savedAt: z.string().optional(),
      /** The named token that has saved it. */
      actor: z.string().optional(),
      /** The number of runs of these versions in the history. */
      runs: z.number(),
    }),
  ),
  /** The DAG or function has been deleted. */
  deleted: z.boolean().optional(),
  cursor: z.string().optional(),
});
export type VersionList = z.infer<typeof versionList>;

/**
 * Each change of a DAG's drawing, of its functions or of its triggers. What was saved together is one entry.
 */
const publishList = versionList.extend({
  /** Newest first. `runs` counts all runs of the DAG's version. */
  versions: z.array(
    versionList.shape.versions.element.extend({
      /** `3` for the publish that saved version 3 of the DAG, and `3.1` for the next one that kept it. */
      id: z.string(),
      /** The names of those that differ from the publish before. */
      functions: z.array(z.string()),
      triggers: z.array(z.string()),
    }),
  ),
});
export type PublishList = z.infer<typeof publishList>;

/** A DAG with its functions and triggers, as a publish has left them. */
const publishDetail = z.object({
  dag: dagDetail,
  functions: z.array(functionDetail),
  triggers: z.array(triggerDetail.omit({ etag: true })),
});
export type PublishDetail = z.infer<typeof publishDetail>;

export const restoreBody = z.strictObject({
  /** The id that the newest publish must have. Otherwise the answer is 412. */
  newest: z.string().optional(),
});

const deletedList = z.object({
  deleted: z.array(
    z.object({
      kind: z.enum(['dag', 'function']),
      name: z.string(),
      /** Tells it from others of its name: pass it as `?deleted=` when you ask for its versions. */
      id: z.string(),
      /** Its last version, and when that was saved (ISO 8601). */
      version: z.number(),
      savedAt: z.string().optional(),
    }),
  ),
  cursor: z.string().optional(),
});
export type DeletedList = z.infer<typeof deletedList>;

export const renameDagRoute = route('PATCH', '/dags/{name}', dagDetail, renameBody);
export const listPublishesRoute = route('GET', '/dags/{name}/publishes', publishList);
export const getPublishRoute = route('GET', '/dags/{name}/publishes/{id}', publishDetail);
export const listDagVersionsRoute = route('GET', '/dags/{name}/versions', versionList);
export const listDeletedRoute = route('GET', '/deleted', deletedList);
export const renameFunctionRoute = route('PATCH', '/functions/{name}', functionDetail, renameBody);
export const listFunctionVersionsRoute = route('GET', '/functions/{name}/versions', versionList);
