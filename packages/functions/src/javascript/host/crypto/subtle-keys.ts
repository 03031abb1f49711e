/**
 * Makes, imports and exports the keys of Web Crypto. `toCryptoKey` checks each against its algorithm and
 * usages, as Node's `subtle` does.
 */
import {
  createPrivateKey,
  createPublicKey,
  createSecretKey,
  ECDH,
  type JsonWebKey,
  type KeyObject,
  randomBytes,
  type webcrypto,
} from 'node:crypto';
import { type Allowance, needMemory } from '../allowance.ts';
import { bufferOf, generatePair, pack, type PairOptions, unpack } from './keys.ts';
import {
  type Algorithm,
  algorithmOf,
  bytesIn,
  failingAs,
  hashIn,
  numberIn,
  type AlgorithmInput,
  refuse,
  textIn,
  type WebKey,
} from './subtle-algorithms.ts';

type Usages = readonly webcrypto.KeyUsage[];
type Rights = Pick<WebKey, 'extractable' | 'usages'>;

const CURVES: ReadonlyMap<string, string> = new Map([
  ['P-256', 'prime256v1'],
  ['P-384', 'secp384r1'],
  ['P-521', 'secp521r1'],
]);
const PUBLIC_USAGES = new Set(['verify', 'encrypt', 'wrapKey']);
const SECRET_TYPES = new Set(['hmac', 'aes', 'password']);
const JWK_PREFIXES: ReadonlyMap<string, string> = new Map([
  ['HMAC', 'HS'],
  ['RSASSA-PKCS1-v1_5', 'RS'],
  ['RSA-PSS', 'PS'],
  ['RSA-OAEP', 'RSA-OAEP-'],
]);

function curveOf(parameters: AlgorithmInput): string {
  const name = textIn(parameters, 'namedCurve');
  return (
    CURVES.get(name) ??
    refuse('NotSupportedError', `The curves are ${[...CURVES.keys()].join(', ')}; got ${name}.`)
  );
}

/** Checks what is wrong whatever the key's data is. */
function checkRequest(known: Algorithm, parameters: AlgorithmInput, usages: Usages): void {
  if (known.keyType === 'hmac' || known.keyType === 'rsa') hashIn(parameters);
  if (known.keyType === 'ec') curveOf(parameters);
  const other = usages.find((usage) => !known.usages.includes(usage));
  if (other !== undefined) refuse('SyntaxError', `A key for ${known.name} cannot ${other}.`);
}

function webKeyOf(key: KeyObject, parameters: AlgorithmInput, rights: Rights): WebKey {
  const given = { ...parameters, name: textIn(parameters, 'name') };
  const made = key.toCryptoKey(given, rights.extractable, [...rights.usages]);
  const { algorithm, extractable, usages } = made;
  return { ...failingAs('DataError', () => pack(key)), algorithm, extractable, usages };
}

/** The bits of a new secret key, or `null` for as many as there are. */
export function lengthOf(parameters: AlgorithmInput): number | null {
  const { keyType, name } = algorithmOf(parameters);
  if (keyType === 'password') return null;
  if (!SECRET_TYPES.has(keyType))
    refuse('NotSupportedError', `A key for ${name} is not a secret key.`);
  if (keyType === 'hmac' && parameters['length'] === undefined)
    return /^SHA-(?:1|256)$/u.test(hashIn(parameters)) ? 512 : 1_024;
  const length = numberIn(parameters, 'length');
  if (keyType === 'aes' && ![128, 192, 256].includes(length))
    refuse('OperationError', 'An AES key must have 128, 192 or 256 bits.');
  return length > 0 ? length : refuse('OperationError', 'An HMAC key cannot be empty.');
}

function pairOptionsOf({ keyType }: Algorithm, parameters: AlgorithmInput): PairOptions {
  if (keyType === 'ec') return { namedCurve: curveOf(parameters) };
  if (keyType !== 'rsa') return {};
  const modulusLength = numberIn(parameters, 'modulusLength');
  const exponent = bytesIn(parameters, 'publicExponent');
  const publicExponent = exponent.reduce((sum, byte) => sum * 256 + byte, 0);
  return { modulusLength, publicExponent };
}

/** One secret key, or a public and a private one. */
export function generateKey(
  allowance: Allowance,
  parameters: AlgorithmInput,
  rights: Rights,
): WebKey[] {
  const known = algorithmOf(parameters);
  if (known.keyType === 'password')
    refuse('NotSupportedError', `A key for ${known.name} can only be imported.`);
  checkRequest(known, parameters, rights.usages);
  if (SECRET_TYPES.has(known.keyType)) {
    const length = Math.ceil((lengthOf(parameters) ?? 0) / 8);
    needMemory(allowance, 'The key', length);
    return [webKeyOf(createSecretKey(randomBytes(length)), parameters, rights)];
  }
  const options = pairOptionsOf(known, parameters);
  const { true: forAll = [], false: forOwner = [] } = Object.groupBy(rights.usages, (usage) =>
    String(PUBLIC_USAGES.has(usage)),
  );
  const pair = failingAs('OperationError', () => generatePair(allowance, known.keyType, options));
  return [
    webKeyOf(pair.publicKey, parameters, { extractable: true, usages: forAll }),
    webKeyOf(pair.privateKey, parameters, { ...rights, usages: forOwner }),
  ];
}

/** The member `alg` of a key's JWK, where it has one. */
function jwkAlgorithmOf({ name, hash, length }: WebKey['algorithm']): string | undefined {
  if (name.startsWith('AES-')) return `A${length}${name.slice(4)}`;
  if (name.startsWith('Ed')) return name;
  if (hash === undefined) return undefined;
  return `${JWK_PREFIXES.get(name)}${hash.name.slice(4)}`.replace(/^(RSA-OAEP)-1$/u, '$1');
}

