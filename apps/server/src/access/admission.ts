/**
 * Decides what a secret admits to: a token, the owner's one-time link, an invitation, or a personal link.
 */
import { randomUUID } from 'node:crypto';
import type { IncomingHttpHeaders } from 'node:http';
import { hasRole, PEOPLE_MAX, type Problem, type SignInPreview } from '@stormglass/contract';
import type { Invitation, SignIn } from '@stormglass/control';
import { TOKEN_LENGTH_MIN } from '../config/setting-texts.ts';
import { problemFor } from '../http/problem-document.ts';
import { type Invitations, untilOf } from './invitations.ts';
import { isTokenSecret } from './named-tokens.ts';
import { BirdNames, cleanName } from './person-names.ts';
import type { PersonalLinks } from './personal-links.ts';
import { isCode, isLinkSecret, isSameSecret, newId, readSecret } from './secrets.ts';
import { readCookie } from './sign-in-cookie.ts';
import { OWNER, SIGN_IN_LIFETIME_MS, type SignIns } from './sign-ins.ts';
import { WrongTries } from './wrong-tries.ts';

const OWNER_LINK_LIFETIME_MS = 10 * 60 * 1_000;

type Grant =
  | { readonly kind: 'token' | 'owner-link' }
  | { readonly kind: 'named-token'; readonly holder: SignIn }
  /** The cookie of the request already allows what the invitation offers. */
  | {
      readonly kind: 'signed-in';
      readonly invitation: Invitation;
      readonly person: SignIn;
      readonly cookie: string | undefined;
    }
  /** `known` is the person who comes back with another invitation, and keeps answers and space. */
  | {
      readonly kind: 'invited';
      readonly invitation: Invitation;
      readonly known: SignIn | undefined;
    }
  /** A personal link, whose sign-in moves to the browser of the request. */
  | { readonly kind: 'personal'; readonly person: SignIn };

/** The secrets that somebody shows to come in. */
interface Credentials {
  readonly secret: string;
  readonly personalLink?: string | undefined;
}

type Decision = Grant | { readonly kind: 'refused'; readonly problem: Problem };

const refused = (...problem: Parameters<typeof problemFor>): Decision => ({
  kind: 'refused',
  problem: problemFor(...problem),
});

interface AdmissionDependencies {
  readonly signIns: SignIns;
  readonly invitations: Invitations;
  readonly personalLinks: PersonalLinks;
  readonly ownerSecret: string | undefined;
  readonly nowMs: () => number;
}

export class Admission {
  readonly #deps: AdmissionDependencies;
  readonly #wrongTries = new WrongTries();
  readonly #birds = new BirdNames();
  #ownerLink: { readonly untilMs: number; readonly isUsed: boolean };

  constructor(deps: AdmissionDependencies) {
    this.#deps = deps;
    this.#ownerLink = { untilMs: deps.nowMs() + OWNER_LINK_LIFETIME_MS, isUsed: false };
  }

