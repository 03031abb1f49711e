import { createConnection } from 'node:net';
import { type LinkFrame, PROTOCOL_VERSION } from '@stormglass/runtime';
import { expect, onTestFinished, test } from 'vitest';
import { makeSocketDirectory } from '../links/socket-directory.ts';
import { Link } from '../links/link.ts';
import { type Log, SILENT_LOG } from '../log.ts';
import { WorkerListener } from './worker-listener.ts';

interface OpenListener {
  readonly knock: (...frames: readonly LinkFrame[]) => { readonly closed: Promise<string> };
  readonly admitted: LinkFrame[];
  readonly reasons: string[];
}

async function openListener(): Promise<OpenListener> {
  const directory = await makeSocketDirectory();
  const admitted: LinkFrame[] = [];
  const reasons: string[] = [];
  const log: Log = { ...SILENT_LOG, warn: ({ reason }) => reasons.push(String(reason)) };
  const path = directory.socketPath('server');
  const listener = await WorkerListener.open({
    path,
    log,
    admit: (ready) =>
      ready.token === 'right'
        ? { received: (frame) => admitted.push(frame), closed: () => undefined }
        : undefined,
  });
  onTestFinished(async () => {
    listener.close();
    await directory.remove();
  });
  const knock: OpenListener['knock'] = (...frames) => {
    const closed = Promise.withResolvers<string>();
    const link = new Link(createConnection(path), {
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
  const { knock, admitted } = await openListener();
  knock(ready, next);
  await expect.poll(() => admitted).toEqual([next]);
});

test.each<[string, LinkFrame, string]>([
  ['a wrong token', { ...ready, token: 'wrong' }, 'No worker with that token is expected'],
  ['another protocol', { ...ready, protocol: 0 }, `Expected protocol ${PROTOCOL_VERSION}, not 0`],
  ['another frame', next, 'Expected ready, not ping'],
])('%s: the connection ends, and the log says why', async (_, frame, reason) => {
  const { knock, admitted, reasons } = await openListener();
  await knock(frame, next).closed;
  await expect.poll(() => reasons).toEqual([reason]);
  expect(admitted).toEqual([]);
});
