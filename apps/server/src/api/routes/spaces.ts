/**
 * `/api/v1/spaces`: the directory of spaces.
 */
import {
  deleteSpaceRoute,
  getSpaceRoute,
  hasRole,
  listCandidatesRoute,
  listSpacesRoute,
  type PersonDetail,
  putSpaceRoute,
  type SpaceBody,
  type SpaceDetail,
} from '@stormglass/contract';
import { shown, type SignIn } from '@stormglass/control';
import { isSpaceId } from '@stormglass/core';
import type { SpaceUsage } from '@stormglass/runtime';
import { roleNeeded } from '../../access/role-needed.ts';
import { PERSONAL_SPACE_PREFIX } from '../../access/sign-ins.ts';
import { type HttpAnswer, json, NO_CONTENT, refuse } from '../../http/answer.ts';
import { bodyEndpoint, endpoint, type Endpoint, type EndpointInput } from '../../http/endpoint.ts';
import { conflictAnswer, existenceConflict, existenceHeaders } from '../../http/preconditions.ts';
import { problemFor } from '../../http/problem-document.ts';
import { refusalOf } from '../../spaces/space-rights.ts';
import type { Space } from '../../spaces/space.ts';
import type { ServerContext } from './server-context.ts';

const common = { tag: 'Spaces', needs: 'follow' } as const;
const managing = { ...common, spacesNeed: 'edit' } as const;

const MAIN_IS_FIXED = refuse(
  problemFor(
    'invalid-request',
    'The space main cannot be renamed, shared or deleted. Create another.',
  ),
);

function detailOf(
  { spaces, signIns }: ServerContext,
  caller: PersonDetail,
  { record }: Space,
  usage: SpaceUsage,
): SpaceDetail {
  const { name, kind, holder = '' } = record;
  const titles = {
    main: 'Main',
    class: 'Class',
    personal: signIns.find(holder)?.name,
    shared: name,
  };
  return {
    space: name,
    title: record.title ?? titles[kind] ?? name,
    people: spaces.peopleOf(record),
    ...usage,
    kind,
    mayChange: refusalOf(caller, record, 'change') === undefined,
    mayShare:
      kind !== 'main' && kind !== 'class' && refusalOf(caller, record, 'manage') === undefined,
  };
}

async function detailAnswer(
  context: ServerContext,
  caller: PersonDetail,
  space: Space,
  status = 200,
): Promise<HttpAnswer> {
  const usage = await context.cluster.client.usageOf(space.record.id);
  return json(status, detailOf(context, caller, space, usage));
}

const mayBeAdded = ({ signIns }: ServerContext, person: SignIn): boolean =>
  hasRole(person, 'edit') && signIns.isValid(person);

/** @param members the people of the space, who may stay whatever has become of their role */
function checkPeople(
  context: ServerContext,
  { people = [] }: SpaceBody,
  members: readonly string[] = [],
): HttpAnswer | undefined {
  for (const id of people) {
    const person = context.signIns.find(id);
    if (person === undefined)
      return refuse(problemFor('person-not-found', `Nobody in the class has the id ${shown(id)}.`));
    if (members.includes(id) || mayBeAdded(context, person)) continue;
    const detail = `Only people who are signed in with Edit or Present can be added, and ${shown(id)} is not.`;
    return refuse(problemFor('invalid-request', detail));
  }
  return undefined;
}

function checkNewSpace(caller: PersonDetail, name: string): HttpAnswer | undefined {
  if (!hasRole(caller, 'present'))
    return refuse(
      roleNeeded('present', 'Creating a space', 'Add people to your own space instead.'),
    );
  if (name.startsWith(PERSONAL_SPACE_PREFIX)) {
    const reserved = `Names that start with ${PERSONAL_SPACE_PREFIX} are personal. Choose another.`;
    return refuse(problemFor('invalid-name', reserved));
  }
  if (isSpaceId(name)) return undefined;
  const detail =
    'The name of a space must have 1 to 64 letters, digits, _ and -, and must not start with ' +
    `-; got ${shown(name)}.`;
  return refuse(problemFor('invalid-name', detail));
}

/**
 * Decides immediately, so that no other request comes between the check and the change. Only a refusal waits.
 */
function checkPrecondition(
  context: ServerContext,
  input: EndpointInput,
  space: Space | undefined,
): HttpAnswer | Promise<HttpAnswer> | undefined {
  const subject = `The space ${input.param('space')}`;
  const conflict = existenceConflict(input, space !== undefined, subject);
  if (conflict === undefined) return undefined;
  if (space === undefined) return conflictAnswer(input, conflict, undefined);
  return detailAnswer(context, input.caller, space).then((current) =>
    conflictAnswer(input, conflict, current),
  );
}

