import { type LinkFrame, PROTOCOL_VERSION } from '@stormglass/runtime';
import { createConnection } from 'node:net';
import { expect, onTestFinished, test, vi } from 'vitest';
import { SILENT_LOG, type Log } from '../log.ts';
import { makeSocketDirectory } from '../links/socket-directory.ts';
import { SocketLink } from '../links/socket-link.ts';
import { WorkerDoor } from './worker-door.ts';

interface OpenDoor {
  readonly knock: (...frames: readonly LinkFrame[]) => { readonly closed: Promise<string> };
  readonly admitted: LinkFrame[];
  readonly reasons: string[];
}

async function openDoor(): Promise<OpenDoor> {
  const directory = await makeSocketDirectory();
  const admitted: LinkFrame[] = [];
  const reasons: string[] = [];
  const log: Log = { ...SILENT_LOG, warn: ({ reason }) => reasons.push(String(reason)) };
  const path = directory.socketPath('server');
  const door = await WorkerDoor.open({
    path,
    log,
    admit: (ready) =>
      ready.token === 'right'
        ? { received: (frame) => admitted.push(frame), closed: () => undefined }
        : undefined,
  });
  onTestFinished(async () => {
    door.close();
    await directory.remove();
  });
  const knock: OpenDoor['knock'] = (...frames) => {
    const closed = Promise.withResolvers<string>();
    const link = new SocketLink(createConnection(path), {
      received: () => undefined,
      closed: closed.resolve,
      refused: () => undefined,
    });
    for (const frame of frames) link.send(frame);
    return { closed: closed.promise };
  };
  return { knock, admitted, reasons };
}

const ready = { type: 'ready', protocol: PROTOCOL_VERSION, token: 'right' } as const;
const next = { type: 'ping', number: 1 } as const;

test('a process with the right token is admitted, and its later frames are delivered', async () => {
  const { knock, admitted } = await openDoor();
  knock(ready, next);
  await vi.waitFor(() => expect(admitted).toEqual([next]));
});

test.each<[string, LinkFrame, string]>([
  ['a wrong token', { ...ready, token: 'wrong' }, 'Nobody with that token is expected'],
  ['another protocol', { ...ready, protocol: 0 }, `Expected protocol ${PROTOCOL_VERSION}, not 0`],
  ['another frame', next, 'Expected ready, not ping'],
])('%s: the connection ends, and the log says why', async (_, frame, reason) => {
  const { knock, admitted, reasons } = await openDoor();
  await knock(frame, next).closed;
  await vi.waitFor(() => expect(reasons).toEqual([reason]));
  expect(admitted).toEqual([]);
});
