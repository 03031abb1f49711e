/** The sign-in screen: exchanges the server's token for a cookie. */
import { signIn } from '@stormglass/client';
import type { Problem } from '@stormglass/contract';
import { useEffect, useState } from 'react';
import { refreshAuth } from '../backend/auth.ts';
import { useBackend } from '../backend/backend.ts';
import { Button } from '../ui/Button.tsx';
import { Field } from '../ui/Field.tsx';
import { countText } from '../text/format-amount.ts';
import { Wordmark } from '../page/Wordmark.tsx';
import { usePageTitle } from '../ui/use-page-title.ts';
import styles from './SignInScreen.module.css';

function refusalText(problem: Problem | undefined, waitSeconds: number): string | undefined {
  if (waitSeconds > 0)
    return `Too many wrong codes just now. Try again in ${countText(waitSeconds, 'second')}.`;
  if (problem?.type === 'unauthorized')
    return 'The token is right, but this browser did not keep the cookie. Allow cookies for this address.';
  return problem?.type === 'too-many-tries' ? undefined : problem?.detail;
}

function useCountdown() {
  const [seconds, setSeconds] = useState(0);
  useEffect(() => {
    if (seconds === 0) return undefined;
    const timer = setTimeout(() => setSeconds(seconds - 1), 1_000);
    return () => clearTimeout(timer);
  }, [seconds]);
  return [seconds, setSeconds] as const;
}

export function SignInScreen() {
  const backend = useBackend();
  usePageTitle('Who is there?');
  const [secret, setSecret] = useState('');
  const [problem, setProblem] = useState<Problem>();
  const [isPending, setPending] = useState(false);
  const [waitSeconds, setWaitSeconds] = useCountdown();
  useEffect(() => {
    // Another tab may have signed in meanwhile.
    const onFocus = () => void refreshAuth(backend);
    window.addEventListener('focus', onFocus);
    return () => window.removeEventListener('focus', onFocus);
  }, [backend]);

  async function submit() {
    setPending(true);
    setProblem(undefined);
    const signedIn = await signIn(backend, { secret: secret.trim() });
    // The second request fails with `unauthorized` if the browser dropped the cookie.
    const response = signedIn.ok ? await refreshAuth(backend) : signedIn;
    setPending(false);
    if (response.ok) return;
    setProblem(response.problem);
    setWaitSeconds(Number(response.problem['retryAfterSeconds'] ?? 0));
  }

  return (
    <div className={styles['screen']}>
      <header className={styles['top']}>
        <Wordmark />
      </header>
      <main className={styles['main']}>
        <h1>Who is there?</h1>
        <p>
          Type the token of this server. Whoever started it set it as <code>STORMGLASS_TOKEN</code>.
        </p>
        <form
          onSubmit={(event) => {
            event.preventDefault();
            if (!isPending) void submit();
          }}
        >
          <div className={styles['field']} aria-live={waitSeconds > 0 ? 'off' : 'polite'}>
            <Field
              label="Token"
              type="password"
              autoFocus
              isMono
              validationBehavior="aria"
              value={secret}
              error={refusalText(problem, waitSeconds)}
              onChange={(text) => {
                setSecret(text);
                setProblem(undefined);
              }}
            />
          </div>
          <Button type="submit" variant="primary" isDisabled={waitSeconds > 0}>
            Come in
          </Button>
          <span role="status" className="visually-hidden">
            {waitSeconds > 0 && problem?.title}
          </span>
        </form>
      </main>
    </div>
  );
}
