/** Asks a stranger who is there, at whatever address they came to, and then shows that place. */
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
      {/* Only hidden, so that a cookie that expires takes nothing away that was typed. */}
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
