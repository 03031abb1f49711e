/** The words for a refused sign-in, with the countdown after too many wrong codes. */
import type { Problem } from '@stormglass/contract';
import { useEffect, useState } from 'react';

function refusalText(problem: Problem, waitSeconds: number): string | undefined {
  const { type, detail, until } = problem;
  if (type === 'too-many-tries') {
    const wait = waitSeconds === 1 ? '1 second' : `${waitSeconds} seconds`;
    return waitSeconds > 0 ? `Too many wrong codes just now. Try again in ${wait}.` : undefined;
  }
  if (type === 'invitation-over' && typeof until === 'string' && problem['role'] !== 'owner') {
    // The server may be in another time zone than the room.
    const time = new Date(until).toLocaleTimeString('en-GB', { timeStyle: 'short' });
    return `This invitation ended at ${time}. Ask for a new code.`;
  }
  return type === 'unauthorized'
    ? 'That was right, but this browser did not keep the cookie. Allow cookies for this address.'
    : detail;
}

export interface Refusal {
  readonly text: string | undefined;
  readonly isWaiting: boolean;
}

export function useRefusal(problem: Problem | undefined): Refusal {
  const [waited, setWaited] = useState({ problem, seconds: 0 });
  const seconds = waited.problem === problem ? waited.seconds : 0;
  const waitSeconds = Number(problem?.['retryAfterSeconds'] ?? 0) - seconds;
  const isWaiting = waitSeconds > 0;
  useEffect(() => {
    if (!isWaiting) return undefined;
    const timer = setTimeout(() => setWaited({ problem, seconds: seconds + 1 }), 1_000);
    return () => clearTimeout(timer);
  }, [problem, seconds, isWaiting]);
  return { text: problem && refusalText(problem, waitSeconds), isWaiting };
}
