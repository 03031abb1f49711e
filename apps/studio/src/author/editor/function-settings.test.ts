import { expect, test } from 'vitest';
import { functionFormOf, settingsOf } from './function-settings.ts';

test('the form keeps, removes and refuses settings', () => {
  const saved = {
    timeoutMs: 500,
    memoryMb: 16,
    consistency: 'lww',
    objective: { p95Ms: 9 },
    limits: [
      { key: 'a.b', concurrent: 2, whileSuspended: true },
      { runs: 5, perMs: 1_000 },
    ],
    runName: 'order.id',
    needs: ['gpu', 'a'],
    export: 'main',
    form: 'azure' as const,
  };
  const form = functionFormOf(saved);
  expect(settingsOf(form)).toEqual(saved);
  expect({
    ...saved,
    ...(settingsOf({
      ...form,
      timeout: '',
      consistency: 'default',
      limit: '',
      limits: [],
      runName: ' ',
      needs: '',
      export: ' ',
      callForm: 'found',
    }) as object),
  }).toEqual({
    memoryMb: 16,
    needs: [],
  });
  expect(settingsOf({ ...form, timeout: 'long' })).toContain('timeout');
  expect(settingsOf({ ...form, limits: [{ ...form.limits[1], perMs: '' }] })).toContain('period');
  expect(settingsOf({ ...form, memory: '4' })).toContain('memory');
  expect(settingsOf({ ...form, runName: 'order.' })).toContain('order.id');
});
