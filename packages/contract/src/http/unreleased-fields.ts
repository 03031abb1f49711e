/**
 * The fields and values of functions, DAGs and triggers that were added since the last release. A machine
 * that still runs that release would misread them, so a cluster refuses them until its rolling upgrade has
 * ended.
 */
import { valueAtSteps } from '@stormglass/core';

const UNRELEASED: readonly (readonly [path: readonly string[], value: unknown])[] = [
  [['failure', 'status'], 'failed'],
  [['open'], 'defaults'],
];

/** The path of the first field of this body that has an unreleased value, as `failure.status`. */
export const unreleasedFieldOf = (body: object): string | undefined =>
  'source' in body && valueAtSteps(body, ['consistency']) !== undefined
    ? 'consistency'
    : UNRELEASED.find(([path, value]) => valueAtSteps(body, path) === value)?.[0].join('.');
