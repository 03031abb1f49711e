/**
 * The cluster as one space sees it: the same machines, with keys, definitions, events and records of its own.
 */
import { SPACE_BOUNDS } from '@stormglass/control';
import type { SpaceId } from '@stormglass/core';
import type { Store } from '@stormglass/runtime';
import type { Logger } from 'pino';
import { Conditions } from '../data/conditions.ts';
import { prefixedStore } from '../data/prefixed-store.ts';
import { createLogWithImages } from '../event-log/cluster-image.ts';
import type { Cluster } from './cluster.ts';

export const SPACE_DATA_PREFIX = 'space-data/';
export const storePrefixOf = (space: SpaceId): string => `${SPACE_DATA_PREFIX}${space}/`;

export const storeOfSpace = (main: Cluster, space: SpaceId): Store =>
  prefixedStore(main.ownStore, storePrefixOf(space));

/** The space's log receives events until it is removed from the router. */
export function clusterOfSpace(main: Cluster, space: SpaceId, logger: Logger): Cluster {
  // The data folder reports on the records of all spaces, so only `main` has it.
  const { folder, ...shared } = main;
  const { log, images } = createLogWithImages(SPACE_BOUNDS.logEvents, SPACE_BOUNDS.logLength);
  main.router.add(space, log);
  return {
    ...shared,
    space,
    disk: folder,
    gateway: main.client.in(space),
    ownStore: storeOfSpace(main, space),
    conditions: new Conditions(logger),
    log,
    images,
  };
}
