// Tests the decision for each keyed request. `request-script.ts` explains the scripts.
import type { MismatchRule } from '@stormglass/core';
import { describe, expect, test } from 'vitest';
import { linesOf, playRequests } from '../../testkit/request-script.ts';

function expectPlay(script: string, onMismatch?: MismatchRule): void {
  const lines = linesOf(script);
  expect(playRequests(lines, onMismatch)).toEqual(lines);
}

describe('[JUDGE1] [JUDGE2] each status of an earlier request, against each outcome', () => {
  /** The answers to the earlier request, on both sides of each boundary. */
  const ANSWERS = {
    success: ['200', '299'],
    redirect: ['300', '399', '303 404', '303 500'],
    rejected: ['400', '499', 'forbidden'],
    unknown: ['500', '599', 'lost'],
  };
  /** How the retry uses `key=k0 body=ann`, which the failed run sent. */
  const BEFORE = {
    open: () => [],
    repeated: (answer: string) => [
      `key=k0 body=ann -> ${answer.startsWith('2') ? OWN : `sent, ${answer}`}`,
    ],
    'response reused': () => ['key=k5 body=ann -> gets the response of k0'],
  };
  const NEXT = ['key=k0 body=ann', 'key=k1 body=ann', 'key=k0 body=ben', 'key=k1 body=ben'];
  const [SENT, OWN, DOUBT] = ['sent, 200', 'gets its response', 'sent as after-doubt, 200'];
  const FRESH = 'sent under a new key, 200';
  const [REUSE, MOVED, KEY] = [
    'gets the response of k0',
    'stop: moved of k0',
    'stop: reused-key of k0',
  ];

  // oxfmt-ignore
  const TABLE = [
    // status           outcome     checkpoint  the same   other key  other body  both other
    ['open',            'success',  false,      OWN,       REUSE,     KEY,        SENT],
    ['open',            'success',  true,       OWN,       REUSE,     KEY,        SENT],
    ['open',            'redirect', false,      SENT,      MOVED,     KEY,        SENT],
    ['open',            'redirect', true,       SENT,      MOVED,     KEY,        SENT],
    ['open',            'rejected', false,      SENT,      SENT,      SENT,       SENT],
    ['open',            'rejected', true,       SENT,      SENT,      SENT,       SENT],
    ['open',            'unknown',  false,      SENT,      MOVED,     KEY,        SENT],
    ['open',            'unknown',  true,       SENT,      MOVED,     KEY,        SENT],
    ['repeated',        'success',  false,      SENT,      SENT,      SENT,       SENT],
    ['repeated',        'success',  true,       SENT,      SENT,      SENT,       SENT],
    ['repeated',        'redirect', false,      SENT,      SENT,      SENT,       SENT],
    ['repeated',        'redirect', true,       SENT,      SENT,      SENT,       SENT],
    ['repeated',        'rejected', false,      SENT,      SENT,      SENT,       SENT],
    ['repeated',        'rejected', true,       SENT,      SENT,      SENT,       SENT],
    ['repeated',        'unknown',  false,      SENT,      DOUBT,     SENT,       SENT],
    ['repeated',        'unknown',  true,       SENT,      DOUBT,     SENT,       SENT],
    ['response reused', 'success',  false,      'restart', SENT,      KEY,        SENT],
    ['response reused', 'success',  true,       FRESH,     SENT,      KEY,        SENT],
  ] as const;

  test.each(TABLE)('%s, %s, behind a checkpoint: %s', (status, outcome, isBehind, ...results) => {
    for (const answer of ANSWERS[outcome]) {
      const before = [
        `key=k0 body=ann -> sent, ${answer}`,
        'retry',
        ...BEFORE[status](answer),
        ...(isBehind ? ['checkpoint'] : []),
      ];
      for (const [at, next] of NEXT.entries())
        expectPlay([...before, `${next} -> ${results[at]}`].join('\n'));
    }
  });
});

