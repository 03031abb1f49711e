/**
 * Keys between the host and an isolate. The isolate holds a key's bytes and passes them with each operation,
 * so keys count towards the function's memory and the host keeps none.
 */
import {
  createPrivateKey,
  createPublicKey,
  createSecretKey,
  generateKeyPairSync,
  type KeyObject,
  type KeyPairKeyObjectResult,
} from 'node:crypto';
import { type Allowance, needTime } from '../allowance.ts';

export interface PackedKey {
  readonly type: 'secret' | 'public' | 'private';
  /** The secret, or DER of SPKI or PKCS #8. */
  readonly bytes: Uint8Array;
}

/** One operation with a larger RSA key takes seconds. */
const MODULUS_BITS_MAX = 8_192;
const PAIR_TYPES = new Set(['rsa', 'rsa-pss', 'ec', 'ed25519', 'ed448', 'x25519', 'x448']);
/** The time to find an RSA key of 2,048 bits, which grows with the fourth power of the length. */
const RSA_2048_MS = 150;

export const bufferOf = ({ buffer, byteOffset, byteLength }: Uint8Array): Buffer =>
  Buffer.from(buffer, byteOffset, byteLength);

function checkKind(type: string | undefined, modulusLength = 0): void {
  if (!PAIR_TYPES.has(type ?? ''))
    throw new TypeError(`The types of keys are ${[...PAIR_TYPES].join(', ')}; got ${type}.`);
  if (modulusLength > MODULUS_BITS_MAX)
    throw new RangeError(
      `An RSA key may have at most ${MODULUS_BITS_MAX} bits; this key has ${modulusLength}.`,
    );
}

function checked(key: KeyObject): KeyObject {
  if (key.type !== 'secret')
    checkKind(key.asymmetricKeyType, key.asymmetricKeyDetails?.modulusLength);
  return key;
}

export function pack(key: KeyObject): PackedKey {
  const { type } = checked(key);
  const bytes =
    type === 'secret'
      ? key.export()
      : key.export({ format: 'der', type: type === 'public' ? 'spki' : 'pkcs8' });
  return { type, bytes: new Uint8Array(bytes) };
}

export function unpack({ type, bytes }: PackedKey): KeyObject {
  const key = bufferOf(bytes);
  if (type === 'secret') return createSecretKey(key);
  return checked(
    type === 'public'
      ? createPublicKey({ key, format: 'der', type: 'spki' })
      : createPrivateKey({ key, format: 'der', type: 'pkcs8' }),
  );
}

export interface PairOptions {
  readonly modulusLength?: number | undefined;
  readonly publicExponent?: number | undefined;
  readonly namedCurve?: string | undefined;
}

export function generatePair(
  allowance: Allowance,
  type: string,
  options: PairOptions = {},
): KeyPairKeyObjectResult {
  const { modulusLength = 0, publicExponent = 65_537 } = options;
  checkKind(type, modulusLength);
  // No key has another exponent, and the search for one need not end.
  if (publicExponent < 3 || publicExponent % 2 === 0)
    throw new RangeError('The public exponent must be an odd number from 3, usually 65537.');
  const expectedMs = RSA_2048_MS * (modulusLength / 2_048) ** 4;
  needTime(allowance, `Finding an RSA key of ${modulusLength} bits`, expectedMs);
  const asObjects = { ...options, publicKeyEncoding: undefined, privateKeyEncoding: undefined };
  return Reflect.apply(generateKeyPairSync, undefined, [type, asObjects]);
}
