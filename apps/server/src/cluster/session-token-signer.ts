/**
 * Seals the session tokens that leave the server. A token says which writes its session has seen, and
 * the next put replaces them: one that a client made up could replace writes to come, acknowledged
 * and never seen.
 */
import {
  createHmac,
  createSecretKey,
  randomBytes,
  timingSafeEqual,
  type KeyObject,
} from 'node:crypto';
import { ignoreRefusal, type Store } from '@stormglass/runtime';

const SECRET_KEY = 'session-secret';
const SECRET_BYTES = 32;
const SIGNATURE_BYTES = 16;
const SIGNATURE_LENGTH = Math.ceil((SIGNATURE_BYTES * 4) / 3);
/** What no session has, so that the scheduler refuses it as it does any token that it cannot read. */
const UNREADABLE = '.';

export class SessionTokenSigner {
  /** Made once: to make one of bytes costs more than the digest. */
  readonly #key: KeyObject;
  /** Most sessions saw nothing, so most tokens are the same. */
  #last = { token: '', signature: '' };

  constructor(secret: Uint8Array) {
    this.#key = createSecretKey(secret);
  }

  /** Tokens outlive the server: its secret is made once and is durable before it is used. */
  static async open(store: Store, onDamaged?: () => void): Promise<SessionTokenSigner> {
    const existing = await store.load(SECRET_KEY).catch((error: unknown) => {
      ignoreRefusal(error);
      onDamaged?.();
    });
    if (existing !== undefined) return new SessionTokenSigner(existing);
    const secret = new Uint8Array(randomBytes(SECRET_BYTES));
    await store.save([{ key: SECRET_KEY, bytes: secret }]);
    return new SessionTokenSigner(secret);
  }

  /** The same for the same token. An answer without a session has an empty one, and keeps it. */
  sign(token: string): string {
    if (token === '') return token;
    if (this.#last.token !== token) this.#last = { token, signature: this.#signatureOf(token) };
    return `${this.#last.signature}${token}`;
  }

  /** The token inside, or one that nobody can read. */
  verify(signed: string): string {
    const signature = signed.slice(0, SIGNATURE_LENGTH);
    const token = signed.slice(SIGNATURE_LENGTH);
    const expected = Buffer.from(this.#signatureOf(token));
    const received = Buffer.from(signature);
    const isOurs = received.length === expected.length && timingSafeEqual(received, expected);
    return isOurs ? token : UNREADABLE;
  }

  #signatureOf(token: string): string {
    const digest = createHmac('sha256', this.#key).update(token).digest();
    return digest.subarray(0, SIGNATURE_BYTES).toString('base64url');
  }
}
