/**
 * `/api/v1/people`: everybody who came with an invitation.
 */
import { personList, personPatch, personSummary } from '@stormglass/contract';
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
  path: `${path}/{id}`,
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
      method: 'GET',
      path,
      summary: 'List the invited people who are signed in',
      answers: { 200: { description: 'In the order in which they joined.', schema: personList } },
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
      method: 'PATCH',
      summary: "Change a person's role or name",
      description:
        'Applies to open live streams immediately. Only the owner can grant or remove the ' +
        'Present role.',
      body: personPatch,
      answers: { 200: { description: 'Changed.', schema: personSummary } },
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
      method: 'DELETE',
      summary: 'Ask a person to leave',
      answers: { 204: { description: 'The person is signed out.' } },
      problems: ['person-not-found'],
      handle: (input) =>
        withPerson(signIns, input, (found) => classroom.remove([found]).then(() => NO_CONTENT)),
    }),
  ];
}
