/** In every second of the start page's replay, the drawn vectors are consistent with each other. */
import { dagTraffic } from '@stormglass/contract';
import { expect, test } from 'vitest';
import { Router } from 'wouter';
import { FittedVector } from '../../base/clock-glyph/FittedVector.tsx';
import { checkDrawing, columnsAhead } from '../../base/clock-glyph/testkit/check-drawing.ts';
import { VersionTable } from '../../base/clock-glyph/VersionTable.tsx';
import recording from './shop-recording.jsonl?raw';
import { floorsOfTraffic } from './traffic-floors.tsx';
import { worstLossOf } from './updates.ts';
import { versionGroupsOf } from './version-groups.tsx';

// The first line is the DAG.
const seconds = recording
  .trim()
  .split('\n')
  .slice(1)
  .map((line) => dagTraffic.parse(JSON.parse(line)));

test('no entry of a copy falls', () => {
  const drawn = seconds.map((traffic, second) => {
    const { caches, store } = floorsOfTraffic(traffic, worstLossOf(traffic)?.listed, false);
    const vectors = [...caches.flatMap(({ held }) => held), ...store].map(
      ({ version }, at) => version && <FittedVector key={at} {...version} />,
    );
    const { copies } = checkDrawing(<>{vectors}</>, `second ${second}`);
    return new Map(copies.map(({ holder, row }) => [holder, row]));
  });
  for (const [second, copies] of drawn.entries()) {
    expect([...copies.keys()], `second ${second}`).toContain('store');
    for (const [holder, row] of copies) {
      const before = drawn[second - 1]?.get(holder) ?? {};
      expect(columnsAhead(before, row), `${holder} in second ${second}`).toEqual([]);
    }
  }
});

test('the verdicts and joins of the recorded keys follow from their rows', () => {
  const checked = seconds.flatMap(({ keys }, second) =>
    keys.flatMap((key) => {
      const table = (
        <Router ssrPath="/">
          <VersionTable title={key.key} groups={versionGroupsOf(key)} />
        </Router>
      );
      return checkDrawing(table, `${key.key} in second ${second}`).checked;
    }),
  );
  expect(checked).toEqual(expect.arrayContaining(['concurrent', 'covers', 'join', 'put']));
});
