/**
 * Signs the session tokens that leave the server. A token lists the writes that its session has seen, and
 * the next put supersedes them. A forged token could supersede acknowledged writes that nobody has seen.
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
/** Not a valid token, so the scheduler refuses it like any malformed one. */
const UNREADABLE = '.';

export class SessionTokenSigner {
  /** Cached, because creating the key costs more than the digest. */
  readonly #key: KeyObject;
  /** Caches the last signature: most sessions are empty, so most tokens are equal. */
  #last = { token: '', signature: '' };

  constructor(secret: Uint8Array) {
    this.#key = createSecretKey(secret);
  }

  /** Loads the secret, or creates it durably, so that tokens stay valid after a restart. */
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

  /** Deterministic. The empty token, which means no session, stays empty. */
  sign(token: string): string {
    if (token === '') return token;
    if (this.#last.token !== token) this.#last = { token, signature: this.#signatureOf(token) };
    return `${this.#last.signature}${token}`;
  }

  /** Returns the token without its signature, or an unreadable token if the signature is wrong. */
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
