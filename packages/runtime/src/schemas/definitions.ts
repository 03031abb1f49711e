/**
 * The schemas of DAGs and functions. Like every schema in this folder, they are used for both messages and
 * stored records, so a change here needs a new protocol version and a new storage version. Their fingerprints
 * enforce that.
 */
import * as z from 'zod';
import {
  allLevels,
  annotationRules,
  keyOrigins,
  type Dag,
  type DagEdge,
  type DagNode,
  type SharedSettings,
  type FunctionDefinition,
  functionForms,
  type FunctionSettings,
  mismatchRules,
  type OnFailure,
  parameterTypes,
  type RunLimit,
} from '@stormglass/core';
import { migrateDefinition } from '@stormglass/migrations';
import type { FieldsOf } from './fields-of.ts';

const saved = {
  id: z.string().optional(),
  savedAtMs: z.number().optional(),
  actor: z.string().optional(),
  nonce: z.string().optional(),
  savedVersion: z.number().optional(),
};

const onFailure = z.object({
  function: z.string().optional(),
  dag: z.string().optional(),
  when: z.string().optional(),
} satisfies FieldsOf<OnFailure>);

const runLimit = z.object({
  key: z.string().optional(),
  concurrent: z.number().optional(),
  whileSuspended: z.boolean().optional(),
  runs: z.number().optional(),
  perMs: z.number().optional(),
} satisfies FieldsOf<RunLimit>);

const objective = z.object({
  p95Ms: z.number().optional(),
  p99Ms: z.number().optional(),
  rate: z.number().optional(),
});

const sharedSettings = {
  objective: objective.optional(),
  onFailure: onFailure.optional(),
  limits: z.array(runLimit).optional(),
  onMismatch: z.enum(mismatchRules).optional(),
  runName: z.string().optional(),
} satisfies FieldsOf<SharedSettings>;

const functionSettings = {
  ...sharedSettings,
  consistency: z.enum(allLevels).optional(),
  needs: z.array(z.string()).readonly().optional(),
  streamFetch: z.boolean().optional(),
  idempotencyKeys: z.enum(keyOrigins).optional(),
  keepWarm: z.number().optional(),
  annotations: z.enum(annotationRules).optional(),
  locked: z.boolean().optional(),
} satisfies FieldsOf<FunctionSettings>;

/**
 * Builds the schema of a DAG. The node and edge schemas are parameters because messages use the public
 * schemas, and a change to those must not change the stored format.
 */
export const dagWith = (dagNode: z.ZodType<DagNode>, dagEdge: z.ZodType<DagEdge>): z.ZodType<Dag> =>
  z.preprocess(
    migrateDefinition,
    z.object({
      ...saved,
      name: z.string(),
      version: z.number(),
      nodes: z.array(dagNode),
      edges: z.array(dagEdge),
      functionIds: z.array(z.string()).optional(),
      consistency: z.enum(allLevels).optional(),
      timeoutMs: z.number().optional(),
      ...sharedSettings,
      respondWith: z.array(z.string()).optional(),
      layout: z.map(z.string(), z.object({ x: z.number(), y: z.number() })).optional(),
    } satisfies FieldsOf<Dag>),
  );

export const functionWithoutSpace = z.object({
  ...saved,
  name: z.string(),
  version: z.number(),
  language: z.enum(['javascript', 'typescript', 'python']),
  source: z.string(),
  javascript: z.string(),
  parameters: z.array(
    z.object({ name: z.string(), required: z.boolean(), type: z.enum(parameterTypes).optional() }),
  ),
  cloudPosition: z.number().optional(),
  isHandler: z.literal(true).optional(),
  export: z.string().optional(),
  form: z.enum(functionForms).optional(),
  runsAs: z.enum(functionForms).optional(),
  entry: z
    .object({
      isCommonJs: z.literal(true).optional(),
      exportName: z.string().optional(),
      takesCallback: z.literal(true).optional(),
    })
    .optional(),
  files: z.record(z.string(), z.string()).optional(),
  packages: z.record(z.string(), z.string()).optional(),
  hashes: z.record(z.string(), z.array(z.string())).optional(),
  blobs: z.record(z.string(), z.object({ sha256: z.string(), bytes: z.number() })).optional(),
  env: z.record(z.string(), z.union([z.string(), z.object({ $secret: z.string() })])).optional(),
  artifact: z
    .object({ code: z.string(), map: z.string(), packageBytes: z.record(z.string(), z.number()) })
    .optional(),
  timeoutMs: z.number(),
  memoryMb: z.number(),
  ...functionSettings,
  levelOrigin: z.enum(['none', 'migration']).optional(),
  warnings: z
    .array(
      z.object({
        id: z.string().optional(),
        detail: z.string(),
        file: z.string().optional(),
        line: z.number().optional(),
        column: z.number().optional(),
        package: z.string().optional(),
      }),
    )
    .readonly()
    .optional(),
} satisfies FieldsOf<Omit<FunctionDefinition, 'space'>>);
