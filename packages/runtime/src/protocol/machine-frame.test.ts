import { expect, test } from 'vitest';
import { fingerprintOf } from '../testkit/schema-fingerprint.ts';
import {
  helloAnswer,
  logBatch,
  logSummary,
  MACHINE_LINK_VERSION,
  machineHello,
  machineMismatch,
  ownMachineFrame,
} from './machine-frame.ts';
import { PROTOCOL_VERSION } from './protocol-version.ts';

/**
 * The hash of each version's schemas. When the schemas change, raise `MACHINE_LINK_VERSION`, describe the
 * change in its history, and add a line here. Never change the line of a released version, except for an
 * optional field of a capsule, which `PROTOCOL_VERSION` covers.
 */
const fingerprints: Readonly<Record<number, string>> = { 1: '18666179', 2: 'b4ed53e1' };

test('the schemas between machines are those of this version', () => {
  const schemas = [machineHello, helloAnswer, ownMachineFrame, logSummary, logBatch];
  expect(fingerprintOf(schemas)).toBe(fingerprints[MACHINE_LINK_VERSION]);
  expect(Math.max(...Object.keys(fingerprints).map(Number))).toBe(MACHINE_LINK_VERSION);
});

test('a machine is refused if its links or its messages have another version', () => {
  const machine = { id: 'm1', incarnation: 1 };
  const versions = { version: MACHINE_LINK_VERSION, protocol: PROTOCOL_VERSION };
  const hello = { ...versions, purpose: 'link', from: machine, to: machine } as const;
  expect(machineMismatch(hello)).toBeUndefined();
  expect(machineMismatch({ ...hello, version: 99 })).toContain('not 99');
  expect(machineMismatch({ ...hello, protocol: 9 })).toContain('not 9');
});
