// Triggers omit keys that downstream functions cannot read (T21). The omitted state must still reach
// the commit and the token, despite message faults and crashes.
import type { ConsistencyLevel } from '@stormglass/core';
import { expect, test } from 'vitest';
import type { Outcome } from './outcome.ts';
import { playAtEveryLevel } from './play-schedule.ts';

/** k depends on m, which C3 has not seen. Only the token carries that dependency. */
const kOverM = `
  warm C3:m
  u@C1 put m=1
  x@C1 get m
  x@C1 put k=v
  init l=1
  warm C2:l`;
const writers = { levels: { u: 'causal', x: 'causal' } } as const;
const laterSteps = `
  e continues d
  e@C3 get m`;

/** Levels at which a continued session must see m. */
const knowsM = (level: ConsistencyLevel): boolean =>
  level === 'multi-key-causal' || level === 'causal' || level === 'causal-cut';
/** Levels where a session that has read k carries m. */
const carriesM = (level: ConsistencyLevel): boolean => knowsM(level) || level === 'repeatable-read';

function expectNothingForgotten(outcome: Outcome, level: ConsistencyLevel): void {
  expect(outcome.failure('d'), level).toBeUndefined();
  expect(outcome.answersSent('d'), level).toBe(1);
  expect(outcome.saw('d', 'k'), level).toEqual(['v']);
  // At other levels the result depends on which updates have reached C3.
  if (knowsM(level)) expect(outcome.saw('e', 'm'), level).toEqual([1]);
  expect(outcome.violations()).toEqual([]);
}

test('[SCHED7] a session that is reported after the sink is waited for', async () => {
  await playAtEveryLevel(
    `${kOverM}
     keep scheduler.session to control
     d.f@C1 argument k
     d.g@C2 argument l &
     wait 50
     mark waiting
     pass scheduler.session to control
     ${laterSteps}`,
    writers,
    (outcome, level) => {
      expect(outcome.wasAnsweredAt('waiting', 'd'), level).toBe(!carriesM(level));
      expect(outcome.attempts('d'), level).toBe(1);
      expectNothingForgotten(outcome, level);
    },
  );
});

test('[SCHED7] a session that is lost on its way makes the attempt run again', async () => {
  await playAtEveryLevel(
    `${kOverM}
     d.f@C1 argument k
     lose C1>control
     d.f@C1 argument other
     heal C1>control
     d.g@C2 argument l
     ${laterSteps}`,
    writers,
    (outcome, level) => {
      expect(outcome.attempts('d'), level).toBe(carriesM(level) ? 2 : 1);
      expectNothingForgotten(outcome, level);
    },
  );
});

test('[SCHED7] a session that is lost with its worker makes the attempt run again immediately', async () => {
  await playAtEveryLevel(
    `${kOverM}
     d.f@C1 argument k
     lose C1>control
     d.f@C1 argument other
     crash C1
     heal C1>control
     d.g@C2 argument l
     ${laterSteps}`,
    writers,
    (outcome, level) => {
      const causes = outcome.simulation.events.flatMap(({ event }) =>
        event.kind === 'invocation.started' && event.invocation === 'd' && event.attempt > 1
          ? [event.cause]
          : [],
      );
      // At causal-cut a lost worker always ends the attempt.
      const lost =
        level === 'causal-cut'
          ? 'The worker C1 was lost.'
          : 'The session state of f was lost with its worker.';
      expect(causes, level).toEqual(carriesM(level) ? [lost] : []);
      expectNothingForgotten(outcome, level);
    },
  );
});

test('[SCHED7] nothing is left out beside a function that may read or write anything', async () => {
  for (const last of ['get l', 'put l=2', 'count n 1']) {
    await playAtEveryLevel(
      `${kOverM}
       d.f@C1 argument k
       d.g@C2 argument l
       d.h@C3 ${last}`,
      writers,
      (outcome) => {
        expect(outcome.messages(({ message }) => message.type === 'scheduler.session')).toEqual([]);
        expect(outcome.violations()).toEqual([]);
      },
    );
  }
});

test('[SCHED7] writes upstream of a trimmed trigger are committed', async () => {
  await playAtEveryLevel(
    `${kOverM}
     d.f@C1 get k
     d.f@C1 put w=1
     d.g@C2 argument l
     d.h@C1 argument w
     r@C3 get w`,
    writers,
    (outcome, level) => {
      expect(outcome.saw('d', 'w'), level).toEqual([1]);
      expect(outcome.saw('r', 'w'), level).toEqual([1]);
      expect(outcome.attempts('d'), level).toBe(1);
      expect(outcome.violations()).toEqual([]);
    },
  );
});

test('[SCHED7] where branches are compared, what one has read is in the trigger of the other', async () => {
  await playAtEveryLevel(
    `u0@C3 put l=old
     warm C1:l
     u@C3 get l
     u@C3 put l=new
     x@C3 get l
     x@C3 put k=v
     shape d: a>j b>j
     d.a@C1 argument l
     d.b@C2 argument k
     d.j@C3 argument other`,
    { levels: { u0: 'causal', u: 'causal', x: 'causal' } },
    (outcome, level) => {
      const started = outcome.simulation.events.flatMap(({ event }) =>
        event.kind === 'function.started' && event.invocation === 'd' && event.node === 'j'
          ? [event.attempt]
          : [],
      );
      // At causal-cut, j never starts with inconsistent inputs.
      expect(started, level).toEqual([level === 'causal-cut' ? 2 : 1]);
      expect(outcome.saw('d', 'l'), level).toEqual([level === 'causal-cut' ? 'new' : 'old']);
      expect(outcome.violations()).toEqual([]);
    },
  );
});
