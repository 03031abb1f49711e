import { expect, test } from 'vitest';
import { ENGINE_STORE_TIMEOUT_MS } from '../../limits.ts';
import { causal } from '../../testkit/cache-stage.ts';
import { RoleStage } from '../../testkit/role-stage.ts';
import { JointScans } from './joint-scans.ts';

/** Node `a1` is on machine `a`; nobody holds `x1`. */
function scanning(isNamesOnly = true) {
  const stage = new RoleStage();
  const joint = new JointScans({
    id: 'a1',
    address: 'storage/a1',
    incarnation: 1,
    ports: stage.ports,
    holderOf: (node) => (node === 'x1' ? undefined : { machine: node.charAt(0), busy: 0 }),
  });
  const ask = (): void =>
    joint.onScan({
      ...{ type: 'storage.scan', request: 7, from: 'executor/w1/e1', keyspace: 'user' },
      ...{ prefix: '', limit: 4, isNamesOnly },
      moreNodes: ['b1', 'c1', 'a2', 'b2', 'x1', 'b3'],
    });
  const asked = () =>
    stage.sent.flatMap(({ to, message }) =>
      message.type === 'storage.scan' ? [to, ...(message.moreNodes ?? [])].join(' ') : [],
    );
  ask();
  return { stage, joint, ask, asked };
}

test('[STO45] a scan of several nodes is one request for each other machine, and one page', () => {
  const { stage, joint, ask, asked } = scanning();
  ask();
  expect(asked()).toEqual(['a1', 'a2', 'b1 b2 b3', 'c1', 'x1'].map((nodes) => `storage/${nodes}`));
  const keys = [['d'], [], ['a', 'c'], ['b'], []];
  for (const [index, { request }] of stage.take('storage.scan').entries()) {
    const names = keys[index]!.map((key): [string, number] => [key, index]);
    const reply = { request, from: '', entries: [], names, complete: index !== 2 };
    joint.scans.onScanResult({ type: 'storage.scan-result', ...reply });
  }
  const names = Object.entries({ a: 2, b: 3, c: 2 });
  expect(stage.take('storage.scan-result')).toMatchObject([{ request: 7, names, complete: false }]);
});

test('[STO45] only the part of a node that has moved is asked for again, until the timeout', () => {
  const { stage, joint, ask, asked } = scanning();
  stage.take('storage.scan');
  joint.scans.resend(['b1']);
  expect(asked()).toEqual(['storage/b1 b2 b3']);
  stage.advance(ENGINE_STORE_TIMEOUT_MS);
  stage.take('storage.scan');
  stage.advance(ENGINE_STORE_TIMEOUT_MS);
  expect(stage.sent).toEqual([]);
  ask();
  expect(asked()).toHaveLength(5);
});

test('[STO45] a multi-node scan of large values ends its page where a single-node scan would', () => {
  const { stage, joint } = scanning(false);
  const large = causal('x'.repeat(5 * 1024 * 1024), ['w1.1', 1]);
  for (const [index, { request }] of stage.take('storage.scan').entries()) {
    const reply = { request, from: '', complete: true };
    const entries = index < 3 ? [[`k${index}`, large] as [string, typeof large]] : [];
    joint.scans.onScanResult({ type: 'storage.scan-result', ...reply, entries });
  }
  const [page] = stage.take('storage.scan-result');
  expect([page?.entries.map(([key]) => key), page?.complete]).toEqual([['k0', 'k1'], false]);
});
