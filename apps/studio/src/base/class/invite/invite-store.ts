/** The invitations, and which of them is on the wall under which address. */
import type { ApiResult } from '@stormglass/client';
import type {
  ClassDetail,
  InvitationDetail,
  InvitedRole,
  PersonSummary,
} from '@stormglass/contract';
import { oneAtATime } from '@stormglass/core';
import { useEffect } from 'react';
import { createStore, useStore } from 'zustand';
import { browserStorage } from '../../storage/safe-storage.ts';
import { call, type Method } from '../api.ts';

const POLL_INTERVAL_MS = 2_000;
const ADDRESS_STORED_AS = 'stormglass.class-address';
const ROLE_STORED_AS = 'stormglass.class-role';

interface InviteState {
  readonly detail?: ClassDetail;
  readonly invitations: readonly InvitationDetail[];
  readonly people: readonly PersonSummary[];
  readonly chosenUrl: string | null;
  /** Present is missing, since its link must never be on the wall. */
  readonly wallRole: 'follow' | 'edit';
  readonly refusal?: string | undefined;
}

const store = createStore<InviteState>(() => ({
  invitations: [],
  people: [],
  chosenUrl: browserStorage.getItem(ADDRESS_STORED_AS),
  wallRole: browserStorage.getItem(ROLE_STORED_AS) === 'edit' ? 'edit' : 'follow',
}));

export const invitationFor = ({ invitations }: InviteState, role: InvitedRole) =>
  invitations.findLast((invitation) => invitation.role === role);

export const wallInvitation = (state: InviteState) =>
  invitationFor(state, state.wallRole) ??
  invitationFor(state, 'follow') ??
  invitationFor(state, 'edit');

/** The invitation's link under the chosen address. */
export function linkOf({ detail, chosenUrl }: InviteState, invitation: InvitationDetail): URL {
  const link = new URL(invitation.link);
  const chosen = detail?.addresses.find(({ url }) => url === chosenUrl);
  return chosen === undefined ? link : new URL(`${chosen.url}/join${link.hash}`);
}

export function chooseAddress(url: string): void {
  browserStorage.setItem(ADDRESS_STORED_AS, url);
  store.setState({ chosenUrl: url });
}

export function chooseWallRole(wallRole: InviteState['wallRole']): void {
  browserStorage.setItem(ROLE_STORED_AS, wallRole);
  store.setState({ wallRole });
}

let changeCount = 0;

async function refresh(): Promise<void> {
  const changesBefore = changeCount;
  const [detail, invitations, people] = await Promise.all([
    call<ClassDetail>('GET', '/class'),
    call<InvitationDetail[]>('GET', '/invitations'),
    call<PersonSummary[]>('GET', '/people'),
  ]);
  if (changesBefore !== changeCount) return;
  if (detail.ok && invitations.ok && people.ok)
    store.setState({ detail: detail.value, invitations: invitations.value, people: people.value });
  else if (!detail.ok && store.getState().detail === undefined)
    store.setState({ refusal: detail.problem.detail });
}

/** Makes a request, and shows its effect or its refusal. */
export async function change(
  method: Method,
  path: string,
  body?: unknown,
): Promise<ApiResult<unknown>> {
  const response = await call(method, path, body);
  changeCount += 1;
  store.setState({ refusal: response.ok ? undefined : response.problem.detail });
  await refresh();
  return response;
}

/** Leaves a class alone that has people, since its teacher may have ended the invitation on purpose. */
export async function inviteFirstPeople(): Promise<void> {
  await refresh();
  if (store.getState().people.length === 0) ensureInvitation();
}

const inTurn = oneAtATime();

/** Makes an invitation unless there is one: for `role`, or without a role any one for the wall. */
export function ensureInvitation(role?: InvitedRole): void {
  inTurn(async () => {
    store.setState({ refusal: undefined });
    await refresh();
    const state = store.getState();
    const existing = role === undefined ? wallInvitation(state) : invitationFor(state, role);
    if (existing === undefined && state.detail?.isOpenToNetwork === true)
      await change('POST', '/invitations', { role: role ?? 'follow', title: state.detail.title });
  }).catch(reportError);
}

/** The state, kept fresh while the component is mounted. */
export function useInvitations(): InviteState {
  useEffect(() => {
    void refresh();
    const timer = setInterval(() => void refresh(), POLL_INTERVAL_MS);
    return () => clearInterval(timer);
  }, []);
  return useStore(store);
}
