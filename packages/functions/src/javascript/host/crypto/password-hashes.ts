/**
 * PBKDF2 and scrypt, whose cost the caller chooses.
 */
import { hash, pbkdf2Sync, type ScryptOptions, scryptSync } from 'node:crypto';
import { type Allowance, needMemory, needTimeFor } from '../allowance.ts';

const PBKDF2_SAMPLE = 5_000;
/** The bytes of salt whose hashing costs about as much as an iteration. */
const SALT_BYTES_PER_ITERATION = 128;
const SCRYPT_SAMPLE = { N: 512, r: 8 };
const SCRYPT_BLOCK_BYTES = 128;
/** The hashing before and after scrypt's loop, in turns of that loop. */
const SCRYPT_SET_UP = 16;

type Secrets = readonly [password: Uint8Array, salt: Uint8Array];

export function pbkdf2(
  allowance: Allowance,
  [password, salt]: Secrets,
  { iterations, length, digest }: { iterations: number; length: number; digest: string },
): Uint8Array {
  // Node names an unknown digest better here than `hash` would.
  pbkdf2Sync('', '', 1, 1, digest);
  const blocks = Math.ceil(length / hash(digest, '', 'buffer').length);
  const work = blocks * (iterations + 1 + Buffer.byteLength(salt) / SALT_BYTES_PER_ITERATION);
  needMemory(allowance, 'PBKDF2', length || 0);
  needTimeFor(allowance, `PBKDF2 with ${iterations} iterations`, work / PBKDF2_SAMPLE, () =>
    pbkdf2Sync('', '', PBKDF2_SAMPLE, 1, digest),
  );
  return pbkdf2Sync(password, salt, iterations, length, digest);
}

const [INTEGER, OBJECT_ID, SEQUENCE, CONSTRUCTED, LONG_FORM] = [0x02, 0x06, 0x30, 0x20, 0x80];

const numberOf = (bytes: Uint8Array): number => bytes.reduce((sum, byte) => sum * 256 + byte, 0);

/** The numbers in DER that begins with the name of an algorithm, as that of an encrypted key does. */
function settingsIn(der: Uint8Array): number[] {
  if (der[0] !== SEQUENCE) return [];
  const values: (readonly [tag: number, content: Uint8Array])[] = [];
  for (let at = 0; at < der.length;) {
    const [tag = 0, first = 0] = der.subarray(at, at + 2);
    const start = at + 2 + (first < LONG_FORM ? 0 : first - LONG_FORM);
    const length = first < LONG_FORM ? first : numberOf(der.subarray(at + 2, start));
    const isPrimitive = (tag & CONSTRUCTED) === 0;
    at = isPrimitive ? start + length : start;
    if (isPrimitive) values.push([tag, der.subarray(start, at)]);
  }
  if (values[0]?.[0] !== OBJECT_ID) return [];
  return values.flatMap(([tag, content]) => (tag === INTEGER ? numberOf(content) : []));
}

/** An encrypted key says itself how often its passphrase is hashed. */
export function needTimeToDecrypt(allowance: Allowance, key: Uint8Array | string): void {
  const bytes = Buffer.from(key);
  const blocks = bytes.toString('latin1').split('-----');
  const work = [bytes, ...blocks.map((text) => Buffer.from(text, 'base64'))]
    .map(settingsIn)
    // PBKDF2 has its iterations and perhaps a length, and scrypt has N, r and p.
    .map(([first = 0, r = 1, p]) => (p === undefined ? first : first * r * p))
    .reduce((sum, one) => sum + one);
  needTimeFor(allowance, 'Decrypting the key', work / PBKDF2_SAMPLE, () =>
    pbkdf2Sync('', '', PBKDF2_SAMPLE, 1, 'sha256'),
  );
}

export function scrypt(
  allowance: Allowance,
  [password, salt]: Secrets,
  length: number,
  options: ScryptOptions = {},
): Uint8Array {
  // Node takes 0 for its default, too.
  const N = (options.N ?? options.cost ?? 0) || 16_384;
  const r = (options.r ?? options.blockSize ?? 0) || 8;
  const p = (options.p ?? options.parallelization ?? 0) || 1;
  needMemory(allowance, 'scrypt', SCRYPT_BLOCK_BYTES * r * Math.max(N, p) + (length || 0) - 1_024);
  const setUp = SCRYPT_SET_UP + (Buffer.byteLength(salt) + length) / SCRYPT_BLOCK_BYTES;
  const samples = ((N + setUp) * r * p + length / 4) / (SCRYPT_SAMPLE.N * SCRYPT_SAMPLE.r);
  needTimeFor(allowance, `scrypt with N = ${N}, r = ${r} and p = ${p}`, samples, () =>
    scryptSync('', '', 1, SCRYPT_SAMPLE),
  );
  return scryptSync(password, salt, length, options);
}