test.each(
  Object.entries({
    'a restart is judged like a retry': `
    key=k0 body=ann -> sent, 201
    restart
    key=k0 body=ben -> stop: reused-key of k0`,
    'a repeat of a request that has reused a response gets that response too': `
    key=k0 body=ann -> sent, 201
    retry
    key=ann body=ann -> gets the response of k0
    key=ann body=ann -> gets the response of k0
    checkpoint
    key=ann body=ann -> gets the response of k0
    end -> no mark`,
    'a request whose response another call has committed is sent once, under a new key': `
    key=k0 body=ben by=a/pay retried=a -> sent, 201
    try a~1
    key=k1 body=ben by=b -> gets the response of k0
    checkpoint in=a
    key=k0 body=ben by=a~1/pay retried=a -> sent under a new key, 201
    retry
    key=k0 body=ben by=a~1/pay retried=a -> gets the response of a new key
    end -> no mark`,
    'it keeps its key if a retry has replaced that other call': `
    key=ann body=ann -> sent, 201
    retry
    key=k1 body=ann by=order/pay retried=order -> gets the response of ann
    checkpoint in=order
    key=ann body=ann by=order~1/pay retried=order -> gets its response
    end -> no mark`,
    'it stops the run if its key is in no header that can be replaced': `
    key=k0 body=ben by=a custom-header -> sent, 201
    retry
    key=k1 body=ben by=b custom-header -> gets the response of k0
    checkpoint
    key=k0 body=ben by=a custom-header -> stop: reused-key of k0`,
    "a node's retry opens a committed request only for its own later try": `
    key=k0 body=tea by=a/pay retried=a -> sent, 201
    checkpoint in=a
    try a~1
    key=k1 body=tea by=b -> sent, 201
    checkpoint in=a
    key=k2 body=tea by=c -> sent, 201
    key=k3 body=tea by=a~1/pay retried=a -> gets the response of k0
    end -> no mark`,
    'so a committed reuse still holds for a call outside that retry': `
    key=k0 body=tea by=b -> sent, 201
    retry
    key=k1 body=tea by=a/pay retried=a -> gets the response of k0
    checkpoint in=a
    try a~1
    key=k0 body=tea by=b -> sent under a new key, 201
    end -> no mark`,
    'a retry with --send keeps the new key of a request': `
    key=k0 body=tea by=a -> sent, 201
    retry
    key=k1 body=tea by=b -> gets the response of k0
    checkpoint
    retry send
    key=k0 body=tea by=a -> sent under a new key, 201
    end -> no mark`,
    'the request that has caused a restart by a wrong reuse replaces no other': `
    key=k1 body=charge -> sent, 201
    key=k1 body=letter to=mail.example -> sent, 201
    retry
    key=k0 body=charge -> gets the response of k1
    key=k0 body=letter to=mail.example -> gets the response of k1
    key=k1 body=charge -> restart
    restart
    key=k0 body=charge -> sent, 201`,
    'a committed reuse holds while a later try of its call has the response again': `
    key=k0 body=tea by=a/pay retried=a -> sent, 201
    try a~1
    key=k1 body=tea by=b/pay retried=b -> gets the response of k0
    checkpoint in=b
    key=k1 body=tea by=b~1/pay retried=b -> gets the response of k0
    key=k0 body=tea by=a~1/pay retried=a -> sent under a new key, 201
    end -> no mark`,
    'also if that call has no key, and has committed the response twice': `
    key=k0 body=tea by=b -> sent, 201
    retry
    body=tea by=a/pay retried=a -> gets the response of k0
    checkpoint in=a
    body=tea by=a~1/pay retried=a -> gets the response of k0
    checkpoint in=a
    key=k0 body=tea by=b -> sent under a new key, 201
    end -> no mark`,
    'a reuse whose writes were dropped leaves the response to its request': `
    key=k0 body=tea by=a/pay retried=a -> sent, 201
    checkpoint in=a
    key=k3 body=tea by=a~1/x retried=a dropped -> gets the response of k0
    checkpoint in=a
    key=k0 body=tea by=a~1/pay retried=a -> gets its response
    end -> no mark`,
    'a reopened request stays open for its call after the node is renamed': `
    body=tea by=a/pay retried=a -> sent, 201
    checkpoint in=a
    try a~1
    checkpoint in=a
    body=tea by=c~1/pay retried=c was=a/pay -> gets the response of #1`,
    'a restart for a wrong reuse does not let another call replace its request': `
    key=k1 body=ten by=c -> sent, 201
    retry
    key=k2 body=five by=a -> sent, 201
    key=k0 body=ten by=b -> gets the response of k1
    key=k1 body=ten by=c -> restart
    restart
    key=k3 body=ten by=a -> stop: replaced of k2`,
    'a request whose repeat the service has rejected for good does not stop an equal one': `
    key=k0 body=tea by=a -> sent, lost
    key=k0 body=tea by=a -> sent, 402
    retry
    key=k1 body=tea by=b -> sent, 201
    end -> no mark`,
    'a call that gets the kept response ends the doubt of an unanswered repeat': `
    key=k0 body=tea by=a -> sent, 201
    retry send
    key=k0 body=tea by=a -> sent, lost
    retry
    key=k0 body=tea by=a -> gets its response
    checkpoint
    key=k1 body=tea by=b -> sent, 201
    end -> no mark`,
    'but not if that call does not commit': `
    key=k0 body=tea by=a/pay retried=a -> sent, 201
    key=k0 body=tea by=a/pay retried=a -> sent, lost
    checkpoint in=a
    key=k0 body=tea by=a~1/pay retried=a -> gets its response
    restart
    key=k1 body=tea by=a/again retried=a -> sent as after-doubt, 201
    end -> after-doubt`,
    'the rejection of a repeat without a key says nothing about a request with one': `
    key=k0 body=tea by=a -> sent, lost
    retry
    body=tea by=a -> sent as after-doubt, 422
    retry
    key=ann body=tea by=a -> stop: moved of k0`,
    "a key of the author's is never replaced, since other runs may use it too": `
    key=ann body=tea by=a -> sent, 201
    retry
    key=x body=tea by=b -> gets the response of ann
    checkpoint
    key=ann body=tea by=a -> stop: reused-key of ann`,
    'a request keeps its new key in a later try around both calls': `
    key=k0 body=tea by=o/a retried=o -> sent, 201
    retry
    key=k1 body=tea by=o/b retried=o -> gets the response of k0
    checkpoint in=o
    key=k0 body=tea by=o/a retried=o -> sent under a new key, 429
    key=k0 body=tea by=o~1/a retried=o -> sent under a new key as moved, 201
    key=k1 body=tea by=o~1/b retried=o -> gets the response of k0`,
    'two own keys are two requests': `
    key=t1 body=refund -> sent, 201
    key=t2 body=refund -> sent, lost
    retry
    key=t3 body=refund -> sent, 201
    key=t2 body=refund -> sent, lost
    key=t4 body=refund -> sent, 201`,
    "but the response under a call's key serves the own key that replaces it": `
    key=k0 body=ann -> sent, 201
    retry
    key=ann body=ann -> gets the response of k0`,
    'equal items with drawn keys each get the response of their own call': `
    key=x body=tea by=pay[0] -> sent, 201
    key=y body=tea by=pay[1] -> sent, 201
    retry
    key=z body=tea by=pay[1] -> gets the response of y
    key=w body=tea by=pay[0] -> gets the response of x`,
    'of equal requests, one with a response is reused before one without is sent again': `
    key=x body=tea by=a -> sent, lost
    key=y body=tea by=b -> sent as after-doubt, 201
    retry
    key=z body=tea by=c -> gets the response of y
    key=w body=tea by=d -> sent under x, 201`,
    'after a wrong reuse the last candidate is taken, and then none': `
    key=x body=tea by=a -> sent, 201
    key=y body=tea by=b -> sent, 201
    key=z body=tea by=c -> sent, 201
    retry
    key=new body=tea -> gets the response of x
    key=x body=tea -> restart
    restart
    key=new body=tea -> gets the response of z
    key=x body=tea -> gets its response
    key=y body=tea -> gets its response
    key=z body=tea -> restart
    restart
    key=new body=tea -> sent, 201`,
    'a response that may name its key is not reused': `
    key=k0 body=ann shown -> sent, 201
    retry
    key=k1 body=ann shown -> stop: moved of k0`,
    'nor is a response under a reused key, which may belong to the other request': `
    key=ann body=5 -> sent, 201
    retry
    key=ann body=7 -> sent as reused-key, 201
    retry
    key=x body=7 -> stop: moved of ann`,
    'an own key may go with corrected content, and marks the run': `
    key=ann body=5 -> sent, 201
    retry
    key=ann body=7 -> sent as reused-key, 201
    end -> reused-key, open`,
    'that mark goes if the earlier request comes too': `
    key=ann body=5 -> sent, 201
    retry
    key=ann body=7 -> sent as reused-key, 201
    key=ann body=5 -> gets its response
    end -> no mark`,
    'a request that was taken for another is taken for it again': `
    key=ann body=5 -> sent, 201
    retry
    key=ann body=7 -> sent as reused-key, 201
    retry
    key=ann body=7 -> sent as reused-key, 201`,
    'an own key whose content has come under another key depends on a position': `
    key=first body=ann -> sent, 201
    retry
    key=x body=ann -> gets the response of first
    key=first body=ben -> stop: reused-key of first`,
    'a rejected request is a repeat of itself, though an equal one is open': `
    key=k0 body=tea -> sent, 402
    key=k1 body=tea -> sent, 201
    retry
    key=k0 body=tea -> sent as moved, 201
    key=k1 body=tea -> gets its response
    end -> no mark`,
    'but not under a key that has gone with another request since': `
    key=k0 body=tea -> sent, 402
    key=k1 body=tea -> sent, 201
    retry
    key=k0 body=ann -> sent, 201
    retry
    key=k0 body=tea -> stop: reused-key of k0`,
    'a request that its call has corrected may be rejected again': `
    key=k0 body=wrong -> sent, 400
    key=k0 body=ann -> sent, 201
    retry
    key=k0 body=wrong -> sent as reused-key, 400
    key=k0 body=ann -> gets its response
    end -> no mark`,
    'one that only a later run has corrected may not': `
    key=k0 body=wrong -> sent, 400
    retry
    key=k0 body=ann -> sent, 201
    retry
    key=k0 body=wrong -> stop: reused-key of k0`,
    'a corrected request that was carried out after all is an ordinary one': `
    key=k0 body=wrong -> sent, 400
    key=k0 body=ann -> sent, 201
    key=k0 body=wrong -> sent, 201
    retry
    key=k0 body=wrong -> gets its response`,
    "a node's next try reuses a response": `
    key=x body=ann retried=pay -> sent, 201
    try pay~1
    key=y body=ann by=pay~1 -> gets the response of x`,
    'after an error, its new random key gives way to the first one': `
    key=x body=ann retried=pay -> sent, 500
    try pay~1
    key=y body=ann by=pay~1 -> sent under x, 500
    key=y body=ann by=pay~1 -> sent under x, 201
    end -> no mark`,
    'a random key that a restart draws again does not go with other content': `
    key=x body=ann -> sent, lost
    restart
    key=x body=ben -> stop: reused-key of x`,
    'the nth equal request without a key gets the nth response, and further ones are sent': `
    body=tea -> sent, 201
    body=tea -> sent, 201
    retry
    body=tea -> gets the response of #1
    body=tea -> gets the response of #2
    body=tea -> sent, 201
    end -> no mark`,
    'so does one whose item has moved, or which has since been given a key': `
    body=ann by=pay[0] -> sent, 201
    body=ben by=pay[1] -> sent, 201
    retry
    body=cy by=pay[0] -> sent, 201
    body=ann by=pay[1] -> gets the response of #1
    key=ben body=ben by=pay[2] -> gets the response of #2
    end -> no mark`,
    'a further round is a new request, also behind a checkpoint': `
    body=tea by=pay[0] -> sent, 201
    body=tea by=pay[1] -> sent, 201
    checkpoint
    body=tea by=pay[2] -> sent, 201`,
    'a request without a key that took effect is not sent again for lack of its response': `
    body=tea -> sent, 303
    retry
    body=tea -> stop: moved`,
    'after a 500 it is sent again, and marks the run': `
    body=tea -> sent, 500
    try pay~1
    body=tea by=pay~1 -> sent as after-doubt, 201
    end -> after-doubt`,
    'but not after a 503, or once the service has said that it has no such thing': `
    body=tea -> sent, 503
    body=cake after=/cake -> sent, 500
    retry
    body=tea -> sent, 201
    GET /cake 404
    body=cake after=/cake -> sent, 201
    end -> no mark`,
    'a restarted call sends nothing in place of an answered request': `
    body=at-1 -> sent, 201
    key=inv-1 body=5 by=bill -> sent, 201
    restart
    body=at-2 -> stop: replaced
    body=mail by=other -> sent, 201
    restart
    key=inv-2 body=5 by=bill -> stop: replaced of inv-1`,
    'it continues once it has repeated that request': `
    body=pay -> sent, 201
    restart
    body=pay replays=1 -> replay
    body=mail -> sent, 201
    end -> no mark`,
    "but it may not take another call's key": `
    key=k0 body=ann retried=pay -> sent, 500
    try pay~1
    key=k1 body=ann by=pay~1 -> stop: moved of k0`,
    'a checkpoint inside a node with retry keeps its requests for the next try': `
    key=k0 body=ann by=order/pay retried=order -> sent, 201
    checkpoint in=order
    try order~1
    key=k0 body=ben by=order~1/pay -> stop: reused-key of k0`,
    'an equal request beside one that is in flight is another thing': `
    key=k0 body=tea -> sent, …
    key=k1 body=tea -> sent, 201`,
    'a rejection does not undo what the service has done': `
    key=k0 body=ann -> sent, 201
    key=k0 body=ann -> sent, 429
    key=k1 body=ann -> sent as after-doubt, 201`,
    "if the failed run's requests are unknown, only own keys are sent": `
    retry blind
    key=ann body=ann -> sent, 201
    body=cy -> stop: unknown
    key=k0 body=ben -> stop: unknown`,
  }),
)('[JUDGE1] [JUDGE2] [JUDGE3] %s', (_, script) => expectPlay(script));

