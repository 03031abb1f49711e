/** The form of one trigger of the open DAG. Each valid state of it goes into the draft immediately. */
import { triggerBody } from '@stormglass/contract';
import { useState } from 'react';
import { nowOf, useBackend } from '../../../base/backend/backend.ts';
import type { Command } from '../../../base/document/command.ts';
import { FORM_PORTS } from '@stormglass/core';
import { typeGesture } from '../../../base/document/typed-gesture.ts';
import { zoneCommands } from '../../drawing/form-edits.ts';
import { getSketch, useDrawing } from '../../drawing/use-drawing.ts';
import { parametersIn } from '../../../base/document/request-paths.ts';
import {
  bodyOf,
  changedForm,
  errorsOf,
  type FormErrors,
  formOf,
  nameByPath,
  type TriggerForm,
} from '../../triggers/trigger-form.ts';
import type { FieldsProps } from '../../triggers/TriggerFields.tsx';
import { type DrawnTrigger, useDrawnTriggers } from '../../triggers/use-drawn-triggers.ts';

/** The field of the form for each member of a trigger's body that the schema may refuse. */
const FIELDS: Readonly<Record<string, keyof TriggerForm>> = {
  path: 'path',
  cors: 'origins',
  idempotencyKey: 'idempotencyKey',
  cron: 'cron',
  timezone: 'timezone',
  at: 'at',
  everyMs: 'everySeconds',
  prefix: 'prefix',
  arguments: 'arguments',
};

const TIMINGS = { cron: 'cron', at: 'at', every: 'everySeconds' } as const;

function isZone(timeZone: string): boolean {
  try {
    return new Intl.DateTimeFormat('en', { timeZone }).resolvedOptions().timeZone !== '';
  } catch {
    return false;
  }
}

function allErrorsOf(form: TriggerForm, hasBlocks: boolean): FormErrors {
  const { kind, path, timing, timezone } = form;
  const [issue] = triggerBody.safeParse(bodyOf(form, true)).error?.issues ?? [];
  const field =
    issue?.path.flatMap((name) => FIELDS[String(name)] ?? [])[0] ??
    (kind === 'schedule' ? TIMINGS[timing] : 'path');
  // A parameter of the path fills every port of its name, even a closed one.
  const port = hasBlocks && parametersIn(path).find((name) => FORM_PORTS.includes(name));
  const isZoned = kind === 'schedule' && timing === 'cron' && timezone.trim() !== '';
  return {
    ...(issue && { [field]: issue.message }),
    ...errorsOf(form),
    ...(kind === 'http' && !path.trim().startsWith('/') && { path: 'A path begins with /.' }),
    ...(kind === 'http' &&
      typeof port === 'string' && { path: `The blocks use the name ${port}. Use {${port}Id}.` }),
    ...(isZoned && !isZone(timezone.trim()) && { timezone: 'Type a zone such as Europe/Rome.' }),
  };
}

/** @param onApplied gets the form that the draft now has, whose name may have followed its path */
export function useTriggerForm(
  { trigger, published }: DrawnTrigger,
  onApplied: (form: TriggerForm) => void,
): FieldsProps & { readonly setEnabled: (isEnabled: boolean) => void } {
  const backend = useBackend();
  const { drawn, taken } = useDrawnTriggers();
  const { hasBlocks } = useDrawing();
  const textOf = (source: typeof trigger) =>
    JSON.stringify(bodyOf(formOf(source, nowOf(backend)), source.enabled));
  const stored = textOf(trigger);
  const [typed, setTyped] = useState<{ readonly form: TriggerForm; readonly beside: string }>();
  // An undo, or somebody else's change, replaces what was typed.
  const form =
    typed?.beside === stored
      ? { ...typed.form, name: trigger.name }
      : formOf(trigger, nowOf(backend));

  function apply(next: TriggerForm, isEnabled: boolean): void {
    if (Object.keys(allErrorsOf(next, hasBlocks)).length > 0)
      return setTyped({ form: next, beside: stored });
    const body = bodyOf(next, isEnabled);
    const beside = JSON.stringify(body);
    // An endpoint that takes the route of a deleted one continues it, so that its API keys stay valid.
    const replaced = drawn.find(
      ({ state, trigger: { http } }) =>
        state === 'deleted' && http?.method === body.http?.method && http?.path === body.http?.path,
    )?.published;
    const base = published ?? (body.http && replaced);
    const others = taken.filter((name) => name !== trigger.name);
    const name = base?.name ?? (body.http ? nameByPath(next.path, others) : trigger.name);
    const isPublished = base !== undefined && textOf(base) === beside;
    const commands: Command[] = [
      ...(name === trigger.name ? [] : [{ type: 'set-trigger', name: trigger.name } as const]),
      { type: 'set-trigger', name, ...(!isPublished && { body, etag: base?.etag }) },
      ...(next.kind === 'schedule'
        ? zoneCommands(
            getSketch(backend),
            (next.timing === 'cron' && next.timezone.trim()) || undefined,
          )
        : []),
    ];
    setTyped({ form: next, beside });
    typeGesture('Change the trigger', ...commands);
    onApplied({ ...next, name });
  }

  return {
    form,
    saved: published,
    errors: allErrorsOf(form, hasBlocks),
    change: (change) => apply(changedForm(form, change, published !== undefined), trigger.enabled),
    setEnabled: (isEnabled) => apply(form, isEnabled),
  };
}
