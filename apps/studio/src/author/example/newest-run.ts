/** Finds the input with which a published DAG opens in a browser that has no example for it. */
import { getInvocation } from '@stormglass/client';
import type { InvocationStatus } from '@stormglass/contract';
import type { DagName } from '@stormglass/core';
import type { Backend } from '../../base/backend/backend.ts';
import { listNewestRuns } from '../../base/backend/last-run.ts';
import type { Texts } from '../../base/document/run-form-store.ts';
import { exampleTextsOf } from '../../base/run/again/fill-form.ts';

const RUNS_MAX = 8;

/** A refused request lacks fields, and somebody's draft may have other nodes, so those come last. */
export function exemplaryRunOf(newestFirst: readonly InvocationStatus[]) {
  const runs = newestFirst.filter(({ deleted }) => deleted !== true);
  const published = runs.filter(({ isDraft }) => isDraft !== true);
  return published.find(({ status }) => status !== 'failed') ?? published[0] ?? runs[0];
}

/** Empty if the DAG has not run, or the history has not kept the input. */
export async function textsOfNewestRun(backend: Backend, dag: DagName): Promise<Texts> {
  const page = await listNewestRuns(backend, { dag, limit: RUNS_MAX });
  const listed = page.ok ? exemplaryRunOf(page.value.invocations) : undefined;
  if (listed?.argumentsPreview === undefined) return listed ? exampleTextsOf(listed) : new Map();
  const run = await getInvocation(backend, listed.invocation);
  return run.ok ? exampleTextsOf(run.value) : new Map();
}
