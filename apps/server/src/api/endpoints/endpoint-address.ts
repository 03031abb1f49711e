/**
 * Reads the address of a request to the endpoints' port: its space, and its path within that space.
 */
import { type ControlCluster, decodeSegment, SPACES_SEGMENT, splitPath } from '@stormglass/control';
import { fail, type Result, succeed } from '@stormglass/core';
import type { SpaceServices } from '../../spaces/space-services.ts';
import type { Space } from '../../spaces/space.ts';
import { isResumeLink, waitOfLink } from './link-address.ts';

/** The services that a request to a trigger needs. The test kit has them too. */
export interface TriggerServices extends Pick<
  SpaceServices,
  'triggers' | 'apiKeys' | 'catalog' | 'invocations' | 'runs'
> {
  readonly cluster: ControlCluster &
    Pick<SpaceServices['cluster'], 'refusedRequests'> & {
      readonly eras: Pick<SpaceServices['cluster']['eras'], 'mayHaveFormerKeys'>;
    };
  readonly secrets: Pick<SpaceServices['secrets'], 'opened' | 'placeholderOf' | 'hasPlaceholder'>;
}

export interface TriggerAddress {
  readonly services: TriggerServices;
  /** Runs `work` while the space's data cannot be removed. Rejects if the space has been deleted. */
  readonly use: <T>(work: () => Promise<T>) => Promise<T>;
  /** `/s/{space}`, or empty for `main`. */
  readonly prefix: string;
  /** After the prefix, still encoded. */
  readonly path: string;
  /** The decoded segments of `path`. */
  readonly parts: readonly string[];
  readonly queryText: string;
}

export interface Address extends TriggerAddress {
  readonly services: SpaceServices;
}

export interface Spaces {
  readonly main: SpaceServices;
  /** Finds the other spaces, which only the controller serves. */
  readonly find: (name: string) => Space | undefined;
  readonly findById: (id: string) => Space | undefined;
}

const runNow = <T>(work: () => Promise<T>): Promise<T> => work();

/** A request through a forward proxy names scheme and host too. */
const ABSOLUTE = /^https?:\/\/[^/?]*/iu;

export const NOTHING_HERE = {
  type: 'not-found',
  detail: 'There is no endpoint at this address.',
} as const;

/** The address as one of the space `main`, which has no prefix. */
export function addressInMain<Services>(url: string, services: Services) {
  const target = url.startsWith('/') ? url : url.replace(ABSOLUTE, '');
  const queryAt = target.indexOf('?');
  const path = (queryAt < 0 ? target : target.slice(0, queryAt)) || '/';
  const queryText = queryAt < 0 ? '' : target.slice(queryAt + 1);
  if (!path.startsWith('/')) return fail(NOTHING_HERE);
  const parts = splitPath(path).map(decodeSegment);
  if (!parts.every((part) => part !== undefined))
    return fail({
      type: 'invalid-request',
      detail: 'The percent-encoding of the path is invalid.',
    });
  return succeed({ services, use: runNow, prefix: '', path, parts, queryText });
}

export function addressOf(url: string, spaces: Spaces): Result<Address> {
  const inMain = addressInMain(url, spaces.main);
  if (!inMain.ok) return inMain;
  const { path, parts, queryText } = inMain.value;
  const [first, name] = parts;
  if (first !== SPACES_SEGMENT || name === undefined) return inMain;
  const rest = parts.slice(2);
  const isLink = isResumeLink({ parts: rest });
  const space = (isLink ? spaces.findById(name) : undefined) ?? spaces.find(name);
  const isSigned =
    isLink &&
    space !== undefined &&
    waitOfLink(spaces.main.cluster.signer, space.record.id, rest) !== undefined;
  // A space with a trigger or an API key has started, so an anonymous request starts none.
  const services = isSigned ? space.services : space?.openedServices;
  // A link without its space is answered like any other with a wrong signature.
  if (isLink && !isSigned)
    return succeed({
      services: spaces.main,
      use: runNow,
      prefix: '',
      path,
      parts: rest.slice(0, 2),
      queryText,
    });
  if (space === undefined || services === undefined || services === spaces.main)
    return fail(NOTHING_HERE);
  const prefix = `/${splitPath(path).slice(0, 2).join('/')}`;
  return succeed({
    services,
    use: (work) => space.use(work),
    prefix: `/${SPACES_SEGMENT}/${name}`,
    path: path.slice(prefix.length) || '/',
    parts: rest,
    queryText,
  });
}
