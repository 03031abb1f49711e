/** A run with the graph and code that it ran, and how far those are from today's. */
import type { InvocationProgram, InvocationStatus } from '@stormglass/contract';
import type { InvocationId } from '@stormglass/core';
import { getInvocation, getProgram } from '../api/invocations.ts';
import type { Answer } from '../api/request.ts';
import { countText } from '../run/format-amount.ts';

export interface PastRun {
  readonly record: InvocationStatus;
  readonly program: InvocationProgram;
}

export async function loadPastRun(invocation: InvocationId): Promise<Answer<PastRun>> {
  const [record, program] = await Promise.all([getInvocation(invocation), getProgram(invocation)]);
  if (!record.ok) return record;
  return program.ok
    ? { ok: true, value: { record: record.value, program: program.value } }
    : program;
}

/** How many versions of the DAG and its functions have been saved since the run, in total. */
export const versionsBehind = ({ record, program }: PastRun): number =>
  program.functions.reduce(
    (sum, { version, current }) => sum + (current?.version ?? version) - version,
    program.dag === undefined ? 0 : (record.behind ?? 0),
  );

export const behindText = (count: number): string =>
  `${countText(count, 'version')} behind: show changes`;
