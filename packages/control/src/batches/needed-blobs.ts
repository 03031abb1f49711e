/**
 * Finds the blobs and the packages of the functions' versions that may still run.
 */
import type { FunctionDefinition } from '@stormglass/core';
import type { Catalog } from '../catalog/catalog.ts';
import type { ControlCluster } from '../ports/cluster.ts';
import { acceptedInvocation, storedDefinitions } from '../protocol/accepted-records.ts';
import { parseProgram, type Program } from '../protocol/program.ts';
import { versionsOf } from '../runs/kept-programs.ts';
import { RECORDS } from '../tables/all-tables.ts';
import { deploysIn } from './deploy-history.ts';

interface Holders {
  readonly cluster: ControlCluster;
  readonly catalog: Catalog;
}

const PAGE = { limit: 500, bytesMax: 4 * 1024 * 1024 };

/** The parts of a version that take room on a disk. */
type Version = Pick<FunctionDefinition, 'blobs' | 'packages'>;

const blobsOf = (definition: Version): readonly string[] =>
  Object.values(definition.blobs ?? {}).map(({ sha256 }) => sha256);

export const blobsOfNewest = ({ functions }: Catalog): ReadonlySet<string> =>
  new Set(functions.all().flatMap(blobsOf));

/** The archived versions that a rollback restores. */
async function* ofRollbacks({ cluster, catalog }: Holders): AsyncGenerator<Version> {
  for (const { deploy } of await deploysIn(cluster))
    for (const { before } of deploy.functions)
      if (before !== undefined) yield (await catalog.functions.version(before)) ?? {};
}

async function* recordsIn<T>(
  { ownStore, ports }: ControlCluster,
  prefix: string,
  parse: (stored: unknown) => T,
): AsyncGenerator<T> {
  const codec = ports.codecOf(parse);
  for (let page = await ownStore.scan({ prefix, ...PAGE }); page.length > 0;) {
    for (const { bytes } of page) {
      if (ports.turns.isSliceOver()) await ports.turns.nextTurn();
      yield codec.decode(bytes);
    }
    page = await ownStore.scan({ prefix, after: page.at(-1)?.key, ...PAGE });
  }
}

/**
 * Yields the versions that a program and its callees had at each of these times. Version numbers only
 * increase, so if they are equal at both ends of a range, they are the same throughout.
 * @param times ascending
 */
async function* reachedAt(
  catalog: Catalog,
  program: Program,
  times: readonly number[],
): AsyncGenerator<FunctionDefinition> {
  const [first, last] = await Promise.all(
    [times[0], times.at(-1)].map((atMs = 0) => catalog.earlierDefinitionsOf(program, atMs)),
  );
  if (times.length <= 2 || (first && versionsOf(first)) === (last && versionsOf(last)))
    yield* [first, last].flatMap((one) => one?.functions ?? []);
  else {
    const half = Math.floor(times.length / 2);
    yield* reachedAt(catalog, program, times.slice(0, half));
    yield* reachedAt(catalog, program, times.slice(half));
  }
}

/**
 * Yields the copies of definitions that runs have stored, and the versions that runs without a copy would
 * use.
 */
async function* ofRuns({ cluster, catalog }: Holders): AsyncGenerator<Version> {
  const { accepted, suspended, programs } = RECORDS;
  /** For each program, the times at which its runs without pinned versions were accepted. */
  const unpinned = new Map<string, Set<number>>();
  // A run's record can move between the two lists during the scan, so read the shorter list again.
  for (const { prefix } of [accepted, suspended, accepted]) {
    for await (const run of recordsIn(cluster, prefix, (one) => acceptedInvocation.parse(one))) {
      const { request, waiting, program, startedAtMs } = run;
      for (const copy of [request?.definitions, request?.program]) yield* copy?.functions ?? [];
      if (
        request &&
        program !== undefined &&
        (waiting?.programKey ?? request.program) === undefined
      )
        unpinned.set(program, (unpinned.get(program) ?? new Set<number>()).add(startedAtMs));
    }
  }
  const copies = recordsIn(cluster, programs.prefix, (one) => storedDefinitions.parse(one));
  for await (const { functions } of copies) yield* functions;
  for (const [text, times] of unpinned) {
    const ascending = [...times].toSorted((a, b) => a - b);
    yield* reachedAt(catalog, parseProgram(text), ascending);
  }
}

/**
 * The blobs in `stored` that the newest versions, a rollback or an accepted run needs. Only the controller
 * may ask.
 * @param namesOf what a version needs; by default its blobs
 */
export async function findNeededBlobs(
  holders: Holders,
  stored: ReadonlySet<string>,
  namesOf: (version: Version) => readonly string[] = blobsOf,
): Promise<ReadonlySet<string>> {
  const others = stored.difference(new Set(holders.catalog.functions.all().flatMap(namesOf)));
  for (const source of [ofRollbacks, ofRuns])
    if (others.size > 0)
      for await (const version of source(holders))
        for (const name of namesOf(version)) others.delete(name);
  return stored.difference(others);
}
