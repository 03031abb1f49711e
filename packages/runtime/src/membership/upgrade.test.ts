// When the cluster's protocol version is raised.
import { expect, test } from 'vitest';
import { UPGRADE_DELAY_MS } from '../limits.ts';
import { PROTOCOL_VERSION, PROTOCOL_VERSION_MIN } from '../protocol/protocol-version.ts';
import { STORAGE_VERSION } from '../storage/records/storage-version.ts';
import { MachineStage } from '../testkit/machine-stage.ts';

/** A long lease, so that ten minutes take only a few heartbeats. */
const leaseMs = 200_000;

const changed = (json: string, fields: object): string =>
  JSON.stringify({ ...(JSON.parse(json) as object), ...fields });

/** Writes the state the way the previous release does. */
async function rewriteAsOlder({ engine }: MachineStage, protocol: number): Promise<void> {
  const view = await engine.view();
  const state = changed(view.state, { version: 1, protocol, upgradeAtMs: undefined });
  await engine.change({ epoch: view.epoch, state, ended: [], joined: [], moved: [] });
}

const formatIn = async ({ engine }: MachineStage): Promise<unknown> =>
  JSON.parse((await engine.view()).state).version;

test.for([PROTOCOL_VERSION_MIN])(
  '[MEMBER14] the protocol version rises ten minutes after the last machine of version %i has left',
  async (protocol) => {
    const stage = new MachineStage();
    const { engine } = stage;
    const { machine } = await stage.start({ leaseMs });
    const beat: typeof engine.beat = (member, report) =>
      engine.beat(member, changed(report, { protocol }));
    const change: typeof engine.change = (asked) =>
      asked.state.includes('upgradeAtMs') ? new Promise(() => undefined) : engine.change(asked);
    const older = await stage.start({ leaseMs, engine: { ...engine, beat, change } });
    await rewriteAsOlder(stage, protocol);
    await stage.advance(leaseMs / 2);
    expect(machine.view()).toMatchObject({ protocol, upgradeAtMs: undefined });

    await stage.result(older.machine.leave());
    await stage.advance(UPGRADE_DELAY_MS - 1_000);
    expect(machine.view()).toMatchObject({ protocol, upgradeAtMs: expect.any(Number) });
    // An older machine joined and left between two heartbeats.
    await rewriteAsOlder(stage, protocol);
    await stage.advance(UPGRADE_DELAY_MS - 1_000);
    expect([machine.view().protocol, await formatIn(stage)]).toEqual([protocol, 1]);
    await stage.advance(leaseMs / 2);
    expect(machine.view()).toMatchObject({ protocol: PROTOCOL_VERSION, upgradeAtMs: undefined });
    expect(await formatIn(stage)).toBe(STORAGE_VERSION);
  },
);

test.for([PROTOCOL_VERSION_MIN, 19])(
  '[MEMBER14] the protocol version rises immediately if the members of version %i are all dead',
  async (protocol) => {
    const stage = new MachineStage();
    (await stage.start()).kill();
    await rewriteAsOlder(stage, protocol);
    expect((await stage.start()).machine.view().protocol).toBe(PROTOCOL_VERSION);
    expect(await formatIn(stage)).toBe(STORAGE_VERSION);
  },
);
