/** A trigger as its form holds it, and the way back to the body of a PUT. Pure. */
import type {
  HttpTrigger,
  ScheduleTrigger,
  TriggerBody,
  TriggerDetail,
} from '@stormglass/contract';
import {
  type ChangeCause,
  type ConsistencyLevel,
  NAME_PATTERN,
  parseJsonText,
  type TriggerSettings,
  triggerSettingsOf,
} from '@stormglass/core';
import type { Subject } from '../../base/address/addresses.ts';
import { kindOf, targetOf, type TriggerKind, watchedOf } from './trigger-texts.ts';

export interface TriggerForm extends TriggerSettings {
  readonly name: string;
  readonly target: Subject | undefined;
  readonly kind: TriggerKind;
  readonly method: HttpTrigger['method'];
  readonly path: string;
  readonly auth: HttpTrigger['auth'];
  readonly origins: string;
  readonly idempotencyKey: string;
  readonly stableKeys?: boolean | undefined;
  /** No field changes it, and saving keeps it. */
  readonly keepBodies?: boolean | undefined;
  readonly rollbackOn5xx?: boolean | undefined;
  readonly rollbackOn4xx?: boolean | undefined;
  readonly async?: boolean | undefined;
  readonly stream?: boolean | undefined;
  readonly timing: 'cron' | 'every' | 'at';
  readonly cron: string;
  readonly timezone: string;
  readonly everySeconds: string;
  readonly at: string;
  readonly prefix: string;
  /** Absent for a trigger that sees only a key's newest state. */
  readonly on?: ChangeCause[] | undefined;
  /** Absent for the failures of all runs. */
  readonly watched?: Subject | undefined;
  /** The trigger ignores the runs that need attention without having failed. */
  readonly isOnlyFailed?: boolean | undefined;
  /** JSON text. */
  readonly arguments: string;
  readonly consistency: ConsistencyLevel | 'default';
}

export type FormErrors = Partial<Record<keyof TriggerForm, string>>;

const HOUR_MS = 3_600_000;
const DEFAULT_NAMES = {
  http: 'endpoint',
  schedule: 'schedule',
  key: 'changes',
  failure: 'failures',
};

export function unusedName(base: string, taken: readonly string[]): string {
  const stem = base.slice(0, 60);
  let name = stem;
  for (let number = 2; taken.includes(name); number += 1) name = `${stem}-${number}`;
  return name;
}

/** An endpoint is called after its path, since a new DAG has no name of its own yet. */
export const nameByPath = (path: string, taken: readonly string[]): string =>
  unusedName(
    path
      .replaceAll(/\{[^}]*\}/gu, '')
      .match(/[A-Za-z][\w-]*/gu)
      ?.join('-') ?? 'endpoint',
    taken,
  );

export function newForm(
  kind: TriggerKind,
  target: Subject | undefined,
  taken: readonly string[],
  now: Date,
): TriggerForm {
  const base = target?.name ?? DEFAULT_NAMES[kind];
  const name = unusedName(base, taken);
  const nextHour = new Date((Math.floor(now.getTime() / HOUR_MS) + 1) * HOUR_MS);
  return {
    ...{ name, target, kind, method: 'POST', path: `/${name}`, auth: 'api-key' },
    ...{ origins: '', idempotencyKey: '', timing: 'cron', cron: '0 7 * * 1-5', everySeconds: '60' },
    timezone: new Intl.DateTimeFormat().resolvedOptions().timeZone,
    at: nextHour.toISOString().replace('.000', ''),
    rollbackOn4xx: true,
    prefix: '',
    arguments: '',
    consistency: 'default',
  };
}

function scheduleFields(schedule: ScheduleTrigger): Partial<TriggerForm> {
  if ('cron' in schedule) return { cron: schedule.cron, timezone: schedule.timezone ?? '' };
  return 'at' in schedule
    ? { timing: 'at', at: schedule.at }
    : { timing: 'every', everySeconds: String(schedule.everyMs / 1_000) };
}

