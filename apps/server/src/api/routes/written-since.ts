/**
 * Finds the runs that have written what a run has read. They show whether other work has booked its request.
 */
import type { EventRecord, InvocationEffects } from '@stormglass/contract';
import { hasRunFailed, type RunRecord } from '@stormglass/control';
import type { ServerContext } from './server-context.ts';

const KEYS_MAX = 5;
const VERSIONS_MAX = 100;

export async function loadWrittenSince(
  { history }: ServerContext,
  run: RunRecord,
  events: readonly EventRecord[],
): Promise<InvocationEffects['writtenSince']> {
  const { concerns = [] } = run;
  const hasSent = events.some(({ kind }) => kind === 'fetch.finished');
  if (!hasSent || (!hasRunFailed(run) && concerns.length === 0)) return undefined;
  const reads = events.filter((event) => event.kind === 'cache.read');
  const keys = new Set([
    ...concerns.flatMap((one) => (one.type === 'repeated-request' ? (one.conflictKey ?? []) : [])),
    ...reads.map(({ key }) => key),
  ]);
  const writes = [...keys].slice(0, KEYS_MAX).map(async (key) => {
    const found = await history
      .reader()
      ?.keyVersions({ key, limit: VERSIONS_MAX, beforeUs: Infinity });
    const versions = found?.versions ?? [];
    const { etag } = reads.find((read) => read.key === key) ?? {};
    const read = versions.findIndex((one) =>
      etag === undefined ? Date.parse(one.at) < run.startedAtMs : one.etag === etag,
    );
    // The first write after the read lies beyond this page.
    if (read === -1 && versions.length >= VERSIONS_MAX) return [];
    const newer =
      read === -1
        ? versions.filter(({ at }) => Date.parse(at) >= run.startedAtMs)
        : versions.slice(0, read);
    const { invocation } = newer.findLast((one) => (one.invocation ?? run.id) !== run.id) ?? {};
    return invocation === undefined ? [] : [{ key, invocation }];
  });
  const all = (await Promise.all(writes)).flat();
  return all.length === 0 ? undefined : all;
}
