/**
 * What the routes share: the cluster, what the server remembers of it, and the surroundings they
 * may use.
 */
import type { Catalog } from '../catalog/catalog.ts';
import type { FunctionAnalyzer } from '../catalog/function-analyzer.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { ExampleCatalog } from '../examples/example-catalog.ts';
import type { RunHistory } from '../history/history.ts';
import type { InvocationService } from '../invocations/invocation-service.ts';
import type { RunDirectory } from '../invocations/run-directory.ts';
import type { Metrics } from '../metrics/metrics.ts';

export interface ServerContext {
  readonly cluster: Cluster;
  /** Reads ports and syntax off a source, without running it. */
  readonly analyzeFunction: FunctionAnalyzer;
  readonly invocations: InvocationService;
  readonly catalog: Catalog;
  readonly history: RunHistory;
  readonly runs: RunDirectory;
  readonly metrics: Metrics;
  readonly examples: ExampleCatalog;
  /** Milliseconds since 1970. */
  readonly nowMs: () => number;
  /** Calls `wake` after the delay; returns the way to cancel. */
  readonly after: (delayMs: number, wake: () => void) => () => void;
}
