/**
 * The invitations of a class. Their secrets are derived from the token and never stored, so a new token
 * changes them all.
 */
import type { InvitationBody, InvitationPatch, PersonDetail } from '@stormglass/contract';
import {
  type Invitation,
  type SignIn,
  Table,
  type TableCluster,
  TABLES,
} from '@stormglass/control';
import { fail, type Failure, type Result, succeed } from '@stormglass/core';
import { mayManage } from './role-needed.ts';
import { codeOf, isSameSecret, isShortId, linkSecretOf, newId } from './secrets.ts';
import { expiryMs, SIGN_IN_LIFETIME_MS, type SignIns } from './sign-ins.ts';

const LIFETIME_MS_DEFAULT = 4 * 60 * 60 * 1_000;
const PLACES_DEFAULT = 200;
/** Ended invitations are kept while there is room, so that a latecomer learns why the code fails. */
export const INVITATIONS_MAX = 100;

export const untilOf = ({ untilMs }: { readonly untilMs: number }): string =>
  new Date(untilMs).toISOString();

/** A presenter lets nobody in for longer than they may stay themselves. */
const latestEndMs = (inviter: PersonDetail): number =>
  inviter.role === 'owner' ? Infinity : expiryMs(inviter);

const ONLY_OWNER = fail({
  type: 'role-needed',
  detail: "Only the owner may allow guests' code without a jail.",
});

interface InvitationDependencies {
  readonly cluster: TableCluster;
  readonly signIns: SignIns;
  readonly nowMs: () => number;
}

export class Invitations {
  readonly #signIns: SignIns;
  readonly #nowMs: () => number;
  readonly #records: Table<Invitation>;

  constructor(deps: InvitationDependencies) {
    this.#signIns = deps.signIns;
    this.#nowMs = deps.nowMs;
    this.#records = new Table(deps.cluster, TABLES.invitations);
  }

  async load(term: AbortSignal): Promise<void> {
    await this.#records.lead(term);
    this.#holdToInviters();
    this.#signIns.onChange(() => this.#holdToInviters());
  }

  close(): Promise<void> {
    return this.#records.flush();
  }

  get(id: string): Invitation | undefined {
    return this.#records.get(id);
  }

  readonly isOpen = ({ isEnded, untilMs }: Invitation): boolean =>
    !isEnded && untilMs > this.#nowMs();

  /** Oldest first. */
  open(): readonly Invitation[] {
    return this.#records.values().filter(this.isOpen);
  }

  /** The title of the newest invitation that has one. */
  classTitle(): string | undefined {
    return this.#records.values().findLast(({ title }) => title !== undefined)?.title;
  }

  allowsUnjailedCode(): boolean {
    return this.#records.values().some(({ allowsUnjailedCode }) => allowsUnjailedCode === true);
  }

  secretOf({ id, role }: Pick<Invitation, 'id' | 'role'>): string {
    const seed = this.#signIns.keyedHash(`invitation ${id}`);
    return role === 'present' ? linkSecretOf(seed) : codeOf(seed);
  }

  withSecret(secret: string): Invitation | undefined {
    return this.#records
      .values()
      .find((invitation) => isSameSecret(this.secretOf(invitation), secret));
  }

  peopleOf({ id }: Invitation): readonly SignIn[] {
    return this.#signIns.invited().filter(({ invitation }) => invitation === id);
  }

