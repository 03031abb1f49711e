/**
 * The address of a link of `cloud.resumeUrl`: `/resume/{run}/{wait}/{signature}` on the endpoints' port. In
 * another space than `main` it lies below `/s/{id}`, since the space's name may later be another's.
 */
import { RESUME_SEGMENT, SPACES_SEGMENT } from '@stormglass/control';
import { type InvocationId, MAIN_SPACE, type SpaceId } from '@stormglass/core';
import type { FetchService } from '@stormglass/runtime';
import type { SessionTokenSigner } from '../../adapters/cluster/session-token-signer.ts';
import { isSameSecret } from '../../access/secrets.ts';
import type { EndpointsAccess } from '../../spaces/endpoints-access.ts';

type Signer = Pick<SessionTokenSigner, 'signLink'>;

/** The wait's path is in base64, since proxies tamper with an encoded slash. */
const signedParts = (signer: Signer, space: SpaceId, run: InvocationId, wait: string) => [
  RESUME_SEGMENT,
  run,
  wait,
  signer.signLink(`${space} ${run} ${wait}`),
];

/** Makes the links, and opens their port. */
export const resumeUrlsOf =
  (signer: Signer, endpoints: EndpointsAccess): NonNullable<FetchService['resumeUrl']> =>
  async (space, run, path) => {
    await endpoints.reopen();
    const parts = signedParts(signer, space, run, Buffer.from(path).toString('base64url'));
    const prefix = space === MAIN_SPACE ? [] : [SPACES_SEGMENT, space];
    const url = [endpoints.urlOf({}), ...prefix, ...parts].join('/');
    return { url, warning: endpoints.warnOfLink?.() };
  };

/** @param parts the segments of a path, after the space's prefix */
export const isResumeLink = ({ parts }: { readonly parts: readonly string[] }): boolean =>
  parts.length > 1 && parts[0] === RESUME_SEGMENT;

/** The wait that a path leads to; `undefined` unless this server has signed it. */
export function waitOfLink(signer: Signer, space: SpaceId, parts: readonly string[]) {
  const [, invocation = '', wait = ''] = parts;
  const expected = signedParts(signer, space, invocation, wait);
  return isSameSecret(parts.join('/'), expected.join('/'))
    ? { invocation, node: Buffer.from(wait, 'base64url').toString() }
    : undefined;
}
