import { expect, test } from 'vitest';
import { type Configure, configure } from '../../base/document/commands/configure.ts';
import { type DagDocument, EMPTY_DOCUMENT, toDagBody } from '../../base/document/document.ts';
import { configureOf, type DagForm, dagFormOf } from './dag-settings.ts';

const edited = (document: DagDocument, change: Partial<DagForm>): DagDocument =>
  configure(document, configureOf({ ...dagFormOf(document), ...change }, document) as Configure);

test('settings are set, kept and removed, and an untouched form changes nothing', () => {
  const set = edited(EMPTY_DOCUMENT, { level: 'causal', timeout: '500', limit: '60' });
  expect(toDagBody(set)).toMatchObject({
    consistency: 'causal',
    timeoutMs: 500,
    objective: { p99Ms: 60 },
  });
  expect(edited(set, {})).toBe(set);
  expect(edited(EMPTY_DOCUMENT, {})).toBe(EMPTY_DOCUMENT);
  expect(toDagBody(edited(set, { timeout: '', limit: '' }))).toEqual({
    ...toDagBody(EMPTY_DOCUMENT),
    consistency: 'causal',
  });
  expect(configureOf({ ...dagFormOf(set), timeout: '0.5' }, set)).toContain('timeout');
});
