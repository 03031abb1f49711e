/** The lost update in four presses. Every number that a press reveals comes from the simulator. */
import { formatMove, type PlayResult } from '@stormglass/contract/lab';
import type { Result } from '@stormglass/core';
import { useEffect, useRef, useState } from 'react';
import { simulator } from '../../../base/backend/simulator/simulator.ts';
import { capital } from '../../../base/text/phrases.ts';
import { Button } from '../../../base/ui/Button.tsx';
import { Notice } from '../../../base/ui/Notice.tsx';
import { openExample } from './examples.ts';
import {
  BALANCE_KEY,
  type Deposit,
  DEPOSIT_SOURCE,
  deposits,
  lostUpdate,
  OPENING_BALANCE,
} from './lost-update.ts';
import styles from './Start.module.css';

const EXPECTED = deposits.reduce((sum, { amount }) => sum + amount, OPENING_BALANCE);

/** A deposit's two steps: its read, and the rest of its call, which writes and commits. */
const linesOf = (deposit: Deposit): readonly string[] => [
  formatMove({ kind: 'node', ...deposit, operation: 'get', keys: [BALANCE_KEY] }),
  formatMove({ kind: 'node', ...deposit, operation: 'call', keys: [] }),
];

function verdictOf(play: PlayResult | undefined, balance: number): readonly [string, string] {
  if (play?.isOver !== true)
    return [
      `It should end at ${EXPECTED}. Can you make money vanish?`,
      'You decide who goes next. Try letting both read before either writes.',
    ];
  if (balance === EXPECTED)
    return [
      'Nothing is lost this way.',
      'The second read saw the first write. Start again, and let both read before either writes.',
    ];
  const [loser, winner] = play.accesses
    .filter(({ operation }) => operation === 'put')
    .map(({ node }) => capital(node));
  return [
    `You broke it: ${balance} instead of ${EXPECTED}.`,
    `${winner} read before ${loser} wrote, and so added to a stale balance. The last writer wins: ${loser}’s ${EXPECTED - balance} are gone, without an error.`,
  ];
}

function usePlayed(lines: readonly string[]): Result<PlayResult> | undefined {
  const [played, setPlayed] = useState<Result<PlayResult>>();
  useEffect(() => {
    void simulator.play({ ...lostUpdate, schedule: lines.join('\n') }).then(setPlayed);
  }, [lines]);
  return lines.length === 0 ? undefined : played;
}

export function FirstRace() {
  const [lines, setLines] = useState<readonly string[]>([]);
  const played = usePlayed(lines);
  const play = played?.ok === true ? played.value : undefined;
  const balance = Number(play?.keys[0]?.value ?? OPENING_BALANCE);
  const isBroken = play?.isOver === true && balance !== EXPECTED;
  const [verdict, reason] = verdictOf(play, balance);
  const region = useRef<HTMLElement>(null);
  const restart = () => {
    setLines([]);
    region.current?.querySelector('button')?.focus();
  };
  return (
    <section
      ref={region}
      className={styles['race']}
      aria-label="Lost update"
      data-broken={isBroken}
    >
      <div className={styles['code']}>
        <h3>Two deposits run this function</h3>
        <pre>{DEPOSIT_SOURCE}</pre>
      </div>
      {deposits.map((deposit) => {
        const name = capital(deposit.node);
        const left = linesOf(deposit).filter((line) => !lines.includes(line));
        return (
          <div key={name} className={styles['person']}>
            <h3>
              {name} pays in {deposit.amount}
            </h3>
            <ol aria-live="polite">
              {play?.accesses
                .filter(({ run }) => run === deposit.run)
                .map(({ step, operation, value }) => (
                  <li key={step}>
                    <span>{step}</span> {operation === 'get' ? 'read' : 'wrote'}{' '}
                    <b>{Number(value)}</b>
                  </li>
                ))}
            </ol>
            <Button
              variant={left.length === 0 ? 'plain' : 'primary'}
              aria-disabled={left.length === 0}
              onPress={() => setLines([...lines, ...left.slice(0, 1)])}
            >
              {name} {['is done', 'writes', 'reads'][left.length]}
            </Button>
          </div>
        );
      })}
      <div className={styles['balance']}>
        <h3>Balance</h3>
        <strong>{balance}</strong>
      </div>
      <div className={styles['verdict']}>
        {played?.ok === false ? (
          <Notice tone="danger">{played.failure.detail}</Notice>
        ) : (
          <p role="status">
            <b>{verdict}</b> {reason}
          </p>
        )}
        {isBroken && (
          <Button variant="primary" onPress={() => openExample(lostUpdate, 'compare', lines)}>
            See a level that keeps both
          </Button>
        )}
        {play?.isOver === true && (
          <Button onPress={() => openExample(lostUpdate, 'search')}>Try every way</Button>
        )}
        {lines.length > 0 && <Button onPress={restart}>Start again</Button>}
      </div>
    </section>
  );
}
