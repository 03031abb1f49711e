/** The end of the top bar for a browser with a cookie: the class if there is one, else Sign out. */
import { useEffect } from 'react';
import { useStore } from 'zustand';
import { useBackend } from '../backend/backend.ts';
import { serverHasClass } from '../class/api.ts';
import { classStore, useClass } from '../class/class-store.ts';
import { SignOutButton } from './SignOutButton.tsx';
import { lazyComponent } from '../ui/lazy-component.ts';

const StudioPill = lazyComponent(async () => (await import('./StudioPill.tsx')).StudioPill);

export function Account() {
  const person = useStore(useBackend().auth, (state) => state.person);
  const isKnownToClass = useClass(({ me }) => me !== undefined);
  const hasClass = isKnownToClass || person?.role !== 'owner';
  useEffect(() => {
    if (hasClass) return;
    void serverHasClass().then((isFound) => isFound && classStore.setState({ me: person }));
  }, [hasClass, person]);
  return hasClass ? <StudioPill /> : <SignOutButton />;
}
