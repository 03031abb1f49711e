/** The versions that a result took along its edge. Pure. */
import type { NodeRun, VersionVector } from '@stormglass/contract';
import { versionText } from '@stormglass/core';

type Trigger = NodeRun['triggers'][number];

const KEYS_NAMED_MAX = 12;

const carriedBy = (trigger: Trigger): ReadonlyMap<string, VersionVector> =>
  new Map([
    ...Object.entries(trigger.readSet).map(([key, { version }]) => [key, version] as const),
    ...Object.entries(trigger.dependencies),
    ...Object.entries(trigger.writes ?? {}),
  ]);

/** For the edge's tooltip, with the raw entries. */
export function carriedText(trigger: Trigger): string | undefined {
  const carried = [...carriedBy(trigger)];
  if (carried.length === 0) return undefined;
  const lines = carried.slice(0, KEYS_NAMED_MAX).map(([key, one]) => `${key} ${versionText(one)}`);
  const rest = carried.length > lines.length ? ['and more'] : [];
  return [`${trigger.from} tells ${trigger.to} of`, ...lines, ...rest].join('\n');
}
