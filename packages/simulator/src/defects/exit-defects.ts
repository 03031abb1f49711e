/**
 * One defect in each rule of the gate (docs/internals/runs.md#what-leaves-a-run).
 */
import { type RoleMessage, Scheduler } from '@stormglass/runtime';
import type { Plant } from '../cluster/planted.ts';
import type { Defect } from './defect.ts';
import { withCalls, withPorts } from './payment-defects.ts';

const chunksWithoutBasis: Plant = () => ({
  server: (options, create) => {
    const roles = create(options);
    for (const role of roles.all.filter((one) => one instanceof Scheduler)) {
      const pass = role.receive.bind(role);
      const receive = (message: RoleMessage): void => {
        const isChunk = message.type === 'scheduler.outbound' && message.ask.type === 'chunk';
        pass(isChunk ? { ...message, basis: undefined } : message);
      };
      Object.assign(role, { receive });
    }
    return roles;
  },
});

/** `checkMovedItems` then finds no list of the failed run to compare. */
const forgetsGivenLists: Plant = () => ({
  services: ({ runs }) => {
    const findPast = runs.findPast.bind(runs);
    runs.findPast = async (id) => {
      const past = await findPast(id);
      return (
        past && {
          ...past,
          arguments: past.arguments.replace(/"customer":\[[^\]]*\]/u, '"customer":0'),
        }
      );
    };
  },
});

const defect = (name: string, source: string, what: string, plant: Plant): Defect => ({
  ...{ name, source, what, plant },
  level: 'lww',
  hasServices: true,
});

export const exitDefects: readonly Defect[] = [
  // Only a step with no fault near it shows this one.
  {
    ...defect(
      'chunk-before-lock',
      'LEAVE1',
      'a chunk leaves before the updates of its run are validated',
      chunksWithoutBasis,
    ),
    isRare: true,
  },
  defect(
    'skipped-commit',
    'LEAVE2',
    'cloud.commit() returns, and has done nothing',
    withCalls((call, listener) => [
      call,
      {
        ...listener,
        request: (asked, reply, line) =>
          asked.type === 'commit'
            ? reply({ status: 'done' })
            : listener.request(asked, reply, line),
      },
    ]),
  ),
  defect(
    'request-before-intent',
    'LEAVE4',
    'an unsafe request leaves without a saved intent',
    withPorts(({ transport }) => ({
      transport: {
        send: (to, message) =>
          transport.send(
            to,
            message.type === 'outbound' ? { ...message, before: undefined } : message,
          ),
      },
    })),
  ),
  defect(
    'uncompared-items',
    'EXIT4',
    'a retry begins although its arguments move the items of its checkpoint',
    forgetsGivenLists,
  ),
  defect(
    'forgotten-shield',
    'SHIELD1',
    'a cancellation ends a shielded node that has begun',
    withPorts(({ transport }) => ({
      transport: {
        send: (to, message) =>
          transport.send(
            to,
            message.type === 'executor.start'
              ? { ...message, nodes: message.nodes.map((node) => ({ ...node, shield: false })) }
              : message,
          ),
      },
    })),
  ),
];
