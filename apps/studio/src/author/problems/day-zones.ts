/** Finds the chips *start day* whose time zone is not that of the DAG's schedule. Pure. */
import { otherZoneIn } from '../../base/document/day-zones.ts';
import type { CardFinding } from '../drawing/finding.ts';
import { zoneCommands } from '../drawing/form-edits.ts';
import type { Sketch } from '../drawing/sketch.ts';
import type { OutsideContext } from './context.ts';

export function dayZoneWarnings(
  sketch: Sketch,
  triggers: OutsideContext['triggers'],
): CardFinding[] {
  const zones = triggers.flatMap(({ schedule }) =>
    schedule !== undefined && 'cron' in schedule ? (schedule.timezone ?? 'UTC') : [],
  );
  const [zone] = zones;
  return [...sketch.drawing.cardById.values()].flatMap(({ id, form }): CardFinding | [] => {
    const other = otherZoneIn(form, zones);
    if (other === undefined) return [];
    return {
      severity: 'warning',
      kind: 'day-zone',
      card: id,
      headline: [
        `The example and the draft use the start day of ${other}.`,
        `The schedule runs in ${zone}, and published runs use the day there.`,
      ],
      fixes: [{ label: 'Use the schedule’s zone', edit: (now) => zoneCommands(now, zone) }],
    };
  });
}
