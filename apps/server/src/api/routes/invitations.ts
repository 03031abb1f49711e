/**
 * `/api/v1/invitations`.
 */
import {
  changeInvitationRoute,
  createInvitationRoute,
  endInvitationRoute,
  type InvitationDetail,
  listInvitationsRoute,
} from '@stormglass/contract';
import { type Invitation, shown } from '@stormglass/control';
import * as z from 'zod';
import { untilOf } from '../../access/invitations.ts';
import { mayManage, roleNeeded } from '../../access/role-needed.ts';
import { isCode, joinLink } from '../../access/secrets.ts';
import type { Classroom } from '../../class/classroom/classroom.ts';
import {
  answerResult,
  type HttpAnswer,
  NO_CONTENT,
  privateJson,
  refuse,
} from '../../http/answer.ts';
import {
  bodyEndpoint,
  endpoint,
  type Endpoint,
  type EndpointInput,
  queryEndpoint,
} from '../../http/endpoint.ts';
import { problemFor } from '../../http/problem-document.ts';

const path = '/api/v1/invitations';
const common = { tag: 'Class', needs: 'present', action: 'Inviting' } as const;
const OWNER_NEEDED = refuse(roleNeeded('owner', 'Inviting to Present'));

function detailOf(
  { invitations, reachability }: Classroom,
  { headers }: EndpointInput,
  invitation: Invitation,
): InvitationDetail {
  const { id, role, title, peopleMax } = invitation;
  const secret = invitations.secretOf(invitation);
  return {
    id,
    code: isCode(secret) ? secret : undefined,
    link: joinLink(reachability.bestOrigin(headers), secret),
    until: untilOf(invitation),
    peopleMax,
    role,
    title,
    people: invitations.placesTaken(invitation),
  };
}

function itemRoutes(classroom: Classroom): readonly Endpoint[] {
  const { invitations } = classroom;
  const withInvitation = (
    { param, caller }: EndpointInput,
    then: (found: Invitation) => Promise<HttpAnswer>,
  ) => {
    const invitation = invitations.get(param('id'));
    if (invitation !== undefined)
      return mayManage(caller, invitation.role) ? then(invitation) : OWNER_NEEDED;
    const detail = `There is no invitation ${shown(param('id'))}. GET ${path} lists them.`;
    return refuse(problemFor('invitation-not-found', detail));
  };
  return [
    bodyEndpoint({
      ...common,
      ...changeInvitationRoute,
      summary: 'Change the title, end or places of an invitation',
      description: 'The code stays. A new `until` also applies to the people who have joined.',
      answers: { 200: { description: 'Changed.' } },
      problems: ['invitation-not-found', 'invitation-over'],
      handle: (input, patch) =>
        withInvitation(input, async (found) =>
          answerResult(await invitations.change(found, patch, input.caller), (changed) =>
            privateJson(200, detailOf(classroom, input, changed)),
          ),
        ),
    }),
    queryEndpoint({
      ...common,
      ...endInvitationRoute,
      summary: 'End an invitation',
      description: 'With `people=true`, also signs out everybody who joined with it.',
      query: z.object({ people: z.enum(['true', 'false']).optional() }),
      answers: { 204: { description: 'Ended.' } },
      problems: ['invitation-not-found'],
      handle: (input, query) =>
        withInvitation(input, async (found) => {
          const people = query.people === 'true' ? invitations.peopleOf(found) : [];
          await Promise.all([
            invitations.end(found),
            classroom.remove(people.filter(({ role }) => mayManage(input.caller, role))),
          ]);
          return NO_CONTENT;
        }),
    }),
  ];
}

export function invitationRoutes(classroom: Classroom): readonly Endpoint[] {
  const { invitations, lead } = classroom;
  return [
    bodyEndpoint({
      ...common,
      ...createInvitationRoute,
      summary: 'Invite people',
      description:
        'Only the owner can invite people with the Present role. Such an invitation has a ' +
        "long link and no code. A presenter's invitation ends with their own sign-in at the " +
        'latest.',
      answers: { 201: { description: 'The invitation.' } },
      problems: ['class-full'],
      handle: async (input, body) => {
        if (!mayManage(input.caller, body.role)) return OWNER_NEEDED;
        return answerResult(await invitations.create(body, input.caller), (invitation) => {
          lead.forgetIfOver();
          return privateJson(201, detailOf(classroom, input, invitation));
        });
      },
    }),
    endpoint({
      ...common,
      ...listInvitationsRoute,
      summary: 'List the open invitations',
      answers: {
        200: {
          description: 'The invitations of the kinds that the caller may create, oldest first.',
        },
      },
      problems: [],
      handle: (input) => {
        const visible = invitations.open().filter(({ role }) => mayManage(input.caller, role));
        return privateJson(
          200,
          visible.map((invitation) => detailOf(classroom, input, invitation)),
        );
      },
    }),
    ...itemRoutes(classroom),
  ];
}
