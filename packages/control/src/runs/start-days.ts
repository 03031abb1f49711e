/**
 * Gives the blocks of a scheduled DAG the time zone of its schedule, for their chips *start day*. A schedule
 * can be added or changed without the DAG, so the zone that a chip has stored may be out of date.
 */
import type { Dag } from '@stormglass/core';
import type { ArgumentMap } from '@stormglass/runtime';
import { idOf } from '../catalog/definitions.ts';
import { isRecord } from '../service/json-values.ts';
import type { Trigger } from '../tables/trigger-record.ts';

const isStartDay = (value: unknown): value is object => isRecord(value) && value['$run'] === 'day';

const formsByDag = new WeakMap<Dag, readonly (readonly [node: string, form: unknown])[]>();

function formsWithStartDay(dag: Dag) {
  const forms =
    formsByDag.get(dag) ??
    dag.nodes.flatMap(({ id, arguments: { form } = {} }) =>
      isRecord(form) && 'block' in form && JSON.stringify(form).includes('"$run":"day"')
        ? [[id, form] as const]
        : [],
    );
  formsByDag.set(dag, forms);
  return forms;
}

/** The zone of the schedule that has started the run, or else the one that all schedules of the DAG share. */
function zoneOf(
  dag: Dag,
  triggers: readonly Trigger[],
  started: string | undefined,
): string | undefined {
  const zones = new Map(
    triggers.flatMap(({ name, target, schedule }) =>
      target.kind === 'dag' &&
      target.id === idOf(dag) &&
      schedule !== undefined &&
      'cron' in schedule
        ? [[name, schedule.timezone ?? 'UTC'] as const]
        : [],
    ),
  );
  const [only, other] = new Set(zones.values());
  return zones.get(started ?? '') ?? (other === undefined ? only : undefined);
}

/**
 * A draft keeps the zones of its chips, since it may change the schedule too.
 * @param started the name of the run's trigger
 */
export function withScheduleZone(
  args: ArgumentMap,
  dag: Dag,
  triggers: readonly Trigger[],
  started: string | undefined,
): ArgumentMap {
  const forms = dag.version === 0 ? [] : formsWithStartDay(dag);
  const zone = forms.length === 0 ? undefined : zoneOf(dag, triggers, started);
  if (zone === undefined) return args;
  const zoned = new Map(args);
  for (const [node, form] of forms) {
    const value = JSON.stringify(form, (_, part: unknown) =>
      isStartDay(part) ? { ...part, zone } : part,
    );
    zoned.set(node, new Map([['form', { value }], ...(args.get(node) ?? [])]));
  }
  return zoned;
}
