/**
 * `/api/v1/class`: how to reach the class, its export, and its end.
 */
import { classDetail, classExport } from '@stormglass/contract';
import type { Classroom } from '../class/classroom.ts';
import { NO_CONTENT, privateJson } from '../http/answer.ts';
import { endpoint, type Endpoint } from '../http/endpoint.ts';
import { jsonChunks } from '../http/json-chunks.ts';

const common = { path: '/api/v1/class', tag: 'Class', problems: [] } as const;

export function classRoutes(classroom: Classroom): readonly Endpoint[] {
  const { invitations, reachability } = classroom;
  return [
    endpoint({
      ...common,
      method: 'GET',
      needs: 'present',
      summary: 'Whether and where other machines reach the class',
      answers: { 200: { description: 'The addresses.', schema: classDetail } },
      handle: ({ headers }) =>
        privateJson(200, { title: invitations.classTitle(), ...reachability.describe(headers) }),
    }),
    endpoint({
      ...common,
      method: 'GET',
      path: `${common.path}/export`,
      action: 'Exporting the class',
      summary: 'Export people, answers, solutions and spaces',
      answers: { 200: { description: 'One file.', schema: classExport } },
      handle: async () => ({
        kind: 'download',
        fileName: 'stormglass-class.json',
        chunks: jsonChunks(await classroom.export()),
      }),
    }),
    endpoint({
      ...common,
      method: 'DELETE',
      action: 'Closing the class',
      summary: 'Close the class',
      description:
        'Ends all invitations, and deletes people, answers, solutions and every space but `main`.',
      answers: { 204: { description: 'Closed.' } },
      handle: () => classroom.closeClass().then(() => NO_CONTENT),
    }),
  ];
}