  /** Counts a wrong secret, and changes nothing else. */
  decide({ secret: typed, personalLink }: Credentials, headers: IncomingHttpHeaders): Decision {
    const { signIns, invitations, personalLinks, ownerSecret } = this.#deps;
    // A right guess must wait too, or the limit would not slow guessing. Links are too long to guess.
    const retryAfterSeconds = this.#wrongTries.waitSeconds(performance.now());
    if (!signIns.hasToken || (retryAfterSeconds === 0 && signIns.isToken(typed.trim())))
      return { kind: 'token' };
    const holder = signIns.holderOfToken(signIns.tokens.keyOf(typed.trim()) ?? '');
    if (holder !== undefined) return { kind: 'named-token', holder };
    const secret = readSecret(typed);
    if (ownerSecret !== undefined && isSameSecret(secret, ownerSecret))
      return this.#decideOwnerLink();
    const linked = personalLinks.holderOf(secret);
    if (linked !== undefined) return this.#decidePersonalLink(linked);
    const invitation =
      retryAfterSeconds === 0 || isLinkSecret(secret) ? invitations.withSecret(secret) : undefined;
    if (invitation !== undefined) return this.#decideInvitation(invitation, headers, personalLink);
    if (retryAfterSeconds > 0) {
      const wait = `${retryAfterSeconds} second${retryAfterSeconds === 1 ? '' : 's'}`;
      return refused('too-many-tries', `Too many wrong codes just now. Try again in ${wait}.`, {
        retryAfterSeconds,
      });
    }
    this.#wrongTries.add(performance.now());
    return refused('wrong-secret', this.#wrongSecretDetail(secret));
  }

  preview(grant: Grant): SignInPreview {
    const { signIns, invitations } = this.#deps;
    const people = signIns.invited().filter(signIns.isValid);
    const ofClass = { title: invitations.classTitle(), people: people.length };
    if (grant.kind === 'personal') {
      const { role, name } = grant.person;
      return { ...ofClass, role, by: signIns.ownerName(), name, isOwnName: true, isPersonal: true };
    }
    if (grant.kind === 'named-token') {
      const { role, name, tokenRole } = grant.holder;
      return { ...ofClass, role, name, tokenRole };
    }
    if (!('invitation' in grant)) return { ...ofClass, role: 'owner' };
    const { role, title = ofClass.title, by } = grant.invitation;
    const known = grant.kind === 'invited' ? grant.known : grant.person;
    return {
      role,
      title,
      by: this.#inviterOf(grant.invitation),
      people: people.filter(({ person }) => person !== by).length,
      name: known?.name ?? this.#birds.next(people),
      ...(known !== undefined && { isOwnName: true }),
      ...(grant.kind === 'signed-in' && { isSignedIn: true }),
    };
  }

  /** Must be called in the same turn as `decide`, or two people could take the last place. */
  async admit(
    grant: Grant,
    typedName: string | undefined,
  ): Promise<{ person: SignIn; cookie?: string | undefined }> {
    const { signIns, nowMs } = this.#deps;
    const name = cleanName(typedName);
    if (!signIns.hasToken) return { person: signIns.find(OWNER.person) ?? OWNER };
    if (grant.kind === 'named-token') return signIns.signInWithToken(grant.holder);
    if (grant.kind === 'signed-in') {
      const person = { ...grant.person, name: name ?? grant.person.name };
      if (person.name !== grant.person.name) await signIns.update([person]);
      return { person, cookie: grant.cookie };
    }
    if (grant.kind === 'personal')
      return signIns.signIn({ ...grant.person, name: name ?? grant.person.name });
    if (grant.kind === 'invited') {
      const { invitation, known } = grant;
      return signIns.signIn({
        person: known?.person ?? newId(),
        name: name ?? known?.name ?? this.#birds.next(signIns.invited()),
        role: invitation.role,
        until: untilOf(invitation),
        invitation: invitation.id,
        ...(known?.linkSeed !== undefined && { linkSeed: known.linkSeed }),
      });
    }
    if (grant.kind === 'owner-link') this.#ownerLink = { untilMs: nowMs(), isUsed: true };
    const until = untilOf({ untilMs: nowMs() + SIGN_IN_LIFETIME_MS });
    return signIns.signIn({ person: randomUUID(), name: name ?? OWNER.name, role: 'owner', until });
  }

  #decideOwnerLink(): Decision {
    const link = this.#ownerLink;
    if (!link.isUsed && link.untilMs > this.#deps.nowMs()) return { kind: 'owner-link' };
    const detail =
      'This link works once, for ten minutes. Type the token, or start the server again for a new link.';
    return refused('invitation-over', detail, { until: untilOf(link), role: 'owner' });
  }

  /** Like a cookie, a personal link opens nothing by itself after the person's `until`. */
  #decidePersonalLink(person: SignIn): Decision {
    if (this.#deps.signIns.isValid(person)) return { kind: 'personal', person };
    const detail = `Welcome back, ${person.name}. Your last sign-in has expired, so type today's code too.`;
    return refused('invitation-over', detail, { isPersonal: true });
  }

  #decideInvitation(
    invitation: Invitation,
    headers: IncomingHttpHeaders,
    personalLink: string | undefined,
  ): Decision {
    const { signIns, invitations, personalLinks } = this.#deps;
    if (!invitations.isOpen(invitation)) {
      const time = new Date(invitation.untilMs).toLocaleTimeString('en-GB', { timeStyle: 'short' });
      const detail = `This invitation ended at ${time}. Ask for a new code.`;
      return refused('invitation-over', detail, {
        until: untilOf(invitation),
        role: invitation.role,
      });
    }
    const ofCookie = signIns.cookieHolder(headers);
    // A named token gives no place in the class, so its holder joins like anybody else.
    const holder =
      personalLink === undefined
        ? ofCookie?.token === undefined
          ? ofCookie
          : undefined
        : personalLinks.holderOf(readSecret(personalLink));
    if (personalLink !== undefined && holder === undefined) {
      const detail = 'This personal link is not recognized. Paste all of it, or join without it.';
      return refused('wrong-secret', detail, { isPersonal: true });
    }
    if (holder !== undefined && signIns.isValid(holder) && gainsNothing(holder, invitation))
      return personalLink === undefined
        ? { kind: 'signed-in', invitation, person: holder, cookie: readCookie(headers) }
        : { kind: 'personal', person: holder };
    return this.#decidePlace(invitation, holder?.role === 'owner' ? undefined : holder);
  }

  #decidePlace(invitation: Invitation, known: SignIn | undefined): Decision {
    const { signIns, invitations } = this.#deps;
    const { peopleMax } = invitation;
    const by = this.#inviterOf(invitation);
    if (invitations.placesTaken(invitation) >= peopleMax) {
      const places = peopleMax === 1 ? 'The only place is' : `All ${peopleMax} places are`;
      return refused('class-full', `${places} taken. Ask ${by} for another place.`, {
        peopleMax,
        by,
      });
    }
    if (
      known === undefined &&
      signIns.invited().filter(signIns.matchesToken).length >= PEOPLE_MAX
    ) {
      const detail = `This server allows at most ${PEOPLE_MAX} people. Ask ${by} to close the earlier class.`;
      return refused('class-full', detail, { peopleMax: PEOPLE_MAX, by });
    }
    return { kind: 'invited', invitation, known };
  }

  #inviterOf({ by }: Invitation): string {
    const { signIns } = this.#deps;
    return signIns.find(by)?.name ?? signIns.ownerName();
  }

  #wrongSecretDetail(secret: string): string {
    if (isTokenSecret(secret)) return 'This token is unknown here, was deleted, or has expired.';
    if (isLinkSecret(secret)) return 'This link is not recognized. Ask for a new one.';
    const isMeantAsCode =
      isCode(secret) ||
      (secret.length < TOKEN_LENGTH_MIN && this.#deps.invitations.open().length > 0);
    return isMeantAsCode
      ? 'This code is not recognized. Compare it with the wall: four letters, four digits.'
      : 'That is not the token of this server.';
  }
}

/** A second invitation is taken for a higher role, or for more time in the same role. */
function gainsNothing(person: SignIn, invitation: Invitation): boolean {
  if (person.invitation === invitation.id) return true;
  if (person.role === invitation.role) return Date.parse(person.until ?? '') >= invitation.untilMs;
  return hasRole(person, invitation.role);
}
