/** The end of the top bar for a browser with a cookie: the class if there is one, else Sign out. */
import type { PersonDetail } from '@stormglass/contract';
import { useEffect } from 'react';
import { useStore } from 'zustand';
import { useBackend } from '../backend/backend.ts';
import { serverHasClass } from '../class/api.ts';
import { classStore, useClass } from '../class/class-store.ts';
import { TOKEN_ROLE_TEXTS } from '../text/token-roles.ts';
import { SignOutButton } from './SignOutButton.tsx';
import { lazyComponent } from '../ui/lazy-component.ts';
import styles from './Page.module.css';

const StudioPill = lazyComponent(async () => (await import('./StudioPill.tsx')).StudioPill);

function ClassOrSignOut({ person }: { readonly person: PersonDetail | undefined }) {
  const isKnownToClass = useClass(({ me }) => me !== undefined);
  const hasClass = isKnownToClass || person?.role !== 'owner';
  useEffect(() => {
    if (hasClass) return;
    void serverHasClass().then((isFound) => isFound && classStore.setState({ me: person }));
  }, [hasClass, person]);
  return hasClass ? <StudioPill /> : <SignOutButton />;
}

export function Account() {
  const person = useStore(useBackend().auth, (state) => state.person);
  if (person?.tokenRole === undefined) return <ClassOrSignOut person={person} />;
  return (
    <>
      <span
        className={styles['badge']}
        data-testid="token-role"
        title={`The token ${person.name}. ${TOKEN_ROLE_TEXTS[person.tokenRole]}`}
      >
        {person.tokenRole}
      </span>
      <SignOutButton />
    </>
  );
}
