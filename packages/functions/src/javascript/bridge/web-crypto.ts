/**
 * `crypto`: random values and digests, computed by the host.
 */
import { DOMException } from './web-exception.ts';
import { callService, provide } from './web-support.ts';
import { bytesOf, trimmed } from './web-text.ts';

const RANDOM_BYTES_MAX = 65_536;
const INTEGERS = /^(?:Big)?(?:Int|Uint)(?:8|16|32|64)(?:Clamped)?Array$/u;
const MISSING = [
  'decrypt',
  'deriveBits',
  'deriveKey',
  'encrypt',
  'exportKey',
  'generateKey',
  'importKey',
  'sign',
  'unwrapKey',
  'verify',
  'wrapKey',
];

function getRandomValues<View extends ArrayBufferView>(view: View): View {
  const kind = ArrayBuffer.isView(view) ? Object.prototype.toString.call(view).slice(8, -1) : '';
  if (!INTEGERS.test(kind)) {
    throw new DOMException(
      'crypto.getRandomValues takes a typed array of integers.',
      'TypeMismatchError',
    );
  }
  if (view.byteLength > RANDOM_BYTES_MAX) {
    throw new DOMException(
      `crypto.getRandomValues gives ${RANDOM_BYTES_MAX} bytes at once; these are ${view.byteLength}.`,
      'QuotaExceededError',
    );
  }
  bytesOf(view).set(callService('randomBytes', view.byteLength) as Uint8Array);
  return view;
}

async function digest(algorithm: unknown, data: unknown): Promise<ArrayBuffer> {
  const isNamed = typeof algorithm === 'object' && algorithm !== null && 'name' in algorithm;
  const name = String(isNamed ? algorithm.name : algorithm);
  const bytes = callService('digest', name, trimmed(bytesOf(data)));
  if (bytes !== undefined) return (bytes as Uint8Array<ArrayBuffer>).slice().buffer;
  throw new DOMException(
    `crypto.subtle.digest knows SHA-1, SHA-256, SHA-384 and SHA-512; this is ${name}.`,
    'NotSupportedError',
  );
}

const missing = (name: string) => async (): Promise<never> => {
  throw new DOMException(
    `There is no crypto.subtle.${name}. Here crypto.subtle can digest.`,
    'NotSupportedError',
  );
};

provide({
  crypto: {
    getRandomValues,
    randomUUID: () => callService('randomUuid'),
    subtle: { digest, ...Object.fromEntries(MISSING.map((name) => [name, missing(name)])) },
  },
});
