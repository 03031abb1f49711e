import { expect, test } from 'vitest';
import { fingerprintOf } from '../testkit/schema-fingerprint.ts';
import { wireFrame } from './link-frame.ts';
import { PROTOCOL_VERSION, protocolMismatch } from './protocol-version.ts';
import { threadReport } from './thread-report.ts';

/**
 * The hash of each version's schemas. When the schemas change, raise `PROTOCOL_VERSION`, and add
 * a line here. Never change the line of a released version.
 */
const fingerprints: Readonly<Record<number, string>> = {
  10: 'e3711063',
  11: 'c572ba07',
  12: '6cf65ca4',
  13: 'efc7f2a9',
  14: 'efc7f2a9',
  15: '584ce1a2',
  16: '493dac9a',
  17: '01c7c8b7',
  18: 'a3684888',
  19: '1f45ab61',
  20: '90f43f8f',
  21: '82f395fa',
  22: 'f34c2c24',
  23: '2759391d',
  24: '09f9b15b',
  25: '3f360a61',
  26: '5891e878',
  27: '3a4bf92e',
  28: '78e596eb',
  29: '5b9eb1dc',
  30: '1e20871e',
};

/** Versions that have since gained optional fields, which a released peer may ignore or omit. */
const extended: Readonly<Record<number, string>> = { 19: '258e4cb5' };

test('the schemas between processes are those of this protocol version', () => {
  const fingerprint = fingerprintOf([wireFrame, threadReport]);
  expect(fingerprint).toBe(extended[PROTOCOL_VERSION] ?? fingerprints[PROTOCOL_VERSION]);
  expect(Math.max(...Object.keys(fingerprints).map(Number))).toBe(PROTOCOL_VERSION);
});

test('a peer is refused if its version is too old or newer than this one', () => {
  expect(protocolMismatch(PROTOCOL_VERSION)).toBeUndefined();
  expect(protocolMismatch(9)).toContain('not 9');
  expect(protocolMismatch(PROTOCOL_VERSION + 1)).toBeDefined();
});
