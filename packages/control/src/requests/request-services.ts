/**
 * The services of a space that binding and submitting a request need.
 */
import type { Catalog } from '../catalog/catalog.ts';
import type { Retries } from '../directory/retries.ts';
import type { RunDirectory } from '../directory/run-directory.ts';
import type { ControlCluster } from '../ports/cluster.ts';
import type { InvocationService } from '../runs/invocation-service.ts';
import type { Triggers } from '../triggers/triggers.ts';

export interface RequestServices {
  readonly cluster: ControlCluster;
  readonly catalog: Catalog;
  readonly invocations: InvocationService;
  readonly runs: Pick<RunDirectory, 'find' | 'findPast' | 'sendingDryRuns'>;
  readonly retries: Retries;
  readonly triggers: Triggers;
}