export function formOf(trigger: TriggerDetail, now: Date): TriggerForm {
  const { name, http, schedule, key, consistency = 'default' } = trigger;
  return {
    ...newForm(kindOf(trigger), targetOf(trigger), [], now),
    ...(http && {
      method: http.method,
      path: http.path,
      auth: http.auth,
      origins: [http.cors?.origins ?? []].flat().join(', '),
      idempotencyKey: http.idempotencyKey ?? '',
      stableKeys: http.stableKeys,
      keepBodies: http.keepBodies,
      rollbackOn5xx: http.rollbackOn5xx,
      rollbackOn4xx: http.rollbackOn4xx,
      async: http.async,
      stream: http.stream,
    }),
    ...(schedule && scheduleFields(schedule)),
    ...key,
    ...(trigger.failure && {
      watched: watchedOf(trigger),
      isOnlyFailed: trigger.failure.status === 'failed',
    }),
    name,
    ...triggerSettingsOf(trigger),
    arguments: trigger.arguments === undefined ? '' : JSON.stringify(trigger.arguments),
    consistency,
  };
}

const unlessBlank = (text: string): string | undefined => text.trim() || undefined;

/**
 * Applies an edit. A new endpoint that drops repeats by a field gets `stableKeys`. A published one keeps its
 * setting, because services remember the keys that its runs have sent.
 */
export function changedForm(
  form: TriggerForm,
  change: Partial<TriggerForm>,
  isPublished: boolean,
): TriggerForm {
  if (isPublished || change.idempotencyKey === undefined) return { ...form, ...change };
  const stableKeys = unlessBlank(change.idempotencyKey) === undefined ? undefined : true;
  return { ...form, ...change, stableKeys };
}

function httpOf({
  method,
  path,
  auth,
  origins,
  idempotencyKey,
  stableKeys,
  keepBodies,
  rollbackOn5xx,
  rollbackOn4xx,
  async,
  stream,
}: TriggerForm): TriggerBody['http'] {
  const listed = origins.split(/[\s,]+/u).filter((origin) => origin !== '');
  return {
    method,
    path: path.trim(),
    auth,
    cors: listed.length === 0 ? undefined : { origins: listed },
    idempotencyKey: unlessBlank(idempotencyKey),
    stableKeys,
    keepBodies,
    rollbackOn5xx,
    rollbackOn4xx,
    async,
    stream,
  };
}

function scheduleOf({ timing, cron, timezone, everySeconds, at }: TriggerForm): ScheduleTrigger {
  if (timing === 'cron') return { cron: cron.trim(), timezone: unlessBlank(timezone) };
  return timing === 'at'
    ? { at: at.trim() }
    : { everyMs: Math.round(Number(everySeconds) * 1_000) };
}

const isRecord = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** `undefined` if the text is not a JSON object. */
function fixedArgumentsOf(form: TriggerForm): Record<string, unknown> | undefined {
  const parsed = parseJsonText(unlessBlank(form.arguments) ?? '{}');
  return parsed.ok && isRecord(parsed.value) ? parsed.value : undefined;
}

/** The mistakes that keep the form from being sent. The server finds the others. */
export const errorsOf = (form: TriggerForm): FormErrors => ({
  ...(!NAME_PATTERN.test(form.name) && {
    name: 'Begin with a letter, and use at most 64 letters, digits, _ and -.',
  }),
  ...(form.target === undefined && { target: 'Choose what the trigger runs.' }),
  ...(form.kind === 'key' && form.on?.length === 0 && { on: 'Choose at least one cause.' }),
  ...(fixedArgumentsOf(form) === undefined && { arguments: 'Type a JSON object, or nothing.' }),
  ...(form.kind === 'schedule' &&
    form.timing === 'every' &&
    !(Number(form.everySeconds) >= 1) && { everySeconds: 'Type a number, at least 1.' }),
});

export const bodyOf = (form: TriggerForm, enabled: boolean): TriggerBody => ({
  ...(form.target && { [form.target.kind]: form.target.name }),
  ...(form.kind === 'http' && { http: httpOf(form) }),
  ...(form.kind === 'schedule' && { schedule: scheduleOf(form) }),
  // Not trimmed, since a key may have spaces.
  ...(form.kind === 'key' && { key: { prefix: form.prefix, on: form.on } }),
  ...(form.kind === 'failure' && {
    failure: {
      ...(form.watched && { [form.watched.kind]: form.watched.name }),
      ...(form.isOnlyFailed === true && { status: 'failed' as const }),
    },
  }),
  arguments: unlessBlank(form.arguments) === undefined ? undefined : fixedArgumentsOf(form),
  consistency: form.consistency === 'default' ? undefined : form.consistency,
  // A setting that this kind of trigger does not read would be refused by a deploy.
  ...triggerSettingsOf({
    open: form.kind === 'http' && form.target?.kind === 'dag' ? form.open : undefined,
    publicAddress:
      form.kind === 'http' || form.kind === 'schedule' ? form.publicAddress : undefined,
  }),
  enabled,
});
