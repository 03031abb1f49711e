/**
 * Personal links, which lead an invited person back to their own sign-in where the cookie cannot: on another
 * device, or under another name of the server. Like codes, they are derived from the token and never stored.
 */
import type { SignIn } from '@stormglass/control';
import { isSameSecret, linkSecretOf, newId } from './secrets.ts';
import type { SignIns } from './sign-ins.ts';

export class PersonalLinks {
  readonly #signIns: SignIns;

  constructor(signIns: SignIns) {
    this.#signIns = signIns;
  }

  /** Returns the secret of the person's link, which stays the same until it is revoked. */
  async issue(person: SignIn): Promise<string> {
    const linked = { ...person, linkSeed: person.linkSeed ?? newId() };
    if (person.linkSeed === undefined) await this.#signIns.update([linked]);
    return this.#secretOf(linked);
  }

  revoke({ linkSeed: _revoked, ...person }: SignIn): Promise<void> {
    return this.#signIns.update([person]);
  }

  /** The person of a link, even if their sign-in has expired. */
  holderOf(secret: string): SignIn | undefined {
    const person = this.#signIns.find(secret.slice(secret.lastIndexOf('-') + 1));
    if (person?.linkSeed === undefined || !this.#signIns.matchesToken(person)) return undefined;
    return isSameSecret(secret, this.#secretOf(person)) ? person : undefined;
  }

  #secretOf({ person, role, linkSeed }: SignIn): string {
    // A link that a student has passed around must not come to open Present.
    const rank = role === 'present' ? 'presenter' : 'student';
    return `${linkSecretOf(this.#signIns.keyedHash(`${rank} ${person} ${linkSeed}`))}-${person}`;
  }
}
