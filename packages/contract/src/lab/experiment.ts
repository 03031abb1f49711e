/**
 * An experiment: a program, its data and a schedule, as plain JSON. Links, files and saved tests of the
 * Lab all have this shape (docs/studio/lab.md).
 */
import * as z from 'zod';
import { indexBody } from '../http/queries.ts';
import { capsuleKinds, allLevels, isKey } from '@stormglass/core';
import { dagBody } from '../http/dags.ts';
import { functionArtifact, functionBody } from '../http/functions.ts';
import { mockResponse } from '../http/recorded-response.ts';
import { versionVector, versionVectors } from '../values/version-vector.ts';
import { fixedDraw } from './random-draw.ts';
import { writeStamp } from './recording.ts';

/** The name, and invocation id, of the run of the experiment's own DAG. It starts before the first step. */
export const MAIN_RUN = 'main';
export const LAB_STEPS_MAX = 5_000;
export const LAB_MACHINES_MAX = 32;
const RUNS_MAX = 64;

const name = z.string().regex(/^[\w-]{1,64}$/u, 'expected letters, digits, "_" or "-"');
const key = z.string().refine(isKey, 'expected a key');
const level = z.enum(allLevels);
/**
 * Node → worker. A search varies the nodes that it leaves out. In a play they follow an upstream node, and
 * each new branch takes the next worker. `reserve#1` and so on are further workers for a list's items.
 */
const placement = z.record(z.string(), name);
/** Node → parameter → value. A value `{"$ref": key}` is read from the store. */
const nodeArguments = z.record(z.string(), z.record(z.string(), z.unknown()));

/**
 * The state of a key. `{key, value}` is enough; the body of `GET /keys/{key}` fits too and keeps its
 * version. With neither `value` nor `siblings` the key is absent or, as a write, is deleted.
 */
export const labEntry = z.object({
  key,
  /** A register by default. A counter or max has a number, a set an array, a map an object. */
  kind: z.enum(capsuleKinds).optional(),
  value: z.unknown().optional(),
  /** The concurrent values of a register, newest first. They take the place of `value`. */
  siblings: z
    .array(
      z.object({
        value: z.unknown(),
        writer: z.string().optional(),
        /** A hybrid timestamp. */
        timestamp: z.number().optional(),
      }),
    )
    .optional(),
  version: versionVector.optional(),
  dependencies: versionVectors.optional(),
});
export type LabEntry = z.infer<typeof labEntry>;

const labDag = dagBody.extend({ name });
export type LabDag = z.infer<typeof labDag>;

const labFunction = functionBody.extend({
  name: z.string().min(1),
  /** Runs in place of the source. A function that imports needs one, because the Lab cannot build. */
  artifact: functionArtifact.optional(),
});
export type LabFunction = z.infer<typeof labFunction>;

/** Another run, which begins at the step `start <name>`. Its name is its invocation id. */
const labRun = z.object({
  name,
  /** A run names either a DAG or a function. A function is one node, named like the function. */
  dag: z.string().optional(),
  function: z.string().optional(),
  /** By node, for a function too. */
  arguments: nodeArguments.default({}),
  /** The experiment's level by default. */
  level: level.optional(),
  placement: placement.optional(),
  /** The run whose session this one continues. It can start once that run has ended. */
  continues: name.optional(),
});
export type LabRun = z.infer<typeof labRun>;

/** Several answers to one request are given in turn, to each node of each run, and the last one again. */
const labResponse = mockResponse;
export type LabResponse = z.infer<typeof labResponse>;

/** The size of a search's steps: one access through `cloud`, or a node's whole call. */
export const grain = z.enum(['access', 'call']);
export type Grain = z.infer<typeof grain>;

/**
 * One choice for everything that an experiment leaves open. The experiment's own `caches` and placements
 * take precedence, and names that it does not have are ignored.
 */
export const labSetup = z.object({
  /** Worker → the keys that its cache holds at the start, as in `data`. */
  caches: z.record(name, z.array(key)).default({}),
  /** Run → node → worker. */
  placements: z.record(name, placement).default({}),
  /** Whether a commit notice waits for a step `notice`. Otherwise it arrives with the commit. */
  hasLateNotices: z.boolean().default(false),
  /** Whether each key's update is a message of its own, as if no two keys shared a storage node. */
  splitsUpdates: z.boolean().default(false),
});
export type LabSetup = z.infer<typeof labSetup>;

