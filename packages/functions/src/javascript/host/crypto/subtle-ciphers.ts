/**
 * Web Crypto's ciphers: AES and RSA-OAEP.
 */
import { createCipheriv, createDecipheriv, privateDecrypt, publicEncrypt } from 'node:crypto';
import { unpack } from './keys.ts';
import {
  algorithmOf,
  bytesIn,
  checkUse,
  failingAs,
  numberIn,
  type AlgorithmInput,
  refuse,
  type WebKey,
} from './subtle-algorithms.ts';

const BLOCK_BYTES = 16;
const TAG_BITS = [32, 64, 96, 104, 112, 120, 128];
/** The initial value that RFC 3394 gives for wrapping keys. */
const WRAP_IV = new Uint8Array(8).fill(0xa6);

interface Task {
  readonly isEncrypting: boolean;
  readonly key: WebKey;
  readonly data: Uint8Array;
}

function whole(mode: string, iv: Uint8Array, { isEncrypting, key, data }: Task): Buffer {
  const bits = key.bytes.length * 8;
  const name = mode === 'wrap' ? `id-aes${bits}-wrap` : `aes-${bits}-${mode}`;
  const cipher = (isEncrypting ? createCipheriv : createDecipheriv)(name, key.bytes, iv);
  return Buffer.concat([cipher.update(data), cipher.final()]);
}

/** Only the last `bits` of the counter count, and they wrap around. Node's cipher would carry. */
function counted(counter: Uint8Array, bits: number, task: Task): Buffer {
  if (counter.length !== BLOCK_BYTES || bits < 1 || bits > 128)
    refuse('OperationError', 'AES-CTR needs a counter of 16 bytes, and a length from 1 to 128.');
  const { data } = task;
  const [start, range] = [BigInt(`0x${Buffer.from(counter).toString('hex')}`), 1n << BigInt(bits)];
  if (Math.ceil(data.length / BLOCK_BYTES) > range)
    refuse('OperationError', 'The data is so long that the counter would repeat.');
  const cut = Number(range - (start % range)) * BLOCK_BYTES;
  const wrapped = Buffer.from((start - (start % range)).toString(16).padStart(32, '0'), 'hex');
  return Buffer.concat([
    whole('ctr', counter, { ...task, data: data.subarray(0, cut) }),
    whole('ctr', wrapped, { ...task, data: data.subarray(cut) }),
  ]);
}

function gcm(iv: Uint8Array, added: Uint8Array, tagBits: number, task: Task): Buffer {
  if (!TAG_BITS.includes(tagBits))
    refuse('OperationError', `The tagLength of AES-GCM must be one of ${TAG_BITS.join(', ')}.`);
  const { isEncrypting, key, data } = task;
  const name = (['aes-128-gcm', 'aes-192-gcm'] as const)[key.bytes.length / 8 - 2] ?? 'aes-256-gcm';
  const options = { authTagLength: tagBits / 8 };
  if (isEncrypting) {
    const cipher = createCipheriv(name, key.bytes, iv, options).setAAD(added);
    return Buffer.concat([cipher.update(data), cipher.final(), cipher.getAuthTag()]);
  }
  const decipher = createDecipheriv(name, key.bytes, iv, options).setAAD(added);
  decipher.setAuthTag(data.subarray(-options.authTagLength));
  return Buffer.concat([
    decipher.update(data.subarray(0, -options.authTagLength)),
    decipher.final(),
  ]);
}

/** Reads the parameters, whose faults come before those of the key. */
function cipherOf(name: string, parameters: AlgorithmInput): (task: Task) => Uint8Array {
  if (name === 'AES-KW') return (task) => whole('wrap', WRAP_IV, task);
  if (name === 'AES-CTR') {
    const [counter, bits] = [bytesIn(parameters, 'counter'), numberIn(parameters, 'length', 255)];
    return (task) => counted(counter, bits, task);
  }
  if (name === 'RSA-OAEP') {
    const oaepLabel = bytesIn(parameters, 'label', true);
    return ({ isEncrypting, key, data }) =>
      (isEncrypting ? publicEncrypt : privateDecrypt)(
        { key: unpack(key), oaepHash: key.algorithm.hash?.name, oaepLabel },
        data,
      );
  }
  const iv = bytesIn(parameters, 'iv');
  if (name === 'AES-CBC') return (task) => whole('cbc', iv, task);
  const added = bytesIn(parameters, 'additionalData', true);
  const tagBits = numberIn({ tagLength: parameters['tagLength'] ?? 128 }, 'tagLength', 255);
  return (task) => gcm(iv, added, tagBits, task);
}

export function runCipher(
  usage: 'encrypt' | 'decrypt' | 'wrapKey' | 'unwrapKey',
  parameters: AlgorithmInput,
  key: WebKey,
  data: Uint8Array,
): Uint8Array {
  const known = algorithmOf(parameters, usage);
  const cipher = cipherOf(known.name, parameters);
  checkUse(key, known, usage);
  const isEncrypting = usage === 'encrypt' || usage === 'wrapKey';
  return failingAs('OperationError', () => cipher({ isEncrypting, key, data }));
}
