/** The browser's address, base path included, at which a follower sees a place of the presenter. */
import type { LeadPlace } from '@stormglass/contract';
import { withBase } from '../address/base-path.ts';

export const LED_LAB_PATH = withBase('/s/class/lab');

function address(
  parts: readonly string[],
  query: Readonly<Record<string, string | number | undefined>>,
): string {
  const fields = Object.entries(query).flatMap(([name, value]) =>
    value === undefined ? [] : [[name, String(value)]],
  );
  const path = withBase(parts.map((part) => `/${encodeURIComponent(part)}`).join(''));
  return fields.length === 0 ? path : `${path}?${new URLSearchParams(fields)}`;
}

/** `undefined` for a place that names no lesson, lecture, round, Lab, DAG or run. */
export function leadAddress(at: LeadPlace): string | undefined {
  if (at.lesson !== undefined) {
    const { id, step, event, level, against } = at.lesson;
    return address(['learn', id], { step, event, level, against });
  }
  if (at.lecture !== undefined)
    return address(['learn', at.lecture.id], { item: at.lecture.item, step: at.lecture.slide });
  if (at.buy === true) return address(['learn'], { buy: 1 });
  // Only the fragment comes from the presenter, so a place cannot lead to another page.
  if (at.lab !== undefined) return `${LED_LAB_PATH}#${at.lab.link.replace(/^#/u, '')}`;
  const { space = 'class', dag, run, t = 'live', key, a, b, selected } = at;
  if (run === undefined) return dag && address(['s', space, 'd', dag.name], {});
  const subject = dag === undefined ? ['f', at.function?.name ?? run] : ['d', dag.name];
  return address(['s', space, ...subject, 'r', run], { t, key, a, b, selected });
}
