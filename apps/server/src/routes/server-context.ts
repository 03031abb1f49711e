/**
 * The services that routes use.
 */
import type { SignIns } from '../access/sign-ins.ts';
import type { Catalog } from '../catalog/catalog.ts';
import type { FunctionAnalyzer } from '../catalog/function-analyzer.ts';
import type { ClassHooks } from '../class/class-hooks.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { ExampleCatalog } from '../examples/example-catalog.ts';
import type { RunHistory } from '../history/history.ts';
import type { InvocationService } from '../invocations/invocation-service.ts';
import type { RunDirectory } from '../invocations/run-directory.ts';
import type { Metrics } from '../metrics/metrics.ts';

export interface ServerContext {
  readonly cluster: Cluster;
  /** Checks a source's syntax and extracts its parameters, without running it. */
  readonly analyzeFunction: FunctionAnalyzer;
  readonly invocations: InvocationService;
  readonly catalog: Catalog;
  readonly history: RunHistory;
  readonly runs: RunDirectory;
  readonly signIns: SignIns;
  readonly classHooks: ClassHooks;
  readonly metrics: Metrics;
  readonly examples: ExampleCatalog;
  /** Milliseconds since 1970. */
  readonly nowMs: () => number;
  /** Calls `wake` after the delay. Returns a function that cancels the timer. */
  readonly after: (delayMs: number, wake: () => void) => () => void;
}
