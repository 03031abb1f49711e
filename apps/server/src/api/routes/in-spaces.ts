/**
 * Serves a set of endpoints in every space: under `/api/v1/spaces/{space}`, and without that prefix in the
 * caller's own. Each space has its own instance of the endpoints, made from its own services.
 */
import { boundReached, SPACE_BOUNDS } from '@stormglass/control';
import { MAIN_SPACE, must } from '@stormglass/core';
import type { FastifyRequest } from 'fastify';
import { roleNeeded } from '../../access/role-needed.ts';
import { type HttpAnswer, refuse } from '../../http/answer.ts';
import { type Endpoint, paramOf } from '../../http/endpoint.ts';
import { problemOf } from '../../http/problem-document.ts';
import { withContact } from '../../spaces/contact.ts';
import type { Admission } from '../../spaces/server-spaces.ts';
import type { SpaceServices } from '../../spaces/space-services.ts';
import type { ServerContext } from './server-context.ts';

const ROOT = '/api/v1';

const NO_OWN_SPACE: Admission = {
  ok: false,
  problem: roleNeeded('edit', 'Saving or running in a space of your own'),
};

const pathIn = (space: string, path: string): string =>
  `${ROOT}/spaces/${space}${path.slice(ROOT.length)}`;

function withLocationIn(space: string, answer: HttpAnswer): HttpAnswer {
  if (answer.kind !== 'json' || answer.headers?.['location'] === undefined) return answer;
  const location = pathIn(space, answer.headers['location']);
  return { ...answer, headers: { ...answer.headers, location } };
}

function inSpace(
  { spaces, signIns }: ServerContext,
  ofMain: Endpoint,
  endpointIn: (services: SpaceServices) => Endpoint,
  hasPrefix: boolean,
): Endpoint {
  const isReading = ofMain.method === 'GET' || ofMain.isReadOnly === true;
  const action = isReading && ofMain.isForEditors !== true ? 'read' : 'change';
  // The value of a key counts towards the space's bytes instead, and a bundle's limit is for each part.
  const bodyBytesMax = /^\/api\/v1\/(?:keys\/|key$|bundles$)/u.test(ofMain.path)
    ? Infinity
    : SPACE_BOUNDS.bodyBytes;
  const isOwnerInMain = ({ caller }: FastifyRequest): boolean =>
    !hasPrefix && caller?.role === 'owner' && caller.space === MAIN_SPACE;
  const admit = (request: FastifyRequest): Admission => {
    const caller = must(request.caller, 'an endpoint that needs a role has a caller');
    if (!hasPrefix && action === 'change' && caller.role === 'follow') return NO_OWN_SPACE;
    const admitted = spaces.admit(
      caller,
      hasPrefix ? paramOf(request, 'space') : caller.space,
      action,
    );
    const isTooLarge =
      (request.bodyBytes ?? Number(request.headers['content-length'])) > bodyBytesMax;
    return admitted.ok && admitted.space !== spaces.main && isTooLarge
      ? { ok: false, problem: problemOf(boundReached('body')) }
      : admitted;
  };
  const run = async (request: FastifyRequest): Promise<HttpAnswer> => {
    // The space may have been deleted while the body arrived.
    const admitted = admit(request);
    if (!admitted.ok) return refuse(admitted.problem);
    // A named token's call runs on any machine, and `use` would start the controller's services there.
    if (!hasPrefix && admitted.space === spaces.main) return ofMain.run(request);
    const answer = await admitted.space.use((services) => endpointIn(services).run(request));
    if (answer.kind === 'problem' && answer.problem.type === 'space-full')
      return refuse(withContact(answer.problem, signIns.ownerName()));
    return hasPrefix ? withLocationIn(admitted.space.record.name, answer) : answer;
  };
  return {
    ...ofMain,
    ...(hasPrefix && { path: pathIn('{space}', ofMain.path), tag: 'In a space', on: 'controller' }),
    needs: ofMain.needs ?? 'follow',
    spacesNeed: action === 'change' && ofMain.needs === undefined ? 'edit' : undefined,
    problems: [
      ...ofMain.problems,
      'role-needed',
      ...(hasPrefix ? (['space-not-found'] as const) : []),
      ...(isReading ? [] : (['space-full'] as const)),
    ],
    refusalOf: (request) => {
      const admitted = isOwnerInMain(request) ? undefined : admit(request);
      if (admitted?.ok === false) return admitted.problem;
      const isInMain = admitted === undefined || admitted.space === spaces.main;
      return isInMain ? ofMain.refusalOf?.(request) : undefined;
    },
    run: (request) => (isOwnerInMain(request) ? ofMain.run(request) : run(request)),
  };
}

/** @param routesOf must return the same operations in the same order for every space */
export function inSpaces(
  context: ServerContext,
  routesOf: (context: ServerContext) => readonly Endpoint[],
): { readonly own: readonly Endpoint[]; readonly prefixed: readonly Endpoint[] } {
  const ofMain = routesOf(context);
  const instances = new WeakMap([[context.spaces.main.services, ofMain]]);
  const endpointAt = (index: number) => (services: SpaceServices) => {
    const endpoints = instances.get(services) ?? routesOf({ ...context, ...services });
    instances.set(services, endpoints);
    return must(endpoints[index], 'every space has the same endpoints');
  };
  const all = (hasPrefix: boolean): readonly Endpoint[] =>
    ofMain.map((one, index) => inSpace(context, one, endpointAt(index), hasPrefix));
  return { own: all(false), prefixed: all(true) };
}
