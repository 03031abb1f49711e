/**
 * `/api/v1/events` for a client that does not ask for an upgrade: says what the address is for, and
 * describes the stream.
 */
import { down, up } from '@stormglass/contract';
import { refuse } from '../../http/answer.ts';
import { endpoint, type Endpoint } from '../../http/endpoint.ts';
import { problemFor } from '../../http/problem-document.ts';
import { EVENTS_PATH } from '../live/socket.ts';

export function eventRoutes(): readonly Endpoint[] {
  return [
    endpoint({
      method: 'GET',
      tokenNeeds: 'read',
      path: EVENTS_PATH,
      needs: 'follow',
      tag: 'Live stream',
      summary: 'The live stream (WebSocket)',
      description:
        'Connect with a WebSocket. The server sends `hello`. Send a `subscribe` frame to ' +
        'subscribe, and another to change the subscription. `watch` is answered with `ended` ' +
        'once that invocation no longer runs, `ping` with `pong`. `follow` asks for the ' +
        'frames of the class: `lead`, `question`, `people` and `me`. Each frame is one JSON ' +
        'text.',
      frames: { up, down },
      answers: { 101: { description: 'Switched to WebSocket.' } },
      problems: ['invalid-request', 'forbidden-origin', 'forbidden-host'],
      handle: () => {
        const detail = `${EVENTS_PATH} is a WebSocket. Connect to it with ws:// instead of http://.`;
        return refuse(problemFor('invalid-request', detail));
      },
    }),
  ];
}
