/** The pill in the studio. It takes a follower to the presenter's screen, which follows from there. */
import type { LeadPlace } from '@stormglass/contract';
import { useEffect } from 'react';
import { navigate, useLocationProperty } from 'wouter/use-browser-location';
import { withBase } from '../address/base-path.ts';
import { refreshAuth } from '../backend/auth.ts';
import { useBackend } from '../backend/backend.ts';
import { setAside } from '../class/aside.ts';
import { startClassLink } from '../class/class-link.ts';
import { classStore, isWithPresenter, useClass } from '../class/class-store.ts';
import { leadAddress, LED_LAB_PATH } from '../class/lead-address.ts';
import { Pill } from '../class/Pill.tsx';
import { useFollowing } from '../class/use-following.ts';

const STEP = ' Step';

/** Identifies the screen at an address, whatever its position. */
function screenOf(address = location.href): string {
  const { pathname, searchParams } = new URL(address, location.href);
  return searchParams.has('t') ? pathname + STEP : pathname;
}

/** The last screen that was judged. It outlasts the pill, which each screen mounts again. */
let judgedScreen: string | undefined;

/** Opening a screen other than the presenter's is going aside. */
function judgeScreen(screen: string): void {
  if (screen === judgedScreen) return;
  const { lead, me } = classStore.getState();
  const address = lead?.at && leadAddress(lead.at);
  // The presenter may have left the screen while it was loading. The bare address is how phones come back.
  const isArriving =
    judgedScreen === undefined &&
    (screen.endsWith(STEP) ||
      screen === LED_LAB_PATH ||
      (screen === withBase('/') && me?.role === 'follow'));
  judgedScreen = screen;
  if (!isArriving && (address === undefined || screenOf(address) !== screen)) setAside(true);
}

function show(at: LeadPlace): boolean {
  const address = leadAddress(at);
  if (address === undefined || !isWithPresenter(classStore.getState())) return true;
  if (screenOf(address) === screenOf()) return true;
  if (
    at.lesson !== undefined ||
    at.lecture !== undefined ||
    at.buy === true ||
    !location.pathname.startsWith(withBase(`/s/${at.space ?? 'class'}/`))
  )
    return false;
  judgedScreen = screenOf(address);
  navigate(address, { replace: true });
  return true;
}

export function StudioPill() {
  const backend = useBackend();
  const screen = useLocationProperty(screenOf);
  const isConnected = useClass(({ status }) => status === 'connected');
  const role = useClass(({ me }) => me?.role);
  useEffect(startClassLink, []);
  useEffect(() => {
    if (role !== undefined && role !== backend.auth.getState().person?.role)
      void refreshAuth(backend);
  }, [backend, role]);
  useEffect(() => {
    if (isConnected) judgeScreen(screen);
  }, [screen, isConnected]);
  useFollowing(show);
  return <Pill />;
}
