/**
 * Lists the settings that a bundle changes, so that a deploy never changes a definition's behavior unseen.
 */
import type { BundleImported } from '@stormglass/contract';
import {
  canonicalJson,
  DEFAULT_SETTINGS,
  sortedSettingsOf,
  withTriggerDefaults,
} from '@stormglass/core';
import type { DagDraft, FunctionDraft } from '../catalog/drafts.ts';
import type { NamedBody } from '../triggers/check-trigger.ts';
import type { Change } from './batch-writer.ts';

type SettingChanges = NonNullable<BundleImported['settingChanges']>;
type Settings = Readonly<Record<string, unknown>>;

const prefixed = (prefix: string, fields: object = {}): Settings =>
  Object.fromEntries(Object.entries(fields).map(([name, value]) => [`${prefix}.${name}`, value]));

const settingsOfFunction = (draft: FunctionDraft): Settings => ({
  timeoutMs: draft.timeoutMs,
  memoryMb: draft.memoryMb,
  export: draft.export,
  form: draft.form,
  onMismatch: DEFAULT_SETTINGS.onMismatch,
  ...sortedSettingsOf(draft),
  ...prefixed('env', draft.env),
});

const settingsOfDag = (draft: DagDraft): Settings => ({
  consistency: draft.consistency,
  timeoutMs: draft.timeoutMs,
  onMismatch: DEFAULT_SETTINGS.onMismatch,
  ...sortedSettingsOf(draft),
});

function settingsOfTrigger(sent: NamedBody): Settings {
  const body = withTriggerDefaults(sent);
  return {
    function: body.function,
    dag: body.dag,
    ...body.http,
    ...prefixed('schedule', body.schedule),
    ...prefixed('key', body.key),
    ...prefixed('failure', body.failure),
    ...prefixed('arguments', body.arguments),
    consistency: body.consistency,
    open: body.open,
    publicAddress: body.publicAddress,
    enabled: body.enabled,
  };
}

const textOf = (value: unknown): string => (value === undefined ? '' : canonicalJson(value));

function changesIn<Draft extends { readonly name: string }>(
  list: string,
  changes: Iterable<Change<Draft>>,
  settingsOf: (draft: Draft) => Settings,
): SettingChanges {
  return [...changes].flatMap(({ draft, before }) => {
    if (before === undefined) return [];
    const [from, to] = [settingsOf(before), settingsOf(draft)];
    return Object.keys({ ...from, ...to })
      .filter((setting) => textOf(from[setting]) !== textOf(to[setting]))
      .map((setting) => ({
        name: `${list}/${draft.name}`,
        setting,
        from: from[setting],
        to: to[setting],
      }));
  });
}

export const settingChangesIn = (changes: {
  readonly functions: Iterable<Change<FunctionDraft>>;
  readonly dags: Iterable<Change<DagDraft>>;
  readonly triggers: Iterable<Change<NamedBody>>;
}): SettingChanges => [
  ...changesIn('functions', changes.functions, settingsOfFunction),
  ...changesIn('dags', changes.dags, settingsOfDag),
  ...changesIn('triggers', changes.triggers, settingsOfTrigger),
];
