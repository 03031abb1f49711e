/**
 * The links of `cloud.resumeUrl`: `/resume/{run}/{wait}/{signature}` on the endpoints' port.
 */
import type { ServerResponse } from 'node:http';
import { type InvocationId, MAIN_SPACE, type SpaceId } from '@stormglass/core';
import { alreadyResumed, identifyRequest } from '@stormglass/runtime';
import { type LateResume, RESUME_SEGMENT, SPACES_SEGMENT } from '@stormglass/control';
import { isSameSecret } from '../../class/access/secrets.ts';
import type { SessionTokenSigner } from '../../adapters/cluster/session-token-signer.ts';
import type { BodyCodec } from '../../http/body-codec.ts';
import { digestOf } from '../../http/read-body.ts';
import { BODY_BYTES_MAX } from '../plugins/problems.ts';
import type { EndpointsAccess } from '../../spaces/endpoints-access.ts';
import { type Address, NOTHING_HERE } from './endpoint-address.ts';
import { receiveBody } from './receive-body.ts';
import { refuse, refuseRequest, respondWithJson } from './respond.ts';

type Signer = Pick<SessionTokenSigner, 'signLink'>;

/** The wait's path is in base64, since proxies tamper with an encoded slash. */
function signedParts(
  signer: Signer,
  space: SpaceId,
  run: InvocationId,
  wait: string,
): readonly string[] {
  return [RESUME_SEGMENT, run, wait, signer.signLink(`${space} ${run} ${wait}`)];
}

/** Makes the links of `cloud.resumeUrl`, and opens their port. */
export const resumeUrlsOf =
  (signer: Signer, endpoints: EndpointsAccess) =>
  async (space: SpaceId, run: InvocationId, path: string): Promise<string> => {
    await endpoints.reopen();
    const parts = signedParts(signer, space, run, Buffer.from(path).toString('base64url'));
    const prefix = space === MAIN_SPACE ? [] : [SPACES_SEGMENT, space];
    return [endpoints.urlOf({}), ...prefix, ...parts].join('/');
  };

export const isResumeLink = ({ parts }: Address): boolean =>
  parts.length > 1 && parts[0] === RESUME_SEGMENT;

/** The body as a function's port `request` has it: JSON or a form decoded, else text or bytes. */
async function valueOf(codec: BodyCodec, { services }: Address, response: ServerResponse) {
  const bytes = await receiveBody(response, services.cluster);
  if (!bytes.ok) return bytes;
  return codec.readContent({
    bytes: bytes.value,
    contentType: response.req.headers['content-type'] ?? '',
    isParsed: true,
    fields: [],
    needsWhole: true,
    needsRaw: false,
    keyPath: undefined,
    jsonBytesMax: 2 * BODY_BYTES_MAX,
  });
}

/** `GET` changes nothing, since mail programs open links. */
export async function answerResumeLink(
  codec: BodyCodec,
  address: Address,
  response: ServerResponse,
): Promise<void> {
  const { cluster, invocations } = address.services;
  const [, invocation = '', wait = ''] = address.parts;
  const expected = signedParts(cluster.signer, cluster.space, invocation, wait);
  if (!isSameSecret(address.parts.join('/'), expected.join('/'))) {
    refuseRequest(response, NOTHING_HERE);
    return;
  }
  const node = Buffer.from(wait, 'base64url').toString();
  const { waits } = invocations;
  const refuseWith = async (failure?: LateResume): Promise<void> => {
    const ended = () => waits.whyEnded(invocation, node, alreadyResumed(node, 'it has ended'));
    const { type, detail, endedBy, endedAt } = failure ?? (await address.use(ended));
    refuse(response, type, detail, { endedBy, endedAt });
  };
  const { method } = response.req;
  response.setHeader('cache-control', 'no-store');
  if (method === 'GET' || method === 'HEAD') {
    const open = await address.use(() => waits.findWait(invocation, node));
    if (open === undefined) await refuseWith();
    else respondWithJson(response, 200, invocation, { invocation, ...open });
  } else if (method === 'POST') {
    const content = await valueOf(codec, address, response);
    if (!content.ok) {
      refuseRequest(response, content.failure);
      return;
    }
    const resume = { value: content.value.body ?? 'null', by: 'link' } as const;
    const key = response.req.headers['idempotency-key']?.toString();
    const digests = new Map(key === undefined ? [] : [['value', digestOf(resume.value)]]);
    const identity = identifyRequest(key, 'link', digests, digestOf);
    const resumed = identity.ok
      ? await address.use(() => waits.resume(invocation, node, resume, identity.value))
      : identity;
    if (resumed?.ok === true) respondWithJson(response, 202, invocation, { invocation });
    else await refuseWith(resumed?.failure);
  } else {
    const allow = ['GET', 'HEAD', 'POST'];
    response.setHeader('allow', allow.join(', '));
    refuse(
      response,
      'method-not-allowed',
      `This address takes ${allow.join(', ')}, not ${method}.`,
      { allow },
    );
  }
}
