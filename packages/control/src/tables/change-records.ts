/**
 * The stored records of changes that take several writes: renames, batches, deploys and forgetting.
 */
import { capsuleKinds } from '@stormglass/core';
import { migrateBatchIntent } from '@stormglass/migrations';
import { storedDag, storedFunction } from '@stormglass/runtime';
import * as z from 'zod';
import { triggerRecord } from './trigger-record.ts';

/** A request to forget data, after its keys have been deleted and while its runs are being erased. */
export const forgetIntent = z.object({
  keys: z.array(z.string()).readonly(),
  prefixes: z.array(z.string()).readonly(),
  runs: z.array(z.string()).readonly(),
  /** The ids in `runs` that have failed or were cancelled. */
  failed: z.array(z.string()).readonly(),
});
export type ForgetIntent = z.infer<typeof forgetIntent>;

export const renameIntent = z.object({
  kind: z.enum(['dag', 'function']),
  from: z.string(),
  to: z.string(),
});
export type Rename = z.infer<typeof renameIntent>;

/** A change is identified by the digest of its content before it is written, and by its ETag afterwards. */
const change = z.object({
  name: z.string(),
  digest: z.string().optional(),
  etag: z.string().optional(),
});
export type MadeChange = z.infer<typeof change>;
const keyChange = change.extend({
  before: z
    .object({
      key: z.string(),
      kind: z.enum(capsuleKinds).optional(),
      value: z.string(),
      expiresAtMs: z.number().optional(),
    })
    .optional(),
});
export type KeyChange = z.infer<typeof keyChange>;

const currentIntent = z.object({
  /** The DAG that is saved last. Empty if there is none. */
  dag: z.string(),
  /** The nonce of all functions and DAGs that the batch saves. */
  nonce: z.string().optional(),
  functions: z.array(change.extend({ before: storedFunction.optional() })),
  dags: z.array(change.extend({ before: storedDag.optional() })).optional(),
  keys: z.array(keyChange).readonly(),
  /** One of the triggers. They are saved last and atomically, so they never need undoing. */
  trigger: change.optional(),
  /**
   * A deploy has more steps after its triggers, so it lists them here instead. An entry without a digest is a
   * deletion.
   */
  triggers: z.array(change.extend({ before: triggerRecord.optional() })).optional(),
  /** The definitions that a deploy deletes, in that order. */
  deleted: z.object({ functions: z.array(storedFunction), dags: z.array(storedDag) }).optional(),
});

/** The changes that a copy, an import or a deploy is about to make. */
export const batchIntent = z.preprocess(migrateBatchIntent, currentIntent);
export type Intent = z.infer<typeof batchIntent>;

/** A name such as `functions/charge` → the project that has deployed it last. */
export const projectsRecord = z.map(z.string(), z.string());

/** A name of a project → the `folder` in the bundle that has claimed it. */
export const foldersRecord = z.map(z.string(), z.string());

/** Each exclusive project → the names in its last deploy. Another project may have deployed a name first. */
export const exclusiveRecord = z.map(z.string(), z.array(z.string()));

/** Without `before`, the name was free. Otherwise the referenced version is in the archive. */
const definitions = z.array(
  z.object({
    name: z.string(),
    before: z.object({ id: z.string(), name: z.string(), version: z.number() }).optional(),
  }),
);

const indexes = z
  .array(z.object({ name: z.string(), prefix: z.string(), fields: z.array(z.string()).readonly() }))
  .readonly();

/**
 * The changes of one DAG's triggers, oldest first. Each has what it replaced, as the archive of versions
 * does.
 */
export const triggerChanges = z.array(
  z.object({
    name: z.string(),
    /** Absent if the DAG had no trigger of that name. */
    before: triggerRecord.optional(),
    savedAtMs: z.number(),
    /** That of the batch, which its functions and DAGs have too. */
    nonce: z.string().optional(),
    actor: z.string().optional(),
  }),
);
export type TriggerChange = z.infer<typeof triggerChanges>[number];

export const deployRecord = z.object({
  /** The indexes that the project last declared, even in a deploy that changed nothing else. */
  indexes: indexes.optional(),
  /** The indexes that the functions had before this deploy. */
  indexesBefore: indexes.optional(),
  project: z.string().optional(),
  /** As in the bundle. */
  folder: z.string().optional(),
  /** The projects that the deploy's names had before it. */
  projectsBefore: projectsRecord.optional(),
  foldersBefore: foldersRecord.optional(),
  functions: definitions,
  dags: definitions,
  triggers: z.array(
    z.object({
      name: z.string(),
      before: triggerRecord.optional(),
      /** The deploy switched the trigger on or off. */
      isSwitched: z.boolean().optional(),
    }),
  ),
});
export type Deploy = z.infer<typeof deployRecord>;
