/**
 * A space's entry in the directory, and the place of its own records.
 */
import type { Failure, SpaceId } from '@stormglass/core';
import type { Codec, Store } from '@stormglass/runtime';
import type * as z from 'zod';
import type { ControlCluster } from '../ports/cluster.ts';
import type { ControlPorts } from '../ports/ports.ts';
import { prefixedStore } from '../service/prefixed-store.ts';
import { randomHex } from '../service/random-ids.ts';
import { RECORDS } from '../tables/all-tables.ts';

export const CLASS_SPACE = 'class';
export const RECORD_PREFIX = RECORDS.spaces.prefix;
export const SPACE_DATA_PREFIX = 'space-data/';

export type SpaceRecord = Readonly<z.infer<typeof RECORDS.spaces.schema>>;

export const recordCodecOf = ({ codecOf }: ControlPorts): Codec<SpaceRecord> =>
  codecOf((stored) => RECORDS.spaces.schema.parse(stored));

export const newRecord = (
  { random }: ControlPorts,
  fields: Omit<SpaceRecord, 'id' | 'people'>,
): SpaceRecord => ({ id: randomHex(random, 8), people: [], ...fields });

export const storePrefixOf = (space: SpaceId): string => `${SPACE_DATA_PREFIX}${space}/`;

export const storeOfSpace = (main: ControlCluster, space: SpaceId): Store =>
  prefixedStore(main.ownStore, storePrefixOf(space));

export const spaceNotFound = (name: string): Failure => ({
  type: 'space-not-found',
  detail: `No space is called ${JSON.stringify(name.slice(0, 100))}. GET /api/v1/spaces lists them.`,
});