async function putSpace(
  context: ServerContext,
  input: EndpointInput,
  body: SpaceBody,
): Promise<HttpAnswer> {
  const { spaces } = context;
  const { caller, param } = input;
  const name = param('space');
  const { title, people } = body;
  const change = { ...(title !== undefined && { title }), ...(people && { people }) };
  const space = spaces.find(name);
  if (space === undefined) {
    const refused =
      checkNewSpace(caller, name) ??
      checkPrecondition(context, input, space) ??
      checkPeople(context, body);
    if (refused !== undefined) return refused;
    const holder = caller.role === 'owner' ? undefined : caller.person;
    return detailAnswer(context, caller, await spaces.create(name, { ...change, holder }), 201);
  }
  const problem = refusalOf(caller, space.record, 'manage');
  const refused =
    problem === undefined
      ? (checkPrecondition(context, input, space) ??
        checkPeople(context, body, spaces.peopleOf(space.record)))
      : refuse(problem);
  if (refused !== undefined) return refused;
  if (space === spaces.main) return MAIN_IS_FIXED;
  await spaces.update(space, change);
  return detailAnswer(context, caller, space);
}

export function spaceRoutes(context: ServerContext): readonly Endpoint[] {
  const { spaces } = context;
  return [
    endpoint({
      ...common,
      ...listSpacesRoute,
      tokenNeeds: 'read',
      summary: 'The spaces that the caller may read',
      answers: { 200: { description: 'All of those spaces.' } },
      problems: [],
      handle: async ({ caller }) => {
        const readable = spaces
          .all()
          .filter(({ record }) => refusalOf(caller, record, 'read') === undefined);
        const usageOf = await context.cluster.client.usageOfAll(
          readable.map(({ record }) => record.id),
        );
        return json(
          200,
          readable.map((space) => detailOf(context, caller, space, usageOf(space.record.id))),
        );
      },
    }),
    endpoint({
      ...common,
      ...getSpaceRoute,
      tokenNeeds: 'read',
      summary: 'One space, and how much it holds',
      answers: { 200: { description: 'The space.' } },
      problems: ['role-needed', 'space-not-found'],
      handle: ({ caller, param }) => {
        const found = spaces.admit(caller, param('space'), 'read');
        return found.ok ? detailAnswer(context, caller, found.space) : refuse(found.problem);
      },
    }),
    endpoint({
      ...managing,
      ...listCandidatesRoute,
      summary: 'The people who can be added to a space, and those who were',
      answers: { 200: { description: 'Their ids and names.' } },
      problems: ['role-needed', 'space-not-found'],
      handle: ({ caller, param }) => {
        const found = spaces.admit(caller, param('space'), 'manage');
        if (!found.ok) return refuse(found.problem);
        const { holder, people } = found.space.record;
        const candidates = context.signIns
          .invited()
          .filter(
            (invitee) =>
              invitee.person !== holder &&
              (mayBeAdded(context, invitee) || people.includes(invitee.person)),
          );
        return json(
          200,
          candidates.map(({ person, name }) => ({ id: person, name })),
        );
      },
    }),
    bodyEndpoint({
      ...managing,
      ...putSpaceRoute,
      summary: 'Create a space, or change its title or its people',
      headers: existenceHeaders,
      answers: {
        201: { description: 'New.' },
        200: { description: 'Changed.' },
      },
      problems: [
        'role-needed',
        'invalid-name',
        'person-not-found',
        'space-full',
        'version-conflict',
      ],
      handle: (input, body) => putSpace(context, input, body),
    }),
    endpoint({
      ...managing,
      ...deleteSpaceRoute,
      summary: 'Delete a space with its functions, DAGs, keys and runs',
      description: "The class space and a person's own space start again empty.",
      headers: existenceHeaders,
      answers: { 204: { description: 'Deleted.' } },
      problems: ['role-needed', 'space-not-found', 'version-conflict'],
      handle: async (input) => {
        const found = spaces.admit(input.caller, input.param('space'), 'manage');
        if (!found.ok) return refuse(found.problem);
        if (found.space === spaces.main) return MAIN_IS_FIXED;
        const refused = checkPrecondition(context, input, found.space);
        if (refused !== undefined) return refused;
        await spaces.delete([found.space]);
        return NO_CONTENT;
      },
    }),
  ];
}
