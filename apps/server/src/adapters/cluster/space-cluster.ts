/**
 * The cluster as one space sees it: the same machines, with keys, definitions, events and records of its own.
 */
import { SPACE_BOUNDS, storeOfSpace } from '@stormglass/control';
import type { SpaceId } from '@stormglass/core';
import type { Logger } from 'pino';
import { Conditions } from '../../data/conditions.ts';
import { createLogWithImages } from './cluster-image.ts';
import { type Cluster, WITHOUT_FOLDER } from './cluster.ts';

/** The space's log receives events until it is removed from the router. */
export function clusterOfSpace(main: Cluster, space: SpaceId, logger: Logger): Cluster {
  const { log, images } = createLogWithImages(SPACE_BOUNDS.logEvents, SPACE_BOUNDS.logLength);
  main.router.add(space, log);
  return {
    ...main,
    space,
    // The data folder reports on the records of all spaces, so only `main` has it.
    folder: undefined,
    blobs: undefined,
    disk: {
      ...WITHOUT_FOLDER,
      reserve: (bytes) => main.disk.reserve(bytes),
      requestPurge: main.disk.requestPurge,
    },
    gateway: main.client.in(space),
    ownStore: storeOfSpace(main, space),
    conditions: new Conditions(logger),
    log,
    images,
  };
}
