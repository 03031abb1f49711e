import { generateKeyPairSync } from 'node:crypto';
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { computeWithCrypto } from './crypto/crypto-service.ts';
import { convertWithZlib } from './zlib-service.ts';

const allowance = { leftMs: 1_000, memoryBytes: 1_000 };

test('[HOST20] a `maxOutputLength` that is no number does not lift the limit', () => {
  const chunks = [gzipSync(new Uint8Array(2_000))];
  expect(() =>
    convertWithZlib(allowance, 'gunzip', chunks, { maxOutputLength: Number.NaN }),
  ).toThrow('larger than 1000 bytes');
});

test('[HOST20] the cost of PBKDF2 counts with a salt of any type', () => {
  const settings = { iterations: 1e6, length: 32, digest: 'sha256' };
  const secrets = ['', new ArrayBuffer(1)];
  expect(() =>
    computeWithCrypto({ ...allowance, leftMs: 1 }, 'node.pbkdf2', secrets, settings),
  ).toThrow('of its timeoutMs left');
});

test('[HOST20] the iterations that an encrypted key names count', () => {
  const how = { format: 'der', type: 'pkcs8', cipher: 'aes-128-cbc', passphrase: 'tea' } as const;
  const der = generateKeyPairSync('ed25519').privateKey.export(how);
  const read = (key: Uint8Array | string, format: string) => () =>
    computeWithCrypto({ ...allowance, leftMs: 0 }, 'node.readKey', 'private', {
      ...how,
      key,
      format,
    });
  expect(read(der, 'der')()).toMatchObject({ keyType: 'ed25519' });
  // From 2,048 iterations to 32,512.
  der[der.lastIndexOf('02020800', undefined, 'hex') + 2] = 0x7f;
  const label = 'ENCRYPTED PRIVATE KEY-----\n';
  const pem = `-----BEGIN ${label}${der.toString('base64')}\n-----END ${label}`;
  expect(read(der, 'der')).toThrow('Decrypting the key would take');
  expect(read(pem, 'pem')).toThrow('Decrypting the key would take');
});
