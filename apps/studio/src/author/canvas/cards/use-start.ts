/** The content of the start's card: its triggers, the example's fields, and what the caller gets. */
import type { TriggerDetail } from '@stormglass/contract';
import { useRun } from '../../../base/backend/run-store.ts';
import { START } from '../../../base/blocks/drawing.ts';
import { code, type Part, verb, words } from '../../../base/blocks/parts.ts';
import { chipAt } from '../../../base/document/form-values.ts';
import { fieldId } from '../../../base/document/run-form-store.ts';
import { isRecord } from '../../../base/document/stored-document.ts';
import { inputRowsOf } from '../../../base/run/form/input-rows.ts';
import { useInput } from '../../../base/run/form/use-input.ts';
import { countText, ttlText } from '../../../base/text/format-amount.ts';
import { scheduleText } from '../../../base/text/schedule-text.ts';
import { timeText } from '../../../base/text/time-text.ts';
import { useSameJson } from '../../../base/ui/use-same-json.ts';
import { useDrawing } from '../../drawing/use-drawing.ts';
import { useCardPreview } from '../../example/example-store.ts';
import { kindOf, nearestRunText, triggerText } from '../../triggers/trigger-texts.ts';
import { useCallerGets } from '../../example/use-caller-gets.ts';
import { closedIn } from '../../triggers/open-ports.ts';
import { useDrawnPorts } from '../../triggers/use-drawn-ports.ts';
import { type DrawnTrigger, useDrawnTriggers } from '../../triggers/use-drawn-triggers.ts';
import { useNow } from '../../triggers/use-triggers.ts';
import { briefValue } from '../../../base/blocks/preview-pieces.ts';
import { zonePlaceOf } from '../../../base/text/time-text.ts';
import {
  BY_HAND,
  type StartField,
  type StartRows,
  type StartTitle,
} from '../measure/start-rows.ts';

/** The start's panel has all of them. */
const TRIGGERS_MAX = 3;
const FIELDS_MAX = 5;

function scheduleWords(schedule: NonNullable<TriggerDetail['schedule']>, now: Date): Part[] {
  if ('everyMs' in schedule) return [verb('Every'), words(` ${ttlText(schedule.everyMs)}`)];
  if (!('cron' in schedule)) return [verb('Once'), words(`, ${timeText(schedule.at, now)}`)];
  const [, days, time] = /^([A-Za-z]+) (\d\d:\d\d)$/u.exec(scheduleText(schedule, now)) ?? [];
  const zone = words(` in ${zonePlaceOf(schedule.timezone ?? 'UTC')}`);
  if (time === undefined) return [verb('At'), words(' '), code(schedule.cron), zone];
  return [verb(days === 'daily' ? 'Every day' : `On ${days}`), words(` at ${time}`), zone];
}

function titleOf({ trigger, state }: DrawnTrigger, now: Date): StartTitle {
  const { name, http, schedule, failure, enabled, nextRunAt } = trigger;
  const text = triggerText(trigger, now);
  const parts = schedule
    ? scheduleWords(schedule, now)
    : http
      ? [verb('When'), words(' '), code(text), words(' is called')]
      : [verb('On'), words(failure ? ` ${text}` : ` changes of ${text}`)];
  const next = nextRunAt === undefined ? '' : `Next run ${nearestRunText(trigger, undefined, now)}`;
  const pending = schedule && state === 'changed' ? 'Begins when it is published' : next;
  const note =
    state === 'deleted' ? 'Goes when it is published' : enabled ? pending : 'Switched off';
  return { trigger: name, kind: kindOf(trigger), parts, note };
}

export const fieldValueText = (value: unknown): string =>
  isRecord(value) ? countText(Object.keys(value).length, 'field') : briefValue(value, 28);

/** The fields of the request, and then the open ports. */
function useFields(drawn: readonly DrawnTrigger[]): StartField[] {
  const triggers = drawn.flatMap(({ trigger, state }) => (state === 'deleted' ? [] : trigger));
  const closed = closedIn(useDrawnPorts(), triggers).map(({ node, name }) => fieldId(node, name));
  const { receiver, parts } = useDrawing().start;
  const { shown, form } = useInput();
  const request = useCardPreview(START)?.result;
  const ports = shown.filter(
    ({ id, node, request: filled, isRequired }) =>
      (isRequired || receiver === undefined || form.texts.has(id)) &&
      node !== receiver?.id &&
      node !== parts?.id &&
      // An example that gives a value runs with it, so the card shows that.
      (!closed.includes(id) || Boolean(form.texts.get(id)?.trim())) &&
      filled === undefined,
  );
  const members = receiver !== undefined && isRecord(request) ? Object.entries(request) : [];
  return [
    ...members.map(([name, value]) => ({
      name,
      value: fieldValueText(value),
      chip: chipAt({ node: receiver?.id, isError: false, names: [name] }),
    })),
    ...inputRowsOf(ports, form.texts),
  ];
}

export function useStartRows(): StartRows {
  const [{ drawn }, now] = [useDrawnTriggers(), useNow()];
  const all = useFields(drawn);
  const { receiver } = useDrawing().start;
  const http = drawn.find(({ trigger, state }) => trigger.http && state !== 'deleted')?.trigger
    .http;
  const { status, reason } = useCallerGets(http);
  const isRunShown = useRun(({ invocation }) => invocation !== undefined);
  const fields = all.length > FIELDS_MAX + 1 ? all.slice(0, FIELDS_MAX) : all;
  const repeats = http?.idempotencyKey?.replace(
    /^(?:request\.)?(?:body|params|query|headers)\./u,
    '',
  );
  const further = drawn.length - TRIGGERS_MAX;
  const answer = http !== undefined &&
    status !== undefined && [
      // The status is that of the example, which is played on the store as the shown run has left it.
      words(isRunShown ? 'The next caller gets ' : 'The caller gets '),
      verb(`${status}`),
      words(reason.replace('this example', 'it')),
    ];
  const rows: StartRows = {
    titles:
      drawn.length === 0
        ? BY_HAND.titles
        : drawn.slice(0, TRIGGERS_MAX).map((one) => titleOf(one, now)),
    hasExamples: all.length > 0 || receiver !== undefined,
    fields,
    more: all.length - fields.length,
    foot: [
      further > 0 && [words(countText(further, 'more trigger'))],
      repeats !== undefined && [words('Drops repeats of '), verb(repeats)],
      answer,
    ].filter((parts) => parts !== false),
    hasAnswer: answer !== false,
  };
  // The scene is made again only if these differ.
  return useSameJson(rows);
}
