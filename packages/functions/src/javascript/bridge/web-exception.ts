/**
 * `DOMException`: the errors of the web's own interfaces.
 */
import { CLONE, label, provide } from './web-support.ts';

/** The legacy numeric codes of Web IDL, by error name. */
const CODES: Readonly<Record<string, number>> = {
  IndexSizeError: 1,
  NotFoundError: 8,
  NotSupportedError: 9,
  InvalidStateError: 11,
  SyntaxError: 12,
  InvalidAccessError: 15,
  TypeMismatchError: 17,
  SecurityError: 18,
  NetworkError: 19,
  AbortError: 20,
  URLMismatchError: 21,
  QuotaExceededError: 22,
  TimeoutError: 23,
  InvalidNodeTypeError: 24,
  DataCloneError: 25,
  InvalidCharacterError: 5,
};

export class DOMException extends Error {
  constructor(message: unknown = '', options: unknown = 'Error') {
    const input = typeof options === 'object' && options !== null ? options : { name: options };
    const { name = 'Error', cause } = input as { name?: unknown; cause?: unknown };
    super(String(message), cause === undefined ? undefined : { cause });
    Object.defineProperty(this, 'name', { value: String(name), configurable: true });
    // V8 wrote the stack while the name was still that of the class.
    const stack = (this.stack ?? '').replace(/^\w+/u, String(name));
    Object.defineProperty(this, 'stack', { value: stack, configurable: true, writable: true });
  }

  get code(): number {
    return CODES[this.name] ?? 0;
  }

  [CLONE](): DOMException {
    return Object.assign(new DOMException(this.message, this.name), { stack: this.stack });
  }
}

label(DOMException, 'DOMException');
provide({ DOMException });
