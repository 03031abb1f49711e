import { expect, test } from 'vitest';
import { withLevelOrigin } from './flushing-functions.ts';
import { migrateDefinition } from './stored-definitions.ts';

test.each([
  [{ source: 'await cloud.flush()' }, 'lww'],
  [{ source: 'const { put, flush } = cloud;' }, 'lww'],
  [{ source: '', files: { 'save.js': 'cloud?.flush()' } }, 'lww'],
  [{ source: '', runsAs: 'cloudburst' }, 'lww'],
  [{ source: 'print(1, flush=True); sys.stdout.flush()' }, undefined],
  [{ source: 'await cloud.flush()', consistency: 'causal' }, 'causal'],
])('the stored function %j has the level %s', (stored, level) => {
  expect(Object(migrateDefinition(stored)).consistency).toBe(level);
});

test('a function that is saved without a level is not given one', () => {
  const saved = withLevelOrigin({ source: 'await cloud.flush()' });
  expect(migrateDefinition(saved)).not.toHaveProperty('consistency');
});
