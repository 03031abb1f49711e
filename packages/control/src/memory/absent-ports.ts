/**
 * The ports of a server that has no signatures, secrets, endpoints or encryption.
 */
import { succeed } from '@stormglass/core';
import type { ValueCipher } from '../ports/cipher.ts';
import type { ControlCluster } from '../ports/cluster.ts';
import type { Endpoints } from '../ports/endpoints.ts';
import type { RunMasking } from '../ports/masking.ts';

const same = <T>(value: T): T => value;
const nothing = (): undefined => undefined;

export const NO_SIGNATURES: ControlCluster['signer'] = {
  sign: same,
  verify: same,
  refusalOf: nothing,
};

export const NO_SECRETS: RunMasking = {
  isReady: true,
  whenReady: async () => undefined,
  readable: undefined,
  secretsStamp: undefined,
  withPlaceholders: same,
  beginRun: nothing,
  endRun: nothing,
  inArguments: (_id, args) => args,
  dropsArguments: () => false,
  dropsBodies: () => false,
  noteArguments: () => undefined,
  noteText: () => undefined,
  sealIn: (_id, json) => json,
  sealTextIn: (_id, text) => text,
  sealArguments: same,
  sealResult: nothing,
  unsealResult: nothing,
  sealCredential: same,
  inText: (_id, text) => text,
  inAnswer: same,
  inEvent: same,
  inJson: (_id, json) => json,
  seal: same,
  unseal: same,
};

export const NO_ENDPOINTS: Endpoints = {
  open: async () => succeed(undefined),
  reopen: async () => undefined,
};

export const NO_CIPHER: ValueCipher = {
  encrypt: async (value) => succeed(new TextEncoder().encode(value)),
  decrypt: async (bytes) => succeed(new TextDecoder().decode(bytes)),
};
