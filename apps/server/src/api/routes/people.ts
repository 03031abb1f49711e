/**
 * `/api/v1/people`: everybody who came with an invitation.
 */
import { changePersonRoute, listPeopleRoute, removePersonRoute } from '@stormglass/contract';
import { shown, type SignIn } from '@stormglass/control';
import { cleanName } from '../../access/person-names.ts';
import { mayManage, roleNeeded } from '../../access/role-needed.ts';
import type { SignIns } from '../../access/sign-ins.ts';
import type { Classroom } from '../../class/classroom/classroom.ts';
import { type HttpAnswer, NO_CONTENT, privateJson, refuse } from '../../http/answer.ts';
import { bodyEndpoint, endpoint, type Endpoint, type EndpointInput } from '../../http/endpoint.ts';
import { problemFor } from '../../http/problem-document.ts';

const path = '/api/v1/people';
const common = {
  tag: 'Class',
  needs: 'present',
  action: 'Managing people',
} as const;
const OWNER_NEEDED = refuse(roleNeeded('owner', 'Changing who may present'));

function withPerson(
  signIns: SignIns,
  { param, caller }: EndpointInput,
  then: (found: SignIn) => Promise<HttpAnswer>,
) {
  const found = signIns.find(param('id'));
  const person = found?.token === undefined ? found : undefined;
  if (person !== undefined && mayManage(caller, person.role)) return then(person);
  if (person !== undefined && caller.role !== 'owner') return OWNER_NEEDED;
  const detail = `No invited person has the id ${shown(param('id'))}. GET ${path} lists them.`;
  return refuse(problemFor('person-not-found', detail));
}

export function peopleRoutes(classroom: Classroom): readonly Endpoint[] {
  const { signIns, presence } = classroom;
  return [
    endpoint({
      ...common,
      ...listPeopleRoute,
      summary: 'List the invited people who are signed in',
      answers: { 200: { description: 'In the order in which they joined.' } },
      problems: [],
      handle: () => {
        const people = signIns.invited().filter(signIns.isValid);
        return privateJson(
          200,
          people.map((person) => presence.summaryOf(person)),
        );
      },
    }),
    bodyEndpoint({
      ...common,
      ...changePersonRoute,
      summary: "Change a person's role or name",
      description:
        'Applies to open live streams immediately. Only the owner can grant or remove the ' +
        'Present role.',
      answers: { 200: { description: 'Changed.' } },
      problems: ['person-not-found'],
      handle: (input, patch) =>
        withPerson(signIns, input, async (found) => {
          const { role = found.role } = patch;
          if (!mayManage(input.caller, role)) return OWNER_NEEDED;
          await signIns.update([{ ...found, role, name: cleanName(patch.name) ?? found.name }]);
          return privateJson(200, presence.summaryOf(signIns.find(found.person) ?? found));
        }),
    }),
    endpoint({
      ...common,
      ...removePersonRoute,
      summary: 'Ask a person to leave',
      answers: { 204: { description: 'The person is signed out.' } },
      problems: ['person-not-found'],
      handle: (input) =>
        withPerson(signIns, input, (found) => classroom.remove([found]).then(() => NO_CONTENT)),
    }),
  ];
}
