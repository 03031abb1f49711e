/** The studio's sign-in screen: exchanges a code or the server's token for a cookie. */
import type { PersonDetail } from '@stormglass/contract';
import { useEffect } from 'react';
import { withBase } from '../base/address/base-path.ts';
import { refreshAuth } from '../base/backend/auth.ts';
import { useBackend } from '../base/backend/backend.ts';
import { useClass } from '../base/class/class-store.ts';
import { ComeIn } from '../teach/join/ComeIn.tsx';
import { goToPresenter } from '../teach/join/sign-in.ts';
import styles from '../base/ui/Message.module.css';

export function SignInScreen() {
  const backend = useBackend();
  const isOver = useClass(({ lead }) => lead?.status === 'over');
  useEffect(() => {
    // Another tab may have signed in meanwhile.
    const onFocus = () => void refreshAuth(backend);
    window.addEventListener('focus', onFocus);
    return () => window.removeEventListener('focus', onFocus);
  }, [backend]);
  const enter = ({ space }: PersonDetail) =>
    space !== 'main' && location.pathname === withBase('/')
      ? goToPresenter()
      : refreshAuth(backend);
  if (!isOver) return <ComeIn onSignedIn={enter} />;
  return (
    <main className={styles['message']}>
      <h1 className={styles['title']}>The class is over.</h1>
      <span className={styles['actions']}>
        <a href={withBase('/learn')} className={styles['link']}>
          Continue with the lessons
        </a>
        <a href={withBase('/join')} className={styles['link']}>
          Come in again
        </a>
      </span>
    </main>
  );
}
