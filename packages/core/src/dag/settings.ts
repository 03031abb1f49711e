/**
 * One table of the settings of functions and DAGs. Code that copies, compares or displays a definition
 * iterates over this table, so that it cannot miss a setting.
 */
import type { DagName, FunctionName, NodeId } from '../base/ids.ts';
import { canonicalJson } from '../text/canonical-json.ts';
import { compareTexts } from '../text/text-order.ts';
import type { ConsistencyLevel } from '../base/consistency-level.ts';

/**
 * Which arguments of a Python function are converted to their annotated type: all, only plain strings from an
 * endpoint, or none.
 */
export const annotationRules = ['convert', 'endpoints', 'ignore'] as const;
export type AnnotationRule = (typeof annotationRules)[number];

/**
 * Whether to stop or send a request with an idempotency key that conflicts with an earlier request of its
 * run.
 */
export const mismatchRules = ['stop', 'send'] as const;
export type MismatchRule = (typeof mismatchRules)[number];

/** The values of the settings that a function or a DAG does not state. */
export const DEFAULT_SETTINGS = { onMismatch: 'stop', annotations: 'convert' } as const;

/** A limit for one percentile of the latency. With a `rate`, in calls a second, it is an SLA. */
export interface Objective {
  readonly p95Ms?: number | undefined;
  readonly p99Ms?: number | undefined;
  readonly rate?: number | undefined;
}

/** The handler that starts when a run fails or is cancelled. Exactly one of `function` and `dag` is set. */
export interface OnFailure {
  readonly function?: FunctionName | undefined;
  readonly dag?: DagName | undefined;
  /** A condition about `error`. If absent, every failure starts the handler. */
  readonly when?: string | undefined;
}

/** An entry of `limits`. It has `concurrent`, or `runs` with `perMs`. */
export interface RunLimit {
  /** A dotted path into the arguments. The limit applies separately to each value at that path. */
  readonly key?: string | undefined;
  readonly concurrent?: number | undefined;
  readonly whileSuspended?: boolean | undefined;
  readonly runs?: number | undefined;
  readonly perMs?: number | undefined;
}

/** The settings that both functions and DAGs have. */
export interface SharedSettings {
  readonly objective?: Objective | undefined;
  readonly onFailure?: OnFailure | undefined;
  readonly limits?: RunLimit[] | undefined;
  /** Applies to the runs that are started on this function or DAG. */
  readonly onMismatch?: MismatchRule | undefined;
  /** A dotted path into the arguments. The value there is the name of a run. */
  readonly runName?: string | undefined;
}

/**
 * Where a function's idempotency keys come from. `own`, the default: the author chooses them, or they are
 * UUIDs, which the platform recognizes. `drawn`: a package makes a key from random bytes for each request.
 */
export const keyOrigins = ['own', 'drawn'] as const;

export interface DagSettings extends SharedSettings {
  /**
   * The sinks that can supply an endpoint's response. If exactly one of them succeeds, its result is the
   * response. Otherwise the run's result is plain data. If absent, a run's only result may describe a
   * response.
   */
  readonly respondWith?: NodeId[] | undefined;
}

export interface FunctionSettings extends SharedSettings {
  /** The level of its own runs, and the least level of a run that calls it. */
  readonly consistency?: ConsistencyLevel | undefined;
  /** The function runs only on machines that have all these labels. Never an empty list. */
  readonly needs?: readonly string[] | undefined;
  /** `fetch` resolves at the headers of a response of any type, whose body then streams. */
  readonly streamFetch?: boolean | undefined;
  /** Determines whether identical requests with different keys are separate operations or duplicates. */
  readonly idempotencyKeys?: (typeof keyOrigins)[number] | undefined;
  /** The number of loaded instances that each machine keeps, if it can run this Python function. */
  readonly keepWarm?: number | undefined;
  readonly annotations?: AnnotationRule | undefined;
  /** As in `PythonPackages`. */
  readonly locked?: boolean | undefined;
}

export type SettingName = keyof FunctionSettings | keyof DagSettings;

interface Setting {
  /** Begins the setting's line in a comparison of versions. A list has a line for each entry. */
  readonly label: string;
  /** The order of the list's entries does not matter. */
  readonly isUnordered?: true;
  /** The list is treated as a single value, and an empty list differs from an absent one. */
  readonly isWhole?: true;
}

/** The settings are listed in the order in which they are exported. */
const settingTable: Readonly<Record<SettingName, Setting>> = {
  runName: { label: 'run name' },
  objective: { label: 'objective' },
  onFailure: { label: 'on failure' },
  limits: { label: 'limit' },
  onMismatch: { label: 'on mismatch' },
  respondWith: { label: 'respond with', isUnordered: true, isWhole: true },
  consistency: { label: 'consistency' },
  needs: { label: 'needs', isUnordered: true },
  streamFetch: { label: 'stream fetch' },
  idempotencyKeys: { label: 'idempotency keys' },
  keepWarm: { label: 'keep warm' },
  annotations: { label: 'annotations' },
  locked: { label: 'locked' },
};

const isSettingName = (name: string): name is SettingName => Object.hasOwn(settingTable, name);

export const settingNames: readonly SettingName[] = Object.keys(settingTable).filter(isSettingName);

type AnySettings = { readonly [Name in SettingName]?: unknown };

type Copy<Value> = Value extends readonly (infer Entry)[] ? Entry[] : Value;

/** The settings that are set. `null` counts as not set, and so do most empty lists. */
export function settingsOf<T extends AnySettings>(definition: T | undefined) {
  const settings: { [Name in keyof T & SettingName]?: Copy<NonNullable<T[Name]>> } = {};
  for (const name of settingNames) {
    const value: unknown = definition?.[name];
    if (value === undefined || value === null) continue;
    if (!Array.isArray(value)) Object.assign(settings, { [name]: value });
    else if (value.length > 0 || settingTable[name].isWhole)
      Object.assign(settings, { [name]: value.slice() });
  }
  return settings;
}

/** Like {@link settingsOf}, with each unordered list sorted. */
export function sortedSettingsOf<T extends AnySettings>(definition: T) {
  const settings = settingsOf(definition);
  for (const [name, value] of Object.entries(settings))
    if (isSettingName(name) && settingTable[name].isUnordered && Array.isArray(value))
      value.sort((a, b) => compareTexts(canonicalJson(a), canonicalJson(b)));
  return settings;
}

/** Like {@link sortedSettingsOf}, without the settings that only state their default. */
const changedSettingsOf = (definition: AnySettings): AnySettings =>
  Object.fromEntries(
    Object.entries(sortedSettingsOf(definition)).filter(
      ([name, value]) => value !== Reflect.get(DEFAULT_SETTINGS, name),
    ),
  );

/** A canonical string that is the same for settings with the same effect. */
export const settingsTextOf = (definition: AnySettings): string =>
  canonicalJson(changedSettingsOf(definition));

export const haveEqualSettings = (a: AnySettings, b: AnySettings): boolean =>
  settingsTextOf(a) === settingsTextOf(b);

/** A line for each setting, or for each entry of its list, as in `limit {"concurrent":1}`. */
export function settingLinesOf(definition: AnySettings): string[] {
  const settings = changedSettingsOf(definition);
  return settingNames.flatMap((name) =>
    (settingTable[name].isWhole && name in settings
      ? [settings[name]]
      : [settings[name] ?? []].flat()
    ).map(
      (one) => `${settingTable[name].label} ${typeof one === 'string' ? one : JSON.stringify(one)}`,
    ),
  );
}
