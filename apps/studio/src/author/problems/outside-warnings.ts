/** The warnings of blocks that depend on triggers, services or other DAGs. Only blocks load them. */
import type { CardFinding } from '../drawing/finding.ts';
import type { Sketch } from '../drawing/sketch.ts';
import type { OutsideContext } from './context.ts';
import { dayZoneWarnings } from './day-zones.ts';
import { doubleCreateWarnings } from './double-creates.ts';
import { resumeWarnings } from './unfit-resumes.ts';

type Check = (sketch: Sketch) => CardFinding[];

let last: { readonly key: string; readonly check: Check } | undefined;

/** The same function for equal surroundings, so that all panels share one list of problems. */
export function outsideCheckOf({ triggers, dags }: OutsideContext): Check {
  const key = JSON.stringify([
    triggers.map(({ http, schedule }) => [http, schedule]),
    dags.map(({ name, etag }) => [name, etag]),
  ]);
  if (last?.key === key) return last.check;
  const check: Check = (sketch) => [
    ...doubleCreateWarnings(sketch, triggers),
    ...dayZoneWarnings(sketch, triggers),
    ...resumeWarnings(sketch, dags),
  ];
  last = { key, check };
  return check;
}
