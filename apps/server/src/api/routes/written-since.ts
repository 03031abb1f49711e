/**
 * Finds the runs that have written what a run has read. They show whether other work has booked its request.
 */
import type { EventRecord, InvocationEffects } from '@stormglass/contract';
import { hasRunFailed, type RunRecord } from '@stormglass/control';
import type { ServerContext } from './server-context.ts';

const KEYS_MAX = 5;
const VERSIONS_MAX = 5;

export async function loadWrittenSince(
  { history }: ServerContext,
  run: RunRecord,
  events: readonly EventRecord[],
): Promise<InvocationEffects['writtenSince']> {
  const { concerns = [] } = run;
  const hasSent = events.some(({ kind }) => kind === 'fetch.finished');
  if (!hasSent || (!hasRunFailed(run) && concerns.length === 0)) return undefined;
  const keys = new Set([
    ...concerns.flatMap((one) => (one.type === 'repeated-request' ? (one.conflictKey ?? []) : [])),
    ...events.flatMap((event) => (event.kind === 'cache.read' ? event.key : [])),
  ]);
  const writes = [...keys].slice(0, KEYS_MAX).map(async (key) => {
    const found = await history
      .reader()
      ?.keyVersions({ key, limit: VERSIONS_MAX, beforeUs: Infinity });
    const { invocation } =
      found?.versions.find(
        (one) => (one.invocation ?? run.id) !== run.id && Date.parse(one.at) >= run.startedAtMs,
      ) ?? {};
    return invocation === undefined ? [] : [{ key, invocation }];
  });
  const all = (await Promise.all(writes)).flat();
  return all.length === 0 ? undefined : all;
}
