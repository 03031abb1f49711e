/** The sign-in screen: exchanges the server's token for a cookie. */
import { useEffect, useState } from 'react';
import type { ApiProblem } from '../api/request.ts';
import { refreshPerson, signIn } from '../api/sign-in.ts';
import { Button } from '../design/primitives/Button.tsx';
import { Field } from '../design/primitives/Field.tsx';
import { countText } from '../run/format-amount.ts';
import { Wordmark } from './Wordmark.tsx';
import { usePageTitle } from './use-page-title.ts';
import styles from './SignInScreen.module.css';

function refusalText(problem: ApiProblem | undefined, waitSeconds: number): string | undefined {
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

/** Another tab may have signed in meanwhile. */
const onFocus = () => void refreshPerson();

export function SignInScreen() {
  usePageTitle('Who is there?');
  const [secret, setSecret] = useState('');
  const [problem, setProblem] = useState<ApiProblem>();
  const [isPending, setPending] = useState(false);
  const [waitSeconds, setWaitSeconds] = useCountdown();
  useEffect(() => {
    window.addEventListener('focus', onFocus);
    return () => window.removeEventListener('focus', onFocus);
  }, []);

  async function submit() {
    setPending(true);
    setProblem(undefined);
    const answer = await signIn(secret.trim());
    setPending(false);
    if (answer.ok) return;
    setProblem(answer.problem);
    setWaitSeconds(Number(answer.problem['retryAfterSeconds'] ?? 0));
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
