/**
 * `/api/v1/lead`: the presenter's place.
 */
import { endLeadRoute, getLeadRoute, putLeadRoute } from '@stormglass/contract';
import type { Classroom } from '../../class/classroom/classroom.ts';
import { answerResult, json, NO_CONTENT, privateJson } from '../../http/answer.ts';
import { bodyEndpoint, endpoint, type Endpoint } from '../../http/endpoint.ts';

const common = { tag: 'Class', problems: [] } as const;
const leading = { ...common, needs: 'present', action: 'Leading the class' } as const;

export function leadRoutes({ lead, questions }: Classroom): readonly Endpoint[] {
  return [
    endpoint({
      ...common,
      ...getLeadRoute,
      needs: 'follow',
      summary: 'Where the presenter is',
      answers: { 200: { description: 'The newest state.' } },
      handle: () => privateJson(200, lead.state),
    }),
    bodyEndpoint({
      ...leading,
      ...putLeadRoute,
      summary: 'Lead the class to a place',
      description: 'The body is the place, or `{"at": place}` as `GET` returns it.',
      answers: {
        200: { description: 'The number of this state.' },
      },
      handle: async ({ caller }, body) => {
        const led = lead.lead(caller, body.at ?? body);
        await lead.whenWritten();
        return answerResult(led, ({ number }) => json(200, { number }));
      },
    }),
    endpoint({
      ...leading,
      ...endLeadRoute,
      summary: 'Tell the followers that the class is over',
      description: 'Closes the open questions. Deletes nothing, and everybody stays signed in.',
      answers: { 204: { description: 'Nobody leads.' } },
      handle: async () => {
        const closed = questions.closeOpenVotes();
        lead.end();
        await Promise.all([closed, lead.whenWritten()]);
        return NO_CONTENT;
      },
    }),
  ];
}
