/**
 * Bundles: functions, DAGs, triggers, indexes and keys as one JSON document (docs/reference/cli.md#bundles).
 */
import * as z from 'zod';
import { capsuleKinds, isKey, KEY_LENGTH_MAX } from '@stormglass/core';
import { givenTime } from '../values/given-time.ts';
import { dagBody, dagWarning } from './dags.ts';
import { functionBody, functionWarning } from './functions.ts';
import { moveBody, movedInvocations } from './moves.ts';
import { keyBody } from './keys.ts';
import { indexBody } from './queries.ts';
import { route } from './route.ts';
import { declarationWarning } from './settings.ts';
import { triggerBody } from './triggers.ts';
import { restoreBody } from './versions.ts';

const DEFINITIONS_MAX = 2_000;
const KEYS_MAX = 50_000;

const name = z.string();
/** The body of a PUT, with its name as the first field. */
const named = <Shape extends z.ZodRawShape>({ shape }: z.ZodObject<Shape>) =>
  z.strictObject({ name }).extend(shape).extend({ name });
const bundledDag = named(dagBody);
export const bundledFunctions = z.array(named(functionBody)).max(DEFINITIONS_MAX);

/** The body of `GET /keys/{key}` fits too. */
const bundledKey = keyBody
  .pick({ value: true, siblings: true, version: true, etag: true, dependencies: true })
  .extend({
    key: z.string().min(1).max(KEY_LENGTH_MAX).refine(isKey, 'expected well-formed text'),
    /** A register by default. A counter or max has a number, a set an array, a map an object. */
    kind: z.enum(capsuleKinds).optional(),
    /** When a register's value is deleted. An import leaves it out if that is past. */
    expiresAt: givenTime.optional(),
  });

export const conflictChoices = ['keep', 'replace', 'copy'] as const;
export type ConflictChoice = (typeof conflictChoices)[number];

/** The bundle of one DAG has `dag`, `arguments`, and its sub-DAGs in `dags`. That of a space has no `dag`. */
const bundle = z.strictObject({
  stormglass: z.literal(2),
  functions: bundledFunctions.optional(),
  dag: bundledDag.optional(),
  /** The inputs of the DAG's newest run: node → parameter → value. An import saves them nowhere. */
  arguments: z.record(z.string(), z.unknown()).optional(),
  dags: z.array(bundledDag).max(DEFINITIONS_MAX).optional(),
  triggers: z.array(named(triggerBody)).max(DEFINITIONS_MAX).optional(),
  /** They are ready before anything else changes. Nothing but its own route deletes one. */
  indexes: z.array(named(indexBody)).max(DEFINITIONS_MAX).optional(),
  /** Names only. */
  secrets: z.array(z.string().max(200)).max(DEFINITIONS_MAX).optional(),
  data: z.array(bundledKey).max(KEYS_MAX).optional(),
});
export type Bundle = z.input<typeof bundle>;

export const bundleBody = bundle.extend({
  /** For names that have other content on the server. Only `replace` overwrites keys. */
  onConflict: z.enum(conflictChoices).optional(),
  /** Without it, new triggers arrive disabled. */
  enableTriggers: z.boolean().optional(),
  /** Without it, the bundle's keys start no key trigger. */
  runKeyTriggers: z.boolean().optional(),
  /** The bundle is a whole service: each changed function must load, and a rollback can undo it. */
  deploy: z.boolean().optional(),
  /** Names the service, so that others can share its space. Needs `deploy`. */
  project: z.string().min(1).max(214).optional(),
  /** The project replaces no other's definitions, and no other replaces its own. Needs `project`. */
  exclusive: z.boolean().optional(),
  /**
   * Tells folders apart. Any text will do. Without `project`, each prunes only its own definitions. With it,
   * replacing or pruning those of another folder needs `takeOver`.
   */
  folder: z.string().max(64).optional(),
  /** Replaces other projects' definitions all the same. */
  takeOver: z.boolean().optional(),
  /** Deletes the definitions that the bundle lacks, but no other project's. Needs `deploy`. */
  prune: z.boolean().optional(),
  /**
   * Moves the waiting runs of its DAGs to the new versions, before any resume reaches them. Needs `deploy`.
   */
  move: z.strictObject({ renamed: moveBody.shape.renamed }).optional(),
  /** The triggers that are deleted together with the import. */
  deleteTriggers: z.array(name).max(DEFINITIONS_MAX).optional(),
  /** A name such as `functions/charge` → the `etag` that it must still have, or `null` if it must be free. */
  ifMatch: z.record(z.string(), z.string().nullable()).optional(),
});
export type BundleBody = z.input<typeof bundleBody>;