test.each(
  Object.entries({
    moved: `
    key=k0 body=ann -> sent, 201
    retry
    key=k1 body=ann -> sent as moved, 201
    end -> moved, open`,
    'a reused key': `
    key=k0 body=ann -> sent, 201
    retry
    key=k0 body=ben -> sent as reused-key, 201
    end -> reused-key, open`,
    'unknown requests': `
    retry blind
    key=k0 body=ann -> sent as unknown, 201
    end -> unknown`,
    'a repeat after doubt counts before a move, which a later request could clear': `
    key=k0 body=tea -> sent, 201
    retry
    key=k1 body=tea -> sent as moved, lost
    key=k2 body=tea -> sent as after-doubt, 201`,
  }),
)('[JUDGE5] with "send", what would stop is sent and marked: %s', (_, script) =>
  expectPlay(script, 'send'),
);

test.each(
  Object.entries({
    'although it had moved too': `
    key=k0 body=ann -> sent, 201
    key=k1 body=ben -> sent, 201
    retry send
    key=k0 body=ben -> sent as reused-key, 201
    retry
    key=k0 body=ben -> stop: reused-key of k0`,
    'although it repeated a request in doubt too': `
    key=k0 body=ann -> sent, 201
    key=k1 body=ben -> sent, 201
    retry send
    key=k2 body=ben -> sent as moved, lost
    key=k0 body=ben -> sent as reused-key, 201
    retry
    key=k0 body=ben -> stop: reused-key of k0`,
    'although its call had once corrected it': `
    key=k0 body=ben -> sent, 400
    key=k0 body=ann -> sent, 201
    key=k1 body=ben -> sent, 201
    retry
    key=k0 body=ben -> sent as reused-key, 201
    retry
    key=k0 body=ben -> stop: reused-key of k0`,
    'although a checkpoint has committed it': `
    key=k0 body=ann by=order/pay retried=order -> sent, 201
    retry send
    key=k0 body=ben by=order/pay retried=order -> sent as reused-key, 201
    checkpoint in=order
    retry
    try order~1
    key=k0 body=ben by=order~1/pay retried=order -> stop: reused-key of k0`,
    'and no random key gives way to that key': `
    key=k0 body=ann -> sent, 201
    key=k1 body=ben -> sent, 201
    retry send
    key=k0 body=ben -> sent as reused-key, 201
    retry
    key=k1 body=ben -> gets its response
    key=x body=ben -> stop: moved of k0`,
  }),
)('[JUDGE1] a request that was sent under the key of another stops a retry, %s', (_, script) =>
  expectPlay(script),
);

test.each(
  Object.entries({
    'without a key': `
    retry send
    body=tea -> sent, 201
    retry
    body=tea -> gets the response of #1
    end -> no mark`,
    'the later one, if a request without a key took effect twice': `
    body=tea -> sent, 201
    retry send
    body=tea -> sent, 201
    retry
    body=tea -> gets the response of #2`,
    'under the same key, a random key or a moved one': `
    retry send
    key=ann body=ann -> sent, 201
    key=x body=ben -> sent, 201
    key=k0 body=cy -> sent, 201
    retry
    key=ann body=ann -> gets its response
    key=y body=ben -> gets the response of x
    key=k1 body=cy -> gets the response of k0
    end -> no mark`,
    'but not under a call key that an unknown request may have had': `
    retry blind send
    key=k0 body=ann -> sent as unknown, 201
    body=tea -> sent as unknown, 201
    retry
    body=tea -> gets the response of #2
    key=ann body=ann -> stop: moved of k0
    restart
    key=x body=ann -> stop: moved of k0`,
  }),
)('[JUDGE2] a retry gets the responses of a run with "send": %s', (_, script) =>
  expectPlay(script),
);
