/** Shows the sign-in screen in place of its children while the browser is signed out. The address stays. */
import { Activity, type ComponentType, type ReactNode, useState } from 'react';
import { useStore } from 'zustand';
import { useBackend } from '../base/backend/backend.ts';
import { Region } from '../base/ui/Region.tsx';
import { lazyComponent } from '../base/ui/lazy-component.ts';
import { TokenRoleContext } from '../base/ui/token-role.ts';

const SignInScreen = lazyComponent(async () => (await import('./SignInScreen.tsx')).SignInScreen);
const NoSpace = lazyComponent(async () => (await import('../base/spaces/NoSpace.tsx')).NoSpace);

/**
 * The advice is for a server that answers. If its script cannot be loaded, the connection's banner says why.
 */
const StreamAdvice = lazyComponent(async (): Promise<ComponentType> => {
  const loaded = await import('./StreamAdvice.tsx').catch(() => undefined);
  return loaded?.StreamAdvice ?? (() => null);
});

/** A single failure is most often a server that is just starting. */
const STREAM_FAILURES_MIN = 2;

interface SignInGateProps {
  /** Lets everybody through, for a screen that needs no server. */
  readonly isOpen: boolean;
  readonly children: ReactNode;
}

export function SignInGate({ isOpen, children }: SignInGateProps) {
  const backend = useBackend();
  const status = useStore(backend.auth, (state) => (isOpen ? 'signed-in' : state.status));
  const problem = useStore(backend.auth, (state) => (isOpen ? undefined : state.spaceProblem));
  const hasNoStream = useStore(
    backend.connection,
    ({ failures, latencyMs }) => latencyMs === undefined && failures >= STREAM_FAILURES_MIN,
  );
  const tokenRole = useStore(backend.auth, (state) => state.person?.tokenRole);
  const [wasSignedIn, setWasSignedIn] = useState(false);
  if (status === 'signed-in' && !wasSignedIn) setWasSignedIn(true);
  if (status === 'signed-in' && problem !== undefined)
    return (
      <Region>
        <NoSpace problem={problem} />
      </Region>
    );
  return (
    <>
      {/* Hidden rather than unmounted, so that typed text survives an expired cookie. */}
      {wasSignedIn && (
        <Activity mode={status === 'signed-in' ? 'visible' : 'hidden'}>
          <TokenRoleContext value={tokenRole}>{children}</TokenRoleContext>
        </Activity>
      )}
      {status === 'signed-in' && hasNoStream && (
        <Region>
          <StreamAdvice />
        </Region>
      )}
      {status === 'signed-out' && (
        <Region>
          <SignInScreen />
        </Region>
      )}
    </>
  );
}