  placesTaken(invitation: Invitation): number {
    return this.peopleOf(invitation).filter(this.#signIns.matchesToken).length;
  }

  async create(body: InvitationBody, by: PersonDetail): Promise<Result<Invitation>> {
    const { role, title, until, peopleMax = PLACES_DEFAULT, allowsUnjailedCode } = body;
    if (allowsUnjailedCode && by.role !== 'owner') return ONLY_OWNER;
    const failure = this.#makeRoom();
    if (failure !== undefined) return fail(failure);
    let id = newId();
    while (this.withSecret(this.secretOf({ id, role })) !== undefined) id = newId();
    const createdAtMs = this.#nowMs();
    const wantedMs =
      until === undefined ? createdAtMs + LIFETIME_MS_DEFAULT : this.#clampedMs(until);
    const untilMs = Math.min(wantedMs, latestEndMs(by));
    const invitation = {
      id,
      role,
      title: title || undefined,
      by: by.person,
      createdAtMs,
      untilMs,
      isEnded: false,
      peopleMax,
      ...(allowsUnjailedCode && { allowsUnjailedCode }),
    };
    await this.#records.set(id, invitation);
    return succeed(invitation);
  }

  /**
   * A new `until` also applies to the people who have joined, if `by` may manage them. Whoever extends an
   * invitation beyond its inviter's sign-in becomes its inviter.
   */
  async change(
    before: Invitation,
    patch: InvitationPatch,
    by: PersonDetail,
  ): Promise<Result<Invitation>> {
    if (before.isEnded)
      return fail({
        type: 'invitation-over',
        detail: 'This invitation was ended. Make a new one.',
      });
    const { title = before.title, until, peopleMax = before.peopleMax, allowsUnjailedCode } = patch;
    if (allowsUnjailedCode && by.role !== 'owner') return ONLY_OWNER;
    const wantedMs = until === undefined ? before.untilMs : this.#clampedMs(until);
    const untilMs = Math.min(wantedMs, Math.max(before.untilMs, latestEndMs(by)));
    const inviter =
      untilMs > Math.max(before.untilMs, this.#inviterEndMs(before)) ? by.person : before.by;
    const invitation = {
      ...before,
      title: title || undefined,
      by: inviter,
      untilMs,
      peopleMax,
      ...(allowsUnjailedCode && { allowsUnjailedCode }),
    };
    const people =
      until === undefined ? [] : this.peopleOf(before).filter(({ role }) => mayManage(by, role));
    await Promise.all([
      this.#records.set(before.id, invitation),
      this.#signIns.update(people.map((person) => ({ ...person, until: untilOf(invitation) }))),
    ]);
    return succeed(invitation);
  }

  /** The people who have joined stay signed in. */
  end(invitation: Invitation): Promise<void> {
    const untilMs = Math.min(invitation.untilMs, this.#nowMs());
    return this.#records.set(invitation.id, { ...invitation, untilMs, isEnded: true });
  }

  /** Also forgets the title of the class. */
  async endAll(): Promise<void> {
    await Promise.all(
      this.#records.values().map((invitation) => this.end({ ...invitation, title: undefined })),
    );
  }

  /** When the inviter's right to invite ends; `-Infinity` if it was taken away. */
  #inviterEndMs({ by }: Invitation): number {
    // The invitations of an owner outlast the cookie with which they were made.
    if (!isShortId(by)) return Infinity;
    const inviter = this.#signIns.find(by);
    return inviter?.role === 'present' ? latestEndMs(inviter) : -Infinity;
  }

  /** The people who have joined stay signed in, so that a class continues without its presenter. */
  #holdToInviters(): void {
    for (const invitation of this.#records.values().filter(({ isEnded }) => !isEnded)) {
      const untilMs = this.#inviterEndMs(invitation);
      if (untilMs === -Infinity) void this.end(invitation);
      else if (untilMs < invitation.untilMs)
        void this.#records.set(invitation.id, { ...invitation, untilMs });
    }
  }

  #clampedMs(until: string): number {
    return Math.min(Date.parse(until), this.#nowMs() + SIGN_IN_LIFETIME_MS);
  }

  #makeRoom(): Failure | undefined {
    const all = this.#records.values();
    if (all.length < INVITATIONS_MAX) return undefined;
    const ended = all.find((invitation) => !this.isOpen(invitation));
    if (ended === undefined)
      return {
        type: 'class-full',
        detail: `${INVITATIONS_MAX} invitations are open. End one first.`,
      };
    void this.#records.delete(ended.id);
    return undefined;
  }
}
