/**
 * `crypto`: random values and `subtle`, computed by the host.
 */
import { drawUuid } from './repeatable.ts';
import { checkInternal, CryptoKey, INTERNAL, SubtleCrypto } from './subtle-crypto.ts';
import { DOMException } from './web-exception.ts';
import { callService, label, provide } from './web-support.ts';
import { bytesOf } from './web-text.ts';

const RANDOM_BYTES_MAX = 65_536;
const INTEGERS = /^(?:Big)?(?:Int|Uint)(?:8|16|32|64)(?:Clamped)?Array$/u;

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
      `crypto.getRandomValues returns at most ${RANDOM_BYTES_MAX} bytes per call; the array ` +
        `has ${view.byteLength}.`,
      'QuotaExceededError',
    );
  }
  bytesOf(view).set(callService('randomBytes', view.byteLength) as Uint8Array);
  return view;
}

class Crypto {
  readonly subtle = new SubtleCrypto(INTERNAL);
  // Own members, since functions have long been able to take them from the object.
  readonly getRandomValues = getRandomValues;
  readonly randomUUID = (): unknown => drawUuid() ?? callService('randomUuid');

  constructor(token: unknown) {
    checkInternal(token);
  }
}

const classes = { Crypto, CryptoKey, SubtleCrypto };
for (const [name, constructor] of Object.entries(classes)) label(constructor, name);
provide({ ...classes, crypto: new Crypto(INTERNAL) });
