/**
 * Finds the blobs of the functions' versions that may still run.
 */
import type { FunctionDefinition } from '@stormglass/core';
import type { Catalog } from '../catalog/catalog.ts';
import type { ControlCluster } from '../ports/cluster.ts';
import { acceptedInvocation, storedDefinitions } from '../protocol/accepted-records.ts';
import type { SuspendedStore } from '../runs/suspended-store.ts';
import { RECORDS } from '../tables/all-tables.ts';
import { deploysIn } from './deploy-history.ts';

interface Holders {
  readonly cluster: ControlCluster;
  readonly catalog: Catalog;
  readonly suspended: Pick<SuspendedStore, 'newestOfEach'>;
}

const PAGE = { limit: 500, bytesMax: 4 * 1024 * 1024 };

const blobsOf = (definition: FunctionDefinition | undefined): readonly string[] =>
  Object.values(definition?.blobs ?? {}).map(({ sha256 }) => sha256);

export const blobsOfNewest = ({ functions }: Catalog): ReadonlySet<string> =>
  new Set(functions.all().flatMap(blobsOf));

/** Those of the archived versions that a rollback restores, or that a delayed start falls back on. */
async function* blobsInArchive({ cluster, catalog, suspended }: Holders): AsyncGenerator<string> {
  const ofRollbacks = (await deploysIn(cluster)).flatMap(({ deploy }) =>
    deploy.functions.flatMap(({ before }) => before ?? []),
  );
  const ofRuns = (await suspended.newestOfEach(() => true)).flatMap(
    ({ program }) => program.functions,
  );
  for (const reference of [...ofRollbacks, ...ofRuns])
    yield* blobsOf(await catalog.functions.version(reference));
}

const copiesIn = (stored: unknown): readonly FunctionDefinition[] => {
  const { request } = acceptedInvocation.parse(stored);
  return [request?.definitions, request?.program].flatMap((copy) => copy?.functions ?? []);
};

/** A run's record moves between two lists, so the shorter one is read again after the longer. */
const WITH_COPIES = [
  [RECORDS.programs.prefix, (stored: unknown) => storedDefinitions.parse(stored).functions],
  [RECORDS.accepted.prefix, copiesIn],
  [RECORDS.suspended.prefix, copiesIn],
  [RECORDS.accepted.prefix, copiesIn],
] as const;

/** Those in the copies of definitions that runs keep. */
async function* blobsInRuns({ ownStore, ports }: ControlCluster): AsyncGenerator<string> {
  const decoder = new TextDecoder();
  for (const [prefix, functionsIn] of WITH_COPIES) {
    const codec = ports.codecOf<readonly FunctionDefinition[]>(functionsIn);
    for (let page = await ownStore.scan({ prefix, ...PAGE }); page.length > 0;) {
      for (const { bytes } of page) {
        if (ports.turns.isSliceOver()) await ports.turns.nextTurn();
        // A record has the names of its fields, and few have this one.
        if (decoder.decode(bytes).includes('sha256')) yield* codec.decode(bytes).flatMap(blobsOf);
      }
      page = await ownStore.scan({ prefix, after: page.at(-1)?.key, ...PAGE });
    }
  }
}

/** Those of `stored` that the newest versions, a rollback or an accepted run needs. */
export async function neededBlobs(
  holders: Holders,
  stored: ReadonlySet<string>,
): Promise<ReadonlySet<string>> {
  const others = new Set(stored.difference(blobsOfNewest(holders.catalog)));
  for (const source of [() => blobsInArchive(holders), () => blobsInRuns(holders.cluster)])
    if (others.size > 0) for await (const sha256 of source()) others.delete(sha256);
  return stored.difference(others);
}
