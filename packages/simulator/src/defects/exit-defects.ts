/**
 * One defect in each rule of the gate (docs/protocol.md#what-leaves-a-run).
 */
import type { RoleMessage } from '@stormglass/runtime';
import type { Plant } from '../cluster/planted.ts';
import type { Defect } from './defect.ts';
import { withPorts } from './payment-defects.ts';

const withMessages = (change: (message: RoleMessage) => RoleMessage): Plant =>
  withPorts(({ transport }) => ({
    transport: { send: (to, message) => transport.send(to, change(message)) },
  }));

const defect = (name: string, source: string, what: string, plant: Plant): Defect => ({
  ...{ name, source, what, plant },
  level: 'lww',
  hasServices: true,
});

export const exitDefects: readonly Defect[] = [
  defect(
    'chunk-before-lock',
    'LEAVE1',
    'a chunk leaves before the updates of its run are validated',
    withMessages((message) =>
      message.type === 'scheduler.outbound' && message.ask.type === 'chunk'
        ? { ...message, basis: undefined }
        : message,
    ),
  ),
  defect(
    'commit-as-flush',
    'LEAVE2',
    'the scheduler takes cloud.commit() for a flush',
    withMessages((message) =>
      message.type === 'scheduler.flush' ? { ...message, isCommit: undefined } : message,
    ),
  ),
  defect(
    'request-before-intent',
    'LEAVE4',
    'an unsafe request leaves without a saved intent',
    withMessages((message) =>
      message.type === 'outbound' ? { ...message, before: undefined } : message,
    ),
  ),
];
