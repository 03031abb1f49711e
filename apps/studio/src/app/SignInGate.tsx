/** Shows the sign-in screen in place of its children while the browser is signed out. The address stays. */
import { Activity, lazy, useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { personStore } from '../api/person-store.ts';
import { Region } from './Region.tsx';

const SignInScreen = lazy(async () => {
  const { SignInScreen: component } = await import('./SignInScreen.tsx');
  return { default: component };
});

export function SignInGate({ children }: { readonly children: ReactNode }) {
  const status = useStore(personStore, (state) => state.status);
  const [wasAdmitted, setWasAdmitted] = useState(false);
  if (status === 'admitted' && !wasAdmitted) setWasAdmitted(true);
  return (
    <>
      {/* Hidden rather than unmounted, so that typed text survives an expired cookie. */}
      {wasAdmitted && (
        <Activity mode={status === 'admitted' ? 'visible' : 'hidden'}>{children}</Activity>
      )}
      {status === 'stranger' && (
        <Region>
          <SignInScreen />
        </Region>
      )}
    </>
  );
}
