/**
 * A run of `npm run fuzz`, which also validates responses against the OpenAPI document.
 */
import { expect, test } from '../fixtures/contract-fixture.ts';
import { fuzz } from './fuzz/fuzz.ts';
import { SEED } from './seed.ts';

test('odd requests get answers that fit their schemas, and stall nobody', async ({ ownServer }) => {
  test.slow();
  const findings: string[] = [];
  const report = await fuzz(ownServer, {
    seed: SEED,
    requests: 2_000,
    // Work that takes 200 ms on a quiet machine takes several times as long on a slow and busy one.
    stallMs: 1_000,
    onFinding: (one) => findings.push(one),
  });
  expect(findings).toEqual([]);
  // A server without a token has no people and no named tokens, and a single server refuses to stop.
  expect([...report.unreached]).toEqual([
    'DELETE /api/v1/cluster/machines/{id}',
    'POST /api/v1/tokens',
    'DELETE /api/v1/tokens/{name}',
    'GET /api/v1/events',
    'PUT /api/v1/me/link',
    'PATCH /api/v1/people/{id}',
    'DELETE /api/v1/people/{id}',
  ]);
  expect([...report.statuses.keys()]).toEqual(expect.arrayContaining([200, 400, 404, 413]));
});