/** Names such as `functions/charge`, `dags/orders` and `triggers/order`. */
const names = z.array(z.string());

/** An optional field is absent where it has nothing to tell. */
const bundleImported = z.object({
  created: names,
  updated: names,
  unchanged: names,
  /** The names in `unchanged` whose content differs from the bundle's. */
  kept: names.optional(),
  /** With `copy`: the name in the bundle → the one in `created`. */
  copies: z.record(z.string(), z.string()).optional(),
  /** How many keys got the bundle's value, how many of those had another, and how many kept another. */
  keys: z.object({ written: z.number(), replaced: z.number(), kept: z.number() }).optional(),
  /** DAGs outside the bundle that the new parameters do not fit, or whose callers must send others. */
  breaks: z.array(z.string()).optional(),
  /** Secrets that the bundle names, and the space does not have. */
  missingSecrets: z.array(z.string()).optional(),
  /** The things that the bundle's functions use and Stormglass lacks. */
  warnings: z.array(functionWarning.extend({ function: z.string() })).optional(),
  /** The places where the bundle's DAGs, or those that run them, may not do what was drawn. */
  dagWarnings: z.array(dagWarning).optional(),
  /** The reasons why the bundle's triggers may not run as meant. */
  triggerWarnings: z.array(declarationWarning.extend({ trigger: z.string() })).optional(),
  /** The reasons why the bundle's indexes may not order their keys. */
  indexWarnings: z.array(declarationWarning.extend({ index: z.string() })).optional(),
  /** Endpoint → the ports that its caller cannot fill, as `node.port`. */
  closedPorts: z.record(z.string(), z.array(z.string())).optional(),
  /** Each setting of an updated definition that changes. `from` or `to` is absent if it is not set. */
  settingChanges: z
    .array(
      z.object({
        name,
        setting: z.string(),
        from: z.unknown().optional(),
        to: z.unknown().optional(),
      }),
    )
    .optional(),
  /** The names that `prune`, `deleteTriggers`, a rollback or a restore has deleted. */
  deleted: names.optional(),
  /** The functions that are called in another form from now on. */
  formChanges: z.array(z.object({ name: z.string(), from: z.string(), to: z.string() })).optional(),
  /** The project whose deploy a rollback has undone. */
  project: z.string().optional(),
  /** The waiting runs of each function or DAG of which a deploy or a rollback changes a part. */
  waitingRuns: z
    .array(
      z.object({
        name,
        /** Runs at a wait, which keep their versions. */
        suspended: z.number(),
        /** Delayed starts that will run the new version. */
        starts: z.number(),
        /** Delayed starts whose values no longer fit. They will run the version that they fitted. */
        unfitStarts: z.number(),
      }),
    )
    .optional(),
  // The fields below are in the answer to a deploy only.
  /** The names that the space has and the bundle lacks. `prune` would delete them. */
  stale: names.optional(),
  /** The bundle's names that another project had deployed last. */
  takenOver: z.array(z.object({ name, project: z.string() })).optional(),
  /** The names that the bundle lacks and `prune` has left, since another project has deployed them last. */
  spared: z.array(z.object({ name, project: z.string().optional() })).optional(),
  /** The settings that the limits of the space have lowered. */
  lowered: z
    .array(z.object({ name, setting: z.string(), from: z.number(), to: z.number() }))
    .optional(),
  /** Function → imported package → the version that runs. */
  packages: z.record(z.string(), z.record(z.string(), z.string())).optional(),
  /** Functions whose top level awaits a response. They were loaded only up to there. */
  partlyLoaded: z.array(z.string()).optional(),
  /** With `move`: the outcomes for each DAG that has runs which have not ended. */
  moves: z.array(movedInvocations.extend({ dag: name })).optional(),
});
export type BundleImported = z.infer<typeof bundleImported>;

export const getBundleRoute = route('GET', '/bundle', bundle);
export const importBundleRoute = route('POST', '/bundles', bundleImported, bundleBody);
export const rollBackRoute = route('POST', '/bundles/rollback', bundleImported);
export const getDagBundleRoute = route('GET', '/dags/{name}/bundle', bundle);
export const restorePublishRoute = route(
  'POST',
  '/dags/{name}/publishes/{id}/restore',
  bundleImported,
  restoreBody,
);
