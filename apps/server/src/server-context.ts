/**
 * What the routes share: the cluster, what the server remembers of it, and the surroundings they
 * may use.
 */
import type { FunctionAnalyzer } from './catalog/function-analyzer.ts';
import type { Catalog } from './catalog/catalog.ts';
import type { Cluster } from './cluster-port.ts';
import type { ExampleCatalog } from './examples/example-catalog.ts';
import type { History } from './history/history.ts';
import type { AcceptedInvocations } from './invocations/accepted-invocations.ts';
import type { InvocationBook } from './invocations/invocation-book.ts';
import type { Runs } from './invocations/runs.ts';
import type { EventLog } from './live/event-log.ts';
import type { Metrics } from './metrics/metrics.ts';

export interface ServerContext {
  readonly cluster: Cluster;
  /** Reads ports and syntax off a source, without running it. */
  readonly analyzeFunction: FunctionAnalyzer;
  readonly log: EventLog;
  readonly accepted: AcceptedInvocations;
  readonly book: InvocationBook;
  readonly catalog: Catalog;
  readonly history: History;
  readonly runs: Runs;
  readonly metrics: Metrics;
  readonly examples: ExampleCatalog;
  /** Milliseconds since 1970. */
  readonly nowMs: () => number;
  /** Calls `wake` after the delay; returns the way to cancel. */
  readonly after: (delayMs: number, wake: () => void) => () => void;
}
