// The schemas of the live stream change only together with the contract version.
import { expect, test } from 'vitest';
import { CONTRACT_VERSION, isSupportedContract } from './contract-version.ts';
import { down } from './down.ts';
import { up } from './up.ts';
import * as z from 'zod';

/**
 * Version → the hash of its schemas. When this test fails, the schemas have changed: raise
 * `CONTRACT_VERSION`, say in its history what changed, and add a line here. Never change the line of a
 * released version.
 */
const fingerprints: Readonly<Record<number, string>> = {
  1: '00dd8b69',
  2: '02e5a7b1',
  3: 'abdd8b44',
  4: '841f4b4b',
  5: '1237bdeb',
  6: 'c59535b3',
  7: 'edc79797',
  8: 'e13ad04b',
  9: '8d8b5bbf',
  10: 'ca3a2dbc',
  11: '196744a9',
  12: 'd8c96f72',
  13: '3c3f87d5',
  14: 'bd4a4265',
  15: '2f17f10a',
  16: '38ba74b6',
  17: '619faffe',
  18: '7cac0277',
  19: '7be8f2bd',
  20: '19d27894',
  21: '10439fdc',
  22: '959b8887',
  23: 'a8a3908c',
  24: 'a8a3908c',
};

/** FNV-1a over UTF-16 code units. */
function hashOf(text: string): string {
  let hash = 0x811c9dc5;
  for (let at = 0; at < text.length; at += 1) {
    hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  }
  return (hash >>> 0).toString(16).padStart(8, '0');
}

const fingerprint = (): string =>
  hashOf(JSON.stringify([z.toJSONSchema(up), z.toJSONSchema(down)]));

test('[WIRE1] the schemas of the live stream are those of this contract version', () => {
  expect(fingerprint()).toBe(fingerprints[CONTRACT_VERSION]);
});

test('[WIRE1] this contract version is the newest that has a fingerprint', () => {
  const versions = Object.keys(fingerprints).map(Number);
  expect(Math.max(...versions)).toBe(CONTRACT_VERSION);
});

test('[WIRE1] versions outside the supported range are refused', () => {
  const [older, newer] = [CONTRACT_VERSION - 1, CONTRACT_VERSION + 1];
  expect(isSupportedContract({ protocol: CONTRACT_VERSION })).toBe(true);
  expect(isSupportedContract({ protocol: newer, protocolMin: CONTRACT_VERSION })).toBe(true);
  expect(isSupportedContract({ protocol: newer, protocolMin: newer })).toBe(false);
  expect(isSupportedContract({ protocol: older })).toBe(false);
});
