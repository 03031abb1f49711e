/**
 * Signs the session tokens that leave the server. A token lists the writes that its session has seen, and
 * the next put supersedes them. A forged token could supersede acknowledged writes that nobody has seen.
 *
 * A signed token also names its era, so that one from the time that a restore has undone is refused. A
 * backup of an engine begins no era, so there the token also has a time up to which the engine had written.
 */
import {
  createHmac,
  createSecretKey,
  hkdfSync,
  randomBytes,
  timingSafeEqual,
  type KeyObject,
} from 'node:crypto';
import { type Failure, LOST_TOKEN, startOfToken, unreadableToken } from '@stormglass/core';
import { ignoreRefusal, type Store } from '@stormglass/runtime';
import { ERA_NAME_LENGTH, type Eras } from './eras.ts';

export const SECRET_REPLACED =
  'The secret of session tokens was damaged and has been replaced. Clients have to begin new ' +
  'sessions.';
export const SECRET_KEY = 'session-secret';
const SECRET_BYTES = 32;
const SIGNATURE_BYTES = 16;
const SIGNATURE_LENGTH = Math.ceil((SIGNATURE_BYTES * 4) / 3);
/** Not a valid token, so the scheduler refuses it like any malformed one. */
const UNREADABLE = '.';
/** Stands before the name of the era. No token begins with it. */
const ERA_MARK = '_';
const TIME_RADIX = 36;
const TIME_LENGTH = 9;

export const placeholderKeyOf = (secret: Uint8Array): string =>
  Buffer.from(hkdfSync('sha256', secret, '', 'placeholders', SECRET_BYTES)).toString('hex');

export class SessionTokenSigner {
  /**
   * Signs the placeholders of secrets. It comes from the secret of session tokens, which every machine has
   * before its workers start, and which lasts as long as the data.
   */
  readonly placeholderKey: string;
  /** Cached, because creating the key costs more than the digest. */
  readonly #key: KeyObject;
  readonly #eras: Eras;
  /** Caches the last signature: most sessions are empty, so most tokens are equal. */
  #last = { text: '', signature: '' };
  /** The engine has a write from this time or later, in milliseconds since 1970. */
  #writtenMs = 0;
  #timeMsMax = (): number => Infinity;

  constructor(secret: Uint8Array, eras: Eras) {
    this.#eras = eras;
    this.#key = createSecretKey(secret);
    this.placeholderKey = placeholderKeyOf(secret);
  }

  /** Loads the secret, or creates it durably, so that tokens stay valid after a restart. */
  static async open(store: Store, eras: Eras, onDamaged?: () => void): Promise<SessionTokenSigner> {
    const existing = await store.load(SECRET_KEY).catch((error: unknown) => {
      ignoreRefusal(error);
      onDamaged?.();
    });
    if (existing !== undefined) return new SessionTokenSigner(existing, eras);
    const secret = new Uint8Array(randomBytes(SECRET_BYTES));
    await store.save([{ key: SECRET_KEY, bytes: secret }]);
    return new SessionTokenSigner(secret, eras);
  }

  /**
   * Deterministic, so a replayed answer has the token of the first. The empty token, which means no
   * session, stays empty.
   * @param startedAtMs when the invocation that made the token began
   * @param isReadOnly the invocation has saved nothing, so its answer is never replayed
   */
  sign(token: string, startedAtMs = Infinity, isReadOnly = false): string {
    if (token === '') return token;
    const era = this.#eras.nameAt(startOfToken(token), startedAtMs);
    const time =
      era !== undefined && this.#eras.isTimed(era) ? this.#timeOf(startedAtMs, isReadOnly) : '';
    const text = era === undefined ? token : `${ERA_MARK}${era}${time}${token}`;
    if (this.#last.text !== text) this.#last = { text, signature: this.#signatureOf(text) };
    return `${this.#last.signature}${text}`;
  }

  /** Returns the token as it was before signing, or a stand-in that the scheduler refuses with the reason. */
  verify(signed: string): string {
    const signature = signed.slice(0, SIGNATURE_LENGTH);
    const text = signed.slice(SIGNATURE_LENGTH);
    const expected = Buffer.from(this.#signatureOf(text));
    const received = Buffer.from(signature);
    const isOurs = received.length === expected.length && timingSafeEqual(received, expected);
    if (!isOurs) return UNREADABLE;
    const tokenAt = text.startsWith(ERA_MARK) ? ERA_MARK.length + ERA_NAME_LENGTH : 0;
    const era = tokenAt === 0 ? undefined : text.slice(ERA_MARK.length, tokenAt);
    const isTimed = era !== undefined && this.#eras.isTimed(era);
    const token = text.slice(isTimed ? tokenAt + TIME_LENGTH : tokenAt);
    if (isTimed) {
      const writtenMs = Number.parseInt(text.slice(tokenAt, tokenAt + TIME_LENGTH), TIME_RADIX);
      if (!this.#eras.reaches(era, writtenMs)) return LOST_TOKEN;
      // The session's next token must not be earlier, even if it only reads, and on another machine.
      this.#writtenMs = Math.max(this.#writtenMs, writtenMs);
    }
    return this.#eras.includes(startOfToken(token), era) ? token : LOST_TOKEN;
  }

  /** The refusal of a token that is not ours or that a restore has undone; `undefined` for any other. */
  refusalOf(signed: string): Failure | undefined {
    const token = this.verify(signed);
    return token === UNREADABLE || token === LOST_TOKEN ? unreadableToken(token) : undefined;
  }

  /**
   * A run that has begun during a jump ahead is later than any watermark, so its token would count as undone.
   */
  limitTimesTo(timeMsMax: () => number): void {
    this.#timeMsMax = timeMsMax;
  }

  /** The signature of a link that resumes a run. No token begins like this text. */
  signLink(text: string): string {
    return this.#signatureOf(`link ${text}`);
  }

  #timeOf(startedAtMs: number, isReadOnly: boolean): string {
    const hasWritten =
      !isReadOnly && Number.isFinite(startedAtMs) && startedAtMs <= this.#timeMsMax();
    if (hasWritten) this.#writtenMs = Math.max(this.#writtenMs, startedAtMs);
    return (hasWritten ? startedAtMs : this.#writtenMs)
      .toString(TIME_RADIX)
      .padStart(TIME_LENGTH, '0');
  }

  #signatureOf(text: string): string {
    const digest = createHmac('sha256', this.#key).update(text).digest();
    return digest.subarray(0, SIGNATURE_BYTES).toString('base64url');
  }
}
