/** The studio's sign-in screen: exchanges a code or the server's token for a cookie. */
import type { PersonDetail } from '@stormglass/contract';
import { useEffect } from 'react';
import { refreshAuth } from '../backend/auth.ts';
import { useBackend } from '../backend/backend.ts';
import { useClass } from '../class/class-store.ts';
import { ClassNotice } from '../class/ClassNotice.tsx';
import { ComeIn } from '../join/ComeIn.tsx';
import { goToPresenter } from '../join/sign-in.ts';

export function SignInScreen() {
  const backend = useBackend();
  const isOver = useClass(({ status }) => status === 'over');
  useEffect(() => {
    // Another tab may have signed in meanwhile.
    const onFocus = () => void refreshAuth(backend);
    window.addEventListener('focus', onFocus);
    return () => window.removeEventListener('focus', onFocus);
  }, [backend]);
  const enter = ({ role }: PersonDetail) =>
    role !== 'owner' && location.pathname === '/' ? goToPresenter() : refreshAuth(backend);
  return (
    <>
      <ComeIn onSignedIn={enter} />
      {isOver && <ClassNotice />}
    </>
  );
}
