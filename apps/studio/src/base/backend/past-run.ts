/** A run with the graph and code that it ran, and how far those are from today's. */
import { type ApiResult, getInvocation, getProgram } from '@stormglass/client';
import type { InvocationProgram, InvocationStatus } from '@stormglass/contract';
import type { InvocationId } from '@stormglass/core';
import type { Backend } from './backend.ts';

export interface PastRun {
  readonly record: InvocationStatus;
  readonly program: InvocationProgram;
}

export async function loadPastRun(
  backend: Backend,
  invocation: InvocationId,
): Promise<ApiResult<PastRun>> {
  const [record, program] = await Promise.all([
    getInvocation(backend, invocation),
    getProgram(backend, invocation),
  ]);
  if (!record.ok) return record;
  return program.ok
    ? { ok: true, value: { record: record.value, program: program.value } }
    : program;
}

/** How many versions of a function have changed something since it ran. A draft follows no version. */
export const functionBehind = ({
  version,
  current,
}: InvocationProgram['functions'][number]): number =>
  current === undefined || version === 0 ? 0 : (current.behind ?? current.version - version);

/** How many versions of the DAG and its functions have changed something since the run, in total. */
export const versionsBehind = ({ record, program }: PastRun): number =>
  program.functions.reduce(
    // The record counts the changes of the target, and of what it has invoked.
    (sum, ran) => sum + (ran.isInvoked || program.dag === undefined ? 0 : functionBehind(ran)),
    record.behind ?? 0,
  );
