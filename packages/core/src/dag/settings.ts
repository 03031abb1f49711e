/**
 * One table of the settings of functions and DAGs, and one of the settings of triggers. Code that copies,
 * compares or displays a definition iterates over these tables, so that it cannot miss a setting.
 */
import type { DagName, FunctionName, NodeId } from '../base/ids.ts';
import { canonicalJson } from '../text/canonical-json.ts';
import { compareTexts } from '../text/text-order.ts';
import type { AnnotationRule, MismatchRule } from './editions.ts';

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
  /** Chooses the defaults of editions.ts. */
  readonly edition?: number | undefined;
  readonly objective?: Objective | undefined;
  readonly onFailure?: OnFailure | undefined;
  readonly limits?: RunLimit[] | undefined;
  /** Applies to the runs that are started on this function or DAG. */
  readonly onMismatch?: MismatchRule | undefined;
  /** A dotted path into the arguments. The value there is the name of a run. */
  readonly runName?: string | undefined;
}

/**
 * Where a function's idempotency keys come from. `own`: the author chooses them. `drawn`: a package generates
 * a random key for each request.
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

export interface TriggerSettings {
  /** Chooses the defaults of editions.ts. */
  readonly edition?: number | undefined;
  /** The ports that the caller of a DAG's endpoint may fill although they have a value, as `node.port`. */
  readonly open?: '*' | string[] | undefined;
  readonly publicAddress?: boolean | undefined;
  readonly decodeCharset?: boolean | undefined;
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
  edition: { label: 'edition' },
  runName: { label: 'run name' },
  objective: { label: 'objective' },
  onFailure: { label: 'on failure' },
  limits: { label: 'limit' },
  onMismatch: { label: 'on mismatch' },
  respondWith: { label: 'respond with', isUnordered: true, isWhole: true },
  needs: { label: 'needs', isUnordered: true },
  streamFetch: { label: 'stream fetch' },
  idempotencyKeys: { label: 'idempotency keys' },
  keepWarm: { label: 'keep warm' },
  annotations: { label: 'annotations' },
  locked: { label: 'locked' },
};

const triggerSettingTable: Readonly<Record<keyof TriggerSettings, true>> = {
  edition: true,
  open: true,
  publicAddress: true,
  decodeCharset: true,
};

/**
 * The settings that a trigger sets explicitly. An empty `open` counts, because it closes ports even without
 * an edition.
 */
export const triggerSettingsOf = (trigger: TriggerSettings): TriggerSettings =>
  Object.fromEntries(
    Object.entries(trigger).filter(
      ([name, value]) => value !== undefined && Object.hasOwn(triggerSettingTable, name),
    ),
  );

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

/** A canonical string that is the same for equal settings. */
export const settingsTextOf = (definition: AnySettings): string =>
  canonicalJson(sortedSettingsOf(definition));

export const haveEqualSettings = (a: AnySettings, b: AnySettings): boolean =>
  settingsTextOf(a) === settingsTextOf(b);

/** A line for each setting, or for each entry of its list, as in `limit {"concurrent":1}`. */
export function settingLinesOf(definition: AnySettings): string[] {
  const settings = settingsOf(definition);
  return settingNames.flatMap((name) =>
    (settingTable[name].isWhole && name in settings
      ? [settings[name]]
      : [settings[name] ?? []].flat()
    ).map(
      (one) => `${settingTable[name].label} ${typeof one === 'string' ? one : JSON.stringify(one)}`,
    ),
  );
}
