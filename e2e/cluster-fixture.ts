/**
 * One engine and one cluster for the tests of a file or a `describe`, which run in order in one worker.
 */
import { test } from '@playwright/test';
import { type ClusterOptions, TestCluster } from './cluster/test-cluster.ts';
import { TestEngine, withoutPostgres } from './cluster/test-engine.ts';

export interface SharedCluster {
  readonly engine: TestEngine;
  readonly cluster: TestCluster;
}

/** Each test begins with all machines running and settled. Without PostgreSQL the tests are skipped. */
export function shareCluster(
  options: ClusterOptions & { standbys?: number } = {},
): () => SharedCluster {
  let engine: TestEngine | undefined;
  let cluster: TestCluster | undefined;
  test.describe.configure({ mode: 'default' });
  test.skip(...withoutPostgres);
  test.beforeEach(async () => {
    engine ??= await TestEngine.start(options);
    cluster ??= await TestCluster.create(await engine.newDatabase(), options);
    await cluster.startAll();
  });
  test.afterEach(() => {
    const { status, expectedStatus } = test.info();
    if (status !== expectedStatus) console.error(cluster?.output);
  });
  test.afterAll(async () => {
    await cluster?.dispose();
    await engine?.dispose();
    [engine, cluster] = [undefined, undefined];
  });
  return () => {
    if (engine === undefined || cluster === undefined) throw new Error('No test is running.');
    return { engine, cluster };
  };
}

/** Shows a figure in the test's report. No test judges speed. */
export function reportWait(what: string, waitMs: number): void {
  const description = `${what}: ${(waitMs / 1000).toFixed(1)} s`;
  test.info().annotations.push({ type: 'wait', description });
  console.log(`  ${test.info().title.split(':')[0]} ${description}`);
}
