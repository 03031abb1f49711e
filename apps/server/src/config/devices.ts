/**
 * Reads `DEVICES`: the device files that each label of this machine gives to Python functions.
 */
import { globSync } from 'node:fs';
import type { Labels } from '@stormglass/core';
import * as z from 'zod';

const absolutePath = z.string().startsWith('/');
const patternsByLabel = z.record(z.string(), z.array(absolutePath).or(absolutePath));

function jsonOf(text: string): unknown {
  try {
    // An env file passes on the quotes that a shell needs.
    return JSON.parse(text.replace(/^'(.*)'$/su, '$1'));
  } catch {
    return undefined;
  }
}

/** The files by label, or the reason not to start. */
export function devicesOf(
  text: string,
  labels: Labels,
): Record<string, readonly string[]> | string {
  const parsed = patternsByLabel.safeParse(jsonOf(text));
  if (!parsed.success)
    return `DEVICES is invalid: expected JSON such as {"gpu": ["/dev/nvidia*"]} (it is ${text}).`;
  const devices = new Map<string, readonly string[]>();
  for (const [label, patterns] of Object.entries(parsed.data)) {
    if (!labels.includes(label))
      return `DEVICES names the label ${label}, which LABELS lacks. Add it there.`;
    const files = globSync(patterns);
    if (files.length === 0)
      return `DEVICES gives the label ${label} no file: nothing matches ${JSON.stringify(patterns)}.`;
    devices.set(label, files.toSorted());
  }
  return Object.fromEntries(devices);
}