function checkJwk(jwk: JsonWebKey, { algorithm, extractable, usages }: WebKey): void {
  const { use, key_ops: operations, ext, alg } = jwk;
  const isSigning = algorithmOf({ ...algorithm }).usages.includes('sign');
  const ofCurve = algorithm.name === 'ECDSA' ? algorithm.namedCurve?.slice(2) : undefined;
  const expected = ofCurve ? `ES${ofCurve.replace('521', '512')}` : jwkAlgorithmOf(algorithm);
  const isEdDsa = alg === 'EdDSA' && algorithm.name.startsWith('Ed');
  const fits = {
    use: usages.length === 0 || use === undefined || use === (isSigning ? 'sig' : 'enc'),
    key_ops:
      operations === undefined ||
      (Array.isArray(operations) &&
        new Set(operations).size === operations.length &&
        usages.every((usage) => operations.includes(usage))),
    ext: ext !== false || !extractable,
    alg: alg === undefined || expected === undefined || alg === expected || isEdDsa,
  };
  for (const [member, isFitting] of Object.entries(fits))
    if (!isFitting) refuse('DataError', `The JWK's \`${member}\` does not allow this import.`);
}

function readJwk({ keyType }: Algorithm, key: JsonWebKey): KeyObject {
  if (SECRET_TYPES.has(keyType)) {
    if (key.kty !== 'oct' || typeof key.k !== 'string')
      refuse('DataError', "The JWK of a secret key must have `kty: 'oct'` and `k`.");
    return createSecretKey(Buffer.from(key.k, 'base64url'));
  }
  if (key.d === undefined) return createPublicKey({ key, format: 'jwk' });
  const made = createPrivateKey({ key, format: 'jwk' });
  if (key.kty === 'OKP' && made.export({ format: 'jwk' }).x !== key.x)
    refuse('DataError', "The JWK's `x` does not belong to its `d`.");
  return made;
}

function readRaw(
  { keyType, name }: Algorithm,
  parameters: AlgorithmInput,
  bytes: Buffer,
): KeyObject {
  if (SECRET_TYPES.has(keyType)) return createSecretKey(bytes);
  if (keyType !== 'ec') return readJwk({ keyType, name, usages: [] }, okpOf(name, bytes));
  const whole = ECDH.convertKey(bytes, curveOf(parameters), undefined, undefined, 'uncompressed');
  const point = Buffer.from(whole).subarray(1);
  const [x, y] = [point.subarray(0, point.length / 2), point.subarray(point.length / 2)];
  const crv = textIn(parameters, 'namedCurve');
  const key = { kty: 'EC', crv, x: x.toString('base64url'), y: y.toString('base64url') };
  return createPublicKey({ key, format: 'jwk' });
}

const okpOf = (crv: string, bytes: Buffer): JsonWebKey => ({
  kty: 'OKP',
  crv,
  x: bytes.toString('base64url'),
});

function checkFormat({ keyType, name }: Algorithm, format: string): void {
  const isSecret = SECRET_TYPES.has(keyType);
  const fits = { raw: keyType !== 'rsa', jwk: keyType !== 'password' }[format] ?? !isSecret;
  if (!fits) refuse('NotSupportedError', `A key for ${name} has no format ${format}.`);
}

export interface KeyData {
  readonly format: string;
  readonly data: Uint8Array | JsonWebKey;
}

export function importKey(
  { format, data }: KeyData,
  parameters: AlgorithmInput,
  rights: Rights,
): WebKey {
  const known = algorithmOf(parameters);
  checkRequest(known, parameters, rights.usages);
  checkFormat(known, format);
  const key = failingAs('DataError', () => {
    if (!(data instanceof Uint8Array)) return readJwk(known, data);
    if (format === 'raw') return readRaw(known, parameters, bufferOf(data));
    return unpack({ type: format === 'spki' ? 'public' : 'private', bytes: data });
  });
  const made = webKeyOf(key, parameters, rights);
  if (!(data instanceof Uint8Array)) checkJwk(data, made);
  return made;
}

export function exportKey(format: string, key: WebKey): Uint8Array | JsonWebKey {
  const { type, algorithm, extractable, usages } = key;
  const known = algorithmOf({ ...algorithm });
  if (known.keyType === 'password')
    refuse('NotSupportedError', `A key for ${known.name} cannot be exported.`);
  if (!extractable) refuse('InvalidAccessError', 'The key is not extractable.');
  checkFormat(known, format);
  if (format === 'jwk') {
    const alg = jwkAlgorithmOf(algorithm);
    const members = unpack(key).export({ format });
    return { key_ops: usages, ext: true, ...(alg !== undefined && { alg }), ...members };
  }
  if ((format === 'pkcs8') !== (type === 'private'))
    refuse('InvalidAccessError', `A ${type} key has no format ${format}.`);
  if (type !== 'public' || (format === 'spki' && known.keyType !== 'ec')) return key.bytes;
  const jwk = unpack(key).export({ format: 'jwk' });
  // By way of the JWK, a compressed point comes out whole.
  if (format === 'spki') return pack(createPublicKey({ key: jwk, format: 'jwk' })).bytes;
  const [x, y] = [Buffer.from(jwk.x ?? '', 'base64url'), Buffer.from(jwk.y ?? '', 'base64url')];
  return known.keyType === 'ec' ? Buffer.concat([Uint8Array.of(4), x, y]) : x;
}
