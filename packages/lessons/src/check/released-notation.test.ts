import { expect, test } from 'vitest';
import { releasedVersionText } from './released-notation.ts';

test.each([
  [{ 'A.1': 1_000_004, 'A.1-2': 1_000_005, 'A.1-28': 1_000_006 }, '{A: 4, A′: 5, A⁽²⁷⁾: 6}'],
  [{ 'A.1': 1_000_004, 'A.2': 2_000_001 }, '{A: 4, A#2: 1000001}'],
  [{ former: 2, 'A.1': 1_000_001 }, '{A: 1, merges before start: 2}'],
  [{ 'api.1': 3, 'api16.1': 1_000_002 }, '{HTTP: 3, HTTP on m2: 2}'],
])('1.3.0 wrote %j as %s', (version, text) => {
  expect(releasedVersionText(version)).toBe(text);
});
