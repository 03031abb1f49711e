// Which requests need attention. `request-script.ts` explains the scripts.
import { describe, expect, test } from 'vitest';
import type { GivenOutcomes } from '../../protocol/values/given.ts';
import { linesOf, playRequests } from '../../testkit/request-script.ts';
import { UnfinishedCalls } from './unfinished-calls.ts';

function expectPlay(script: string): void {
  const lines = linesOf(script);
  expect(playRequests(lines)).toEqual(lines);
}

const [NONE, TAKEN, UNSURE, OPEN] = ['no mark', 'uncommitted', 'unanswered', 'open'];

describe('[JUDGE5] each outcome, against each disposition of its call', () => {
  // oxfmt-ignore
  const TABLE = [
    // outcomes                                 committed  dropped  cancelled  not in the retry
    [['200', '299', '300', '399', '303 200'],   NONE,      TAKEN,   TAKEN,     OPEN],
    [['303 400', '303 404', '303 503'],         TAKEN,     TAKEN,   TAKEN,     OPEN],
    [['400', '409', '429', '499', 'forbidden'], NONE,      NONE,    NONE,      NONE],
    [['500', '502', '504', '599'],              UNSURE,    UNSURE,  UNSURE,    OPEN],
    [['503'],                                   NONE,      NONE,    NONE,      OPEN],
    [['lost', '…'],                             UNSURE,    UNSURE,  UNSURE,    OPEN],
  ] as const;

  test.each(TABLE)('%s', (answers, committed, dropped, cancelled, absent) => {
    for (const answer of answers) {
      const [kept, failed] = ['', ' dropped'].map(
        (disposition) => `key=a body=a${disposition} -> sent, ${answer}`,
      );
      for (const script of [
        `${kept}\n end -> ${committed}`,
        `${kept}\n checkpoint -> ${committed}\n end -> ${committed}`,
        `${failed}\n end -> ${dropped}`,
        `${failed}\n checkpoint -> ${dropped}\n end -> ${dropped}`,
        `${kept}\n cancel -> ${cancelled}`,
        `${kept}\n retry\n end -> ${absent}`,
        `${kept}\n restart\n checkpoint passed=pay -> ${absent}\n end -> ${absent}`,
      ])
        expectPlay(script);
    }
  });
});

describe('[JUDGE6] a repeat under the same key, after a call that has been dropped', () => {
  // oxfmt-ignore
  const TABLE = [
    // first  repeat                                      committed  dropped
    ['lost',  ['200'],                                    NONE,      TAKEN],
    ['lost',  ['400', '402', '404', '422'],               NONE,      NONE],
    ['lost',  ['409'],                                    NONE,      UNSURE],
    ['lost',  ['500'],                                    UNSURE,    UNSURE],
    ['lost',  ['401', '403', '408', '425', '429', '503'], UNSURE,    UNSURE],
    ['lost',  ['lost', 'forbidden'],                      UNSURE,    UNSURE],
    ['200',   ['200', '402', '409'],                      NONE,      TAKEN],
    ['200',   ['429', '500', '503', 'lost'],              TAKEN,     TAKEN],
    ['503',   ['503', '429', 'forbidden'],                NONE,      NONE],
    ['503',   ['lost'],                                   UNSURE,    UNSURE],
    ['402',   ['503'],                                    NONE,      NONE],
  ] as const;

  test.each(TABLE)('%s, then %s', (first, repeats, committed, dropped) => {
    for (const repeat of repeats)
      for (const between of [[], ['checkpoint']]) {
        const start = [`key=a body=a dropped -> sent, ${first}`, ...between];
        const ends = ['', ' dropped'].map((disposition) =>
          playRequests([...start, `key=a body=a${disposition} -> sent, ${repeat}`, 'end -> ?'])
            .at(-1)
            ?.replace('withdrawn', NONE),
        );
        expect([repeat, ...ends]).toEqual([repeat, `end -> ${committed}`, `end -> ${dropped}`]);
      }
  });
});

