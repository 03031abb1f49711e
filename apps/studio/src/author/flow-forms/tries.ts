/** The user counts tries, and a node stores the retries after the first. */
import { type DagNode, FLOW_LIMITS } from '@stormglass/core';
import { countError } from './port-form.ts';

export const triesError = (text: string): string | undefined =>
  countError(text, 1, FLOW_LIMITS.retriesMax + 1);

export const retryWith = ({ retry }: DagNode, tries: number): DagNode['retry'] =>
  tries === 1 ? undefined : { ...retry, maxRetries: tries - 1 };
