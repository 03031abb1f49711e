// The anomaly schedules S1 to S17: their verdicts at every level, and the generated page.
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { allLevels } from '@stormglass/core';
import { describe, expect, test } from 'vitest';
import { anomalies } from './anomalies.ts';
import type { Verdict } from './anomaly.ts';
import { anomalyMatrix, differences, playAnomaly } from './anomaly-matrix.ts';
import { playSchedule } from './play-schedule.ts';

const page = fileURLToPath(new URL('../../../../docs/reference/levels.md', import.meta.url));

const everywhere = (verdict: Verdict): readonly Verdict[] => allLevels.map(() => verdict);

/** In the order of `allLevels`. */
const expected: Readonly<Record<string, readonly Verdict[]>> = {
  'S1 lost update': ['x', 'x', 'both kept', 'both kept', 'both kept', 'both kept', 'ok (restart)'],
  'S2 non-repeatable read': ['x', 'ok', 'x', 'x', 'x', 'ok', 'ok'],
  'S3 going backwards': ['x', 'ok', 'x', 'x', 'ok', 'ok', 'ok'],
  'S4a photo first': ['x', 'x', 'x', 'ok', 'ok', 'ok', 'ok'],
  'S4b ACL first': ['x', 'x', 'x', 'x', 'x', 'ok (restart)', 'ok (restart)'],
  'S5 reply without its comment': ['x', 'x', 'x', 'ok', 'ok', 'ok', 'ok'],
  'S6a fractured read, second key first': ['x', 'x', 'x', 'ok', 'ok', 'ok', 'ok'],
  'S6b fractured read, first key first': ['x', 'x', 'x', 'ok', 'ok', 'ok', 'ok'],
  'S7 write skew': ['x', 'x', 'x', 'x', 'x', 'x', 'ok (restart)'],
  'S8 own write on the next executor': everywhere('ok'),
  'S9a stale after fail-over': ['x', 'ok', 'x', 'x', 'ok', 'ok', 'UNAV'],
  'S9b fail-over, the session continues': ['x', 'x', 'UNAV', 'UNAV', 'UNAV', 'UNAV', 'UNAV'],
  'S9c fail-over, another session': everywhere('x'),
  'S9d fail-over, the upstream cache died too': [
    'x',
    'ok (restart)',
    'x',
    'x',
    'ok (restart)',
    'ok (restart)',
    'ok (restart)',
  ],
  'S10 concurrent writes': [
    'x',
    'x',
    'both kept',
    'both kept',
    'both kept',
    'both kept',
    'ok (restart)',
  ],
  'S11 clock skew': everywhere('ok'),
  'S12 long fork': ['x', 'x', 'x', 'x', 'x', 'x', 'ok (restart)'],
  'S13 transitive': ['x', 'x', 'x', 'ok', 'ok', 'ok', 'ok'],
  'S14 diamond': ['x', 'ok (restart)', 'x', 'x', 'ok', 'ok (restart)', 'ok (restart)'],
  'S15 retried function': everywhere('ok (restart)'),
  'S16 missed push': everywhere('ok'),
  'S17 swap': everywhere('ok'),
};

describe('anomalies', () => {
  test.each(Object.entries(expected))('%s', async (title, verdicts) => {
    const [number] = title.split(' ');
    const row = await playAnomaly(anomalies.find((anomaly) => anomaly.number === number)!);
    expect([...row.verdicts.values()]).toEqual(verdicts);
    // An explanation exists exactly where the verdicts differ from those of the model.
    expect(row.anomaly.differs !== undefined).toBe(differences(row).length > 0);
  });

  test('no level breaks its own promise in any of them', async () => {
    for (const { number, schedule, clocks } of anomalies) {
      // A disk that goes back in time loses what was acknowledged: no promise survives that.
      if (schedule.includes('restore')) continue;
      for (const level of allLevels) {
        const outcome = await playSchedule(schedule, { level, clocks });
        expect(outcome.violations(), `${number} at ${level}`).toEqual([]);
      }
    }
  });

  test('every schedule is tested', () => {
    const numbers = Object.keys(expected).map((title) => title.split(' ')[0]);
    expect(numbers).toEqual(anomalies.map(({ number }) => number));
  });

  test('the page ends with what playing the schedules gives: otherwise `npm run matrix`', async () => {
    const section = await anomalyMatrix();
    expect(readFileSync(page, 'utf8').slice(-section.length)).toBe(section);
  });
});
