import type { OutageReport } from '@stormglass/control';
import type { ClusterView, MachineView } from '@stormglass/runtime';
import { expect, test } from 'vitest';
import { OutageMeter } from './outage-meter.ts';
import { outagesOf } from './outage-report.ts';

const member = (id: string, state: MachineView['state'] = 'ready') =>
  ({ id, incarnation: 1, state, leaseMs: 8_000 }) as MachineView;

const viewOf = (machines: MachineView[], holders: Record<string, string>) =>
  ({
    machines,
    holders: new Map(
      Object.entries(holders).map(([store, machine]) => [store, { machine, term: 1 }]),
    ),
  }) as unknown as ClusterView;

const timeOf = (seconds: number): string => new Date(seconds * 1_000).toISOString();

/** The meter of m1, beside m2, which holds s1. */
function makeStage() {
  let nowMs = 0;
  let view = viewOf([member('m1'), member('m2')], { controller: 'm1', s1: 'm2' });
  const quiet = new Set<string>();
  const reports = new Map<string, OutageReport>();
  const meter = new OutageMeter({
    self: { id: 'm1', incarnation: 1 },
    view: () => view,
    isQuiet: (machine) => quiet.has(machine),
    nowMs: () => nowMs,
    publish: (report) => reports.set(report.member, report),
  });
  const at = (seconds: number): OutageMeter => {
    nowMs = seconds * 1_000;
    return meter;
  };
  const change = (seconds: number, next: ClusterView): void => {
    const before = view;
    view = next;
    at(seconds).onChange(next, before);
  };
  return {
    at,
    quiet,
    change,
    reports,
    lose: (seconds: number) => change(seconds, viewOf([member('m1')], { controller: 'm1' })),
    move: (seconds: number) =>
      change(seconds, viewOf([member('m1')], { controller: 'm1', s1: 'm1' })),
    call: (from: number, to: number, outcome: 'answered' | 'failed' | 'abandoned') => {
      const end = at(from).beginCall();
      at(to);
      end(outcome);
    },
    outages: () => {
      meter.look();
      return outagesOf([...reports.values()], ['m1.1'], 'm1.1');
    },
  };
}

test('a killed machine is silent from the end of its link, and calls wait until its nodes have moved', () => {
  const { at, lose, move, call, outages } = makeStage();
  at(10).onLink('m2', false);
  const end = at(10.5).beginCall();
  call(11, 12.5, 'answered');
  expect(outages()).toMatchObject([
    { silentAt: timeOf(10), lostAt: undefined, waiting: 1, waited: 0 },
  ]);
  lose(17.5);
  move(18);
  at(19);
  end('answered');
  call(19, 19.2, 'answered');
  call(30, 35, 'answered');
  call(36, 36, 'failed');
  expect(outages()).toEqual([
    {
      ...{ machine: 'm2', wasController: false },
      ...{ silentAt: timeOf(10), lostAt: timeOf(17.5), movedAt: timeOf(18) },
      ...{ waiting: 0, waited: 1, failed: 0, longestMs: 8_500 },
      calls: [{ from: timeOf(10.5), to: timeOf(19), isFailed: false }],
    },
  ]);
});

test('refused, abandoned and cut-off calls have failed, also one that ended just before the link', () => {
  const { at, call, outages } = makeStage();
  call(1, 2, 'failed');
  at(9.9).countCutOff(20);
  at(10).onLink('m2', false);
  call(10, 10.1, 'failed');
  call(11, 11.1, 'abandoned');
  call(12, 14, 'abandoned');
  expect(outages()).toMatchObject([{ failed: 3, waited: 0, longestMs: 0 }]);
});

test('a machine that hangs, or loses only the engine, is silent from its last report', () => {
  const hung = makeStage();
  hung.quiet.add('m2');
  hung.at(14);
  expect(hung.outages()).toMatchObject([{ silentAt: timeOf(10) }]);
  const cutOff = makeStage();
  cutOff.lose(18);
  expect(cutOff.outages()).toMatchObject([{ silentAt: timeOf(10), lostAt: timeOf(18) }]);
});

test('a link that comes back, and a machine that stops in order, are no outage', () => {
  const { at, change, outages } = makeStage();
  at(10).onLink('m2', false);
  at(11).onLink('m2', true);
  expect(outages()).toEqual([]);
  change(20, viewOf([member('m1'), member('m2', 'draining')], { controller: 'm1', s1: 'm1' }));
  at(21).onLink('m2', false);
  change(22, viewOf([member('m1')], { controller: 'm1', s1: 'm1' }));
  expect(outages()).toEqual([]);
});

test('the reports of all machines add up, without the suspicions of one that was cut off', () => {
  const { at, lose, call, reports, outages } = makeStage();
  at(10).onLink('m2', false);
  call(10, 11, 'failed');
  at(11).beginCall();
  lose(18);
  outages();
  const own = reports.get('m2.1')!;
  const ofGone = { ...own, reporter: 'm3.1', silentAtMs: 9_000 };
  const ofCutOff = { ...own, machine: 'm4', member: 'm4.1', reporter: 'm2.1', lostAtMs: undefined };
  expect(outagesOf([own, ofGone, ofCutOff], ['m1.1', 'm4.1'], 'm1.1')).toMatchObject([
    { machine: 'm2', silentAt: timeOf(9), failed: 2, waiting: 1 },
  ]);
});
