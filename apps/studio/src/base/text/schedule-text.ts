/** A trigger's schedule in a few words. Pure. */
import type { ScheduleTrigger } from '@stormglass/contract';
import { ttlText } from './format-amount.ts';
import { timeText } from './time-text.ts';

const DAYS = new Map([
  ['*', 'daily'],
  ['1-5', 'weekdays'],
  ['0,6', 'weekends'],
  ['6,0', 'weekends'],
  ...['Sun', 'Mon', 'Tues', 'Wednes', 'Thurs', 'Fri', 'Satur', 'Sun'].map(
    (day, number) => [String(number), `${day}days`] as const,
  ),
]);
const AT_ONE_TIME = /^(?<minute>\d\d?) (?<hour>\d\d?) \* \* (?<days>\S+)$/u;

/** Words for one time of day on common days; any other expression stays as it is. */
function cronText(cron: string): string {
  const { minute = '', hour = '', days = '' } = AT_ONE_TIME.exec(cron.trim())?.groups ?? {};
  const words = DAYS.get(days);
  return words === undefined
    ? cron
    : `${words} ${hour.padStart(2, '0')}:${minute.padStart(2, '0')}`;
}

export function scheduleText(schedule: ScheduleTrigger, now: Date): string {
  if ('cron' in schedule) return cronText(schedule.cron);
  return 'everyMs' in schedule
    ? `every ${ttlText(schedule.everyMs)}`
    : `once, ${timeText(schedule.at, now)}`;
}