export const experiment = z.object({
  /** 2 is the format of bundles. The bundle of one DAG is an experiment too. */
  stormglass: z.literal([1, 2]),
  title: z.string().optional(),
  /** The `--env` with which `stormglass races` has saved it. The engine ignores it. */
  environment: z.string().optional(),
  dag: labDag,
  functions: z.array(labFunction),
  arguments: nodeArguments.default({}),
  /** The key under which the main run stores its result. */
  store: key.optional(),
  level: level.default('causal'),
  /** The contents of storage before the first step. */
  data: z.array(labEntry).default([]),
  /** The indexes of `cloud.query` and `cloud.count`. They are ready before the first step. */
  indexes: z.array(indexBody.omit({ status: true }).extend({ name })).optional(),
  /**
   * Worker → the contents of its cache: a key as in `data`, or an older state with its update in flight.
   * Naming any worker fixes all caches, so `{"w1": []}` keeps them empty. Otherwise a search varies them.
   */
  caches: z.record(name, z.array(z.union([key, labEntry]))).default({}),
  workers: z.array(name).min(1).max(LAB_MACHINES_MAX).default(['w1', 'w2']),
  storages: z.array(name).min(1).max(LAB_MACHINES_MAX).default(['s1', 's2']),
  /**
   * The keys that are on the first `count` of `storages` whenever they have a value. The first node owns
   * them. The first worker writes to the first node, the second to the second, and so on in turn.
   */
  replicas: z
    .array(z.object({ key, count: z.number().int().min(1).max(LAB_MACHINES_MAX) }))
    .optional(),
  placement: placement.default({}),
  /** The placements of the main run's second and later attempts. */
  retryPlacements: z.array(placement).optional(),
  /** For a recorded run: the clocks at each of its writes, in order. */
  stamps: z.array(writeStamp).max(LAB_STEPS_MAX).optional(),
  /** Further DAGs: sub-DAGs, callees of `cloud.invoke`, and those of `runs`. */
  dags: z.array(labDag).default([]),
  runs: z.array(labRun).max(RUNS_MAX).default([]),
  /**
   * Writes from outside, each made by a step `write <key>`, in this order for one key. A write with a
   * `version` is joined into storage as it is; any other is a client's put, merge or delete.
   */
  writes: z.array(labEntry).default([]),
  /** One step per line, in the notation of `move.ts`. */
  schedule: z.string().default(''),
  /** The setup from which the schedule starts. A search ignores both. */
  setup: labSetup.optional(),
  /** Decides the order when the cluster continues by itself. */
  seed: z.string().default('1'),
  /** The calls of `Math.random()` whose values do not come from the seed. */
  random: z.array(fixedDraw).optional(),
  /** The wall time at the start, in milliseconds since 1970. By default it is later than all of `data`. */
  startMs: z.number().min(0).optional(),
  /** Function → the result of a call that waits for something other than `cloud`. */
  answers: z.record(z.string(), z.unknown()).optional(),
  /** Wait, by its {@link waitNameOf} → the value with which searches and the seed resume it. */
  resumes: z.record(z.string(), z.unknown()).optional(),
  /** The answers to `fetch`. Nothing is sent. */
  responses: z.array(labResponse).optional(),
  grain: grain.optional(),
  /** Whether a search also lets one worker crash, at any step. */
  mayCrash: z.boolean().optional(),
  /** A module whose default export returns true while all is well. */
  rule: z.object({ title: z.string(), source: z.string() }).optional(),
  /** The state of the screen. The engine ignores it. */
  view: z
    .object({
      mode: z.enum(['play', 'compare', 'search', 'races', 'concurrent']).optional(),
      step: z.number().int().min(0).optional(),
      key: z.string().optional(),
      /** The level that Compare and Concurrent runs show beside `level`. */
      otherLevel: level.optional(),
      /** The step that Compare shows; by default its first difference. */
      comparedStep: z.number().int().min(0).optional(),
    })
    .default({}),
});
export type Experiment = z.infer<typeof experiment>;
export type ExperimentInput = z.input<typeof experiment>;

/** A wait's path without the indexes of items and rounds: `all/approve` for `all[2]/approve`. */
export const waitNameOf = (path: string): string => path.replaceAll(/\[\d+\]/gu, '');
