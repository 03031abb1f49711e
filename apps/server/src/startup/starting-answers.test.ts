import { pino } from 'pino';
import { expect, test } from 'vitest';
import { Conditions } from '../data/conditions.ts';
import { answersWhileStarting } from './starting-answers.ts';

function setUp(config) {
  const conditions = new Conditions(pino({ level: 'silent' }));
  const answer = answersWhileStarting(config, conditions);
  const ask = (url, headers = {}, waitedMs = 0) => {
    const answered = {};
    const response = {
      req: { headers },
      writeHead: (status) => ((answered.status = status), response),
      end: (text) => (answered.text = text),
    };
    return answer({ url, headers }, response, waitedMs) ? answered : 'waits';
  };
  return { conditions, ask };
}

test('requests wait for a start that nothing holds up, for 15 s', () => {
  const { conditions, ask } = setUp({});
  conditions.set('engine-not-replicated', 'No standby');
  expect([ask('/readyz'), ask('/api/v1/keys/k', {}, 14_999)]).toEqual(['waits', 'waits']);
  expect(ask('/api/v1/keys/k', {}, 15_000)).toMatchObject({ status: 503 });
});

test.each([
  [{ token: 'secret' }, { authorization: 'Bearer secret' }, { authorization: 'Bearer other' }],
  [{ allowedHosts: ['localhost'] }, { host: 'localhost:4600' }, { host: 'example.com' }],
])(
  'a machine with %j that waits is alive, and tells only its owner why',
  (config, owner, other) => {
    const { conditions, ask } = setUp(config);
    conditions.set('engine-unreachable', 'No primary at db1');
    expect(['/healthz', '/readyz', '/api/v1/keys/k'].map((url) => ask(url).status)).toEqual([
      200, 503, 503,
    ]);
    expect(ask('/readyz', owner).text).toContain('db1');
    expect(ask('/readyz', other).text).toContain('engine-unreachable');
    expect(ask('/readyz', other).text).not.toContain('db1');
  },
);
