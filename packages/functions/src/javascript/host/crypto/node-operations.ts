/**
 * The operations behind `node:crypto` in an artifact. Stored artifacts call them, so each keeps its name and
 * its arguments.
 */
import crypto, { type KeyObject } from 'node:crypto';
import type { Allowance } from '../allowance.ts';
import { generatePair, pack, type PackedKey, type PairOptions, unpack } from './keys.ts';
import { needTimeToDecrypt, pbkdf2, scrypt } from './password-hashes.ts';
import { cipher, continueCipher } from './running-ciphers.ts';

/** A PEM text of an RSA key of the largest size has a tenth of this. */
const KEY_LENGTH_MAX = 65_536;
const RSA_METHODS = ['publicEncrypt', 'privateDecrypt', 'privateEncrypt', 'publicDecrypt'] as const;

const described = (key: KeyObject) => ({
  ...pack(key),
  keyType: key.asymmetricKeyType,
  details: key.asymmetricKeyDetails,
});

type KeyInput = crypto.PrivateKeyInput & crypto.PublicKeyInput;

function readKey(allowance: Allowance, type: 'public' | 'private', input: KeyInput) {
  if (input.key.length > KEY_LENGTH_MAX) throw new RangeError('A key may have at most 64 KB.');
  if (input.passphrase !== undefined && input.key.length > 0)
    needTimeToDecrypt(allowance, input.key);
  return described(
    type === 'public' ? crypto.createPublicKey(input) : crypto.createPrivateKey(input),
  );
}

function ecdh(_: Allowance, curve: string, own?: Uint8Array, other?: Uint8Array) {
  const exchange = crypto.createECDH(curve);
  if (own === undefined) exchange.generateKeys();
  else exchange.setPrivateKey(own);
  return {
    privateKey: new Uint8Array(exchange.getPrivateKey()),
    uncompressed: new Uint8Array(exchange.getPublicKey()),
    compressed: new Uint8Array(exchange.getPublicKey(null, 'compressed')),
    secret: other && new Uint8Array(exchange.computeSecret(other)),
  };
}

interface KeyUse extends crypto.SigningOptions {
  readonly key: PackedKey;
}

const withKey = (use: KeyUse) => ({ ...use, key: unpack(use.key) });

export const nodeOperations = {
  /** Does nothing but what every operation does: it refuses placeholders. */
  check: () => undefined,
  readKey,
  publicKeyOf: (_: Allowance, key: PackedKey) => described(crypto.createPublicKey(unpack(key))),
  writeKey: (_: Allowance, key: PackedKey, options: crypto.KeyExportOptions<'der'>) =>
    unpack(key).export(options),
  generatePair(allowance: Allowance, type: string, options?: PairOptions) {
    const { publicKey, privateKey } = generatePair(allowance, type, options);
    return [described(publicKey), described(privateKey)];
  },
  sign: (_: Allowance, digest: string | null, data: Uint8Array, use: KeyUse) =>
    crypto.sign(digest, data, withKey(use)),
  verify: (_: Allowance, digest: string | null, [data, signature]: Uint8Array[], use: KeyUse) =>
    Reflect.apply(crypto.verify, undefined, [digest, data, withKey(use), signature]) === true,
  rsa(_: Allowance, name: string, use: KeyUse, data: Uint8Array) {
    const method = RSA_METHODS.find((candidate) => candidate === name);
    return method && crypto[method](withKey(use), data);
  },
  diffieHellman: (_: Allowance, own: PackedKey, other: PackedKey) =>
    crypto.diffieHellman({ privateKey: unpack(own), publicKey: unpack(other) }),
  ecdh,
  cipher,
  continueCipher,
  pbkdf2,
  scrypt,
  hkdf: (_: Allowance, ...values: Parameters<typeof crypto.hkdfSync>) =>
    new Uint8Array(crypto.hkdfSync(...values)),
  getCiphers: () => crypto.getCiphers(),
  getCurves: () => crypto.getCurves(),
};