test.each(
  Object.entries({
    'each round that pays under a new key and fails is told': `
    key=k0 body=ann by=pay[0] dropped -> sent, 201
    key=k1 body=ann by=pay[1] dropped -> sent, 201
    key=k2 body=ann by=pay[2] -> sent, 201
    end -> uncommitted, uncommitted`,
    'a later committed repeat withdraws the entry, once': `
    key=ann body=ann by=pay[0] dropped -> sent, lost
    checkpoint -> unanswered
    key=ann body=ann by=pay[1] -> sent, 201
    checkpoint -> withdrawn
    end -> no mark`,
    'a request is told only when its call cannot come again': `
    key=ann body=ann -> sent, 201
    restart
    checkpoint -> no mark
    checkpoint passed=pay -> open
    checkpoint -> open`,
    "nor while a node's retry around it continues": `
    key=ann body=ann by=order/pay retried=order dropped -> sent, 201
    checkpoint in=order -> no mark
    checkpoint passed=order -> uncommitted`,
    "a committed request stays accounted for if a node's retry does not make it again": `
    key=ann body=ann by=order/pay retried=order -> sent, 201
    checkpoint in=order
    try order~1
    checkpoint in=order
    end -> no mark`,
    'a cancellation leaves alone what a checkpoint has committed': `
    key=ann body=ann -> sent, 201
    checkpoint
    key=ben body=ben -> sent, 201
    cancel -> uncommitted`,
    'a repeat of a committed request needs no action, whatever becomes of its call': `
    key=ann body=ann -> sent, 201
    checkpoint
    checkpoint
    key=ann body=ann dropped -> sent, lost
    retry
    end -> no mark`,
    'a committed error does not account for a later success': `
    key=ann body=ann -> sent, 500
    key=ann body=ann dropped -> sent, 201
    end -> uncommitted`,
    'nor does it across a checkpoint': `
    key=ann body=ann -> sent, 409
    checkpoint
    key=ann body=ann dropped -> sent, 201
    end -> uncommitted`,
    'a 503 that a round has handled needs no action, also under a new key': `
    key=k0 body=ann by=pay[0] dropped -> sent, 503
    checkpoint -> no mark
    key=k1 body=ann by=pay[1] -> sent as after-doubt, 201
    end -> no mark`,
    'a 500 does, even if its call was committed': `
    key=k0 body=ann by=pay[0] -> sent, 500
    key=k1 body=ann by=pay[1] -> sent as after-doubt, 201
    checkpoint -> after-doubt, unanswered
    retry -> after-doubt, unanswered
    end -> after-doubt, unanswered`,
    'a harmless host gives no mark': `
    key=k0 body=hi to=llm dropped -> sent, lost
    key=k1 body=hi to=llm -> sent as after-doubt, 200
    key=k2 body=ann dropped -> sent, 201
    end -> uncommitted`,
    'a retry that asks first, and sends nothing, has accounted for the request': `
    key=ann body=ann after=/ann -> sent, lost
    retry
    GET /ann
    end -> no mark`,
    'so has a committed call that asks after a handled failure': `
    key=ann body=ann after=/ann dropped -> sent, lost
    checkpoint -> unanswered
    GET /ann
    end -> withdrawn`,
    'but not one that is dropped too': `
    key=ann body=ann after=/ann dropped -> sent, lost
    GET /ann dropped
    end -> unanswered`,
    "nor one that is dropped in a later try of a node's retry": `
    key=ann body=ann after=/ann dropped -> sent, 201
    try pay~1
    GET /ann dropped
    end -> open`,
    'nor one whose run has failed since': `
    key=ann body=ann after=/ann -> sent, 201
    retry
    GET /ann
    retry
    end -> open`,
    'nor one that asks before the last sending': `
    key=ann body=ann after=/ann dropped -> sent, lost
    GET /ann
    key=ann body=ann after=/ann dropped -> sent, lost
    end -> unanswered`,
    'nor one that then sends another request in its place': `
    key=k0 body=ann after=/rates by=pay[0] dropped -> sent, 201
    GET /rates
    key=k1 body=ann after=/rates by=pay[1] -> sent, 201
    checkpoint -> uncommitted
    GET /rates
    end -> uncommitted`,
    'likewise in a retry': `
    key=a body=1 after=/rates -> sent, 201
    retry
    GET /rates
    key=b body=2 after=/rates -> sent, 201
    checkpoint passed=pay -> open
    end -> open`,
    'one committed lookup accounts for all the open requests that it has led up to': `
    key=ann body=ann after=/all dropped -> sent, 201
    key=ben body=ben after=/all dropped -> sent, lost
    try pay~1
    GET /all
    checkpoint passed=pay -> no mark
    end -> no mark`,
    'a lookup that leads up to another request is not about the first, even if that is declined': `
    key=ann body=ann after=/rates by=pay[0] dropped -> sent, 201
    GET /rates
    key=ben body=ben after=/rates by=pay[1] -> sent, 402
    checkpoint -> uncommitted
    GET /rates
    end -> uncommitted`,
    'a decline before the request does not take its lookup': `
    key=visa body=visa after=/ann by=pay[0] -> sent, 402
    GET /ann
    key=amex body=amex after=/ann by=pay[1] dropped -> sent, lost
    GET /ann
    end -> no mark`,
    'without receipts, the calls of the last attempt count': `
    key=ann body=ann -> sent, 201
    restart
    key=ann body=ann replays=1 -> replay
    end without-receipts -> no mark`,
    'but not if it has failed': `
    key=ann body=ann -> sent, 201
    retry without-receipts -> uncommitted
    end -> open`,
    'a recorded response under the same key, or a drawn one, accounts for its request': `
    key=t1 body=refund -> sent, 201
    key=x body=mail -> sent, 201
    restart
    key=t1 body=refund replays=1 -> replay
    key=y body=mail replays=2 -> replay
    end -> no mark`,
    "a recorded response under another call's key marks the run": `
    key=k0 body=tea -> sent, 201
    restart
    key=k1 body=tea replays=1 -> replay
    end -> reused-key`,
    'a response under another key needs no action if the key is random': `
    key=x body=refund -> sent, 201
    retry
    key=y body=refund -> gets the response of x
    end -> no mark`,
  }),
)('[JUDGE5] [JUDGE6] %s', (_, script) => expectPlay(script));

