/**
 * `/api/v1/class`: how to reach the class, its state over HTTP, its export, and its end.
 */
import {
  closeClassRoute,
  exportClassRoute,
  getClassRoute,
  pollClassRoute,
} from '@stormglass/contract';
import type { Classroom } from '../../class/classroom/classroom.ts';
import type { GuestCode } from '../../spaces/guest-code.ts';
import { NO_CONTENT, privateJson } from '../../http/answer.ts';
import { bodyEndpoint, endpoint, type Endpoint } from '../../http/endpoint.ts';
import { jsonChunks } from '../../http/json-chunks.ts';

const common = { tag: 'Class', problems: [] } as const;

export function classRoutes(classroom: Classroom, guestCode: GuestCode): readonly Endpoint[] {
  const { invitations, polls, reachability } = classroom;
  return [
    endpoint({
      ...common,
      ...getClassRoute,
      needs: 'present',
      summary: 'Whether and where other machines reach the class',
      answers: { 200: { description: 'The addresses.' } },
      handle: ({ headers }) =>
        privateJson(200, {
          title: invitations.classTitle(),
          ...reachability.describe(headers),
          noJail: guestCode.noJail,
          isGuestCodeRefused: guestCode.refusal() !== undefined || undefined,
        }),
    }),
    bodyEndpoint({
      ...common,
      ...pollClassRoute,
      needs: 'follow',
      summary: 'Follow the class without a WebSocket',
      description:
        'Counts the caller as present. With `after`, waits up to five seconds for a change.',
      answers: { 200: { description: 'The newest states.' } },
      handle: async ({ caller, headers }, body) =>
        privateJson(200, await polls.poll(caller, headers, body)),
    }),
    endpoint({
      ...common,
      ...exportClassRoute,
      action: 'Exporting the class',
      summary: 'Export people, answers, solutions and spaces',
      answers: { 200: { description: 'One file.' } },
      handle: async () => ({
        kind: 'download',
        fileName: 'stormglass-class.json',
        chunks: jsonChunks(await classroom.export()),
      }),
    }),
    endpoint({
      ...common,
      ...closeClassRoute,
      action: 'Closing the class',
      summary: 'Close the class',
      description:
        'Ends all invitations, and deletes people, answers, solutions and every space but `main`.',
      answers: { 204: { description: 'Closed.' } },
      handle: () => classroom.closeClass().then(() => NO_CONTENT),
    }),
  ];
}