describe('[JUDGE7] a request that was sent beside an equal open one, before a checkpoint', () => {
  const START = `
    key=k2 body=tea -> sent, 201
    retry
    key=k3 body=tea -> sent as moved, 201
    checkpoint -> moved`;

  test.each(
    Object.entries({
      'needs no action once a later segment has made the open one too': `
      checkpoint -> moved
      key=k2 body=tea -> sent, 201
      checkpoint -> withdrawn
      end -> no mark`,
      'is withdrawn together with each other such request': `
      key=k4 body=tea -> sent as moved, 201
      checkpoint -> moved, moved
      key=k2 body=tea -> sent, 201
      end -> withdrawn, withdrawn`,
      'stays if the open one never comes': `
      end -> moved, open`,
      'stays for a retry if the segment that made the open one has failed': `
      key=k2 body=tea -> sent, 201
      retry
      end -> moved, open`,
      'does not hide a finding of the same host that nothing can clear': `
      key=k0 body=cake -> sent, 500
      key=k1 body=cake -> sent as after-doubt, 201
      checkpoint
      key=k2 body=tea -> sent, 201
      checkpoint
      end -> after-doubt, unanswered`,
    }),
  )('%s', (_, script) => {
    const lines = linesOf(START + script);
    expect(playRequests(lines, 'send')).toEqual(lines);
  });
});

test('a checkpoint tells which calls, rounds and items have ended', () => {
  const checkpoint: GivenOutcomes = new Map([
    ['first', { status: 'skipped' }],
    ['loop:round', { status: 'returned', value: '2' }],
    ['loop[2]/pay', { status: 'returned' }],
    ['loop[2]/reply', { status: 'waiting', untilMs: 0 }],
    ['all:done', { status: 'returned', value: '{"ranges":[[1,3]],"parts":[],"length":0}' }],
  ]);
  const calls = new UnfinishedCalls(checkpoint);
  const passed = ['first/pay[0]', 'loop[1]/ship', 'loop[2]/pay', 'all[1]', 'all[2]/pay'];
  const ahead = ['last', 'loop[2]/reply', 'loop[2]/ship', 'loop[3]/pay', 'all[0]', 'all[3]'];
  expect([...passed, ...ahead].filter((path) => calls.isPassed(path))).toEqual(passed);
});
