import { expect, test } from 'vitest';
import { matchBlocks } from './blocks.ts';

test.each([
  ['dedupe', 'Only if new'],
  ['duplicates', 'Only if new'],
  ['page', 'Read all pages'],
  ['changed', 'Only new items'],
  ['ttl', 'Expires after'],
  ['switch', 'If'],
  ['merge', 'Count'],
  ['count', 'Count'],
  ['http', 'HTTP request'],
  ['schedule', 'Schedule'],
  ['Slack', 'HTTP request'],
  ['form', 'Endpoint'],
  ['webhook', 'Endpoint'],
  ['sum', 'Sum, smallest or largest'],
  ['loop', 'For each'],
  ['filter', 'For each'],
  ['approval', 'Wait'],
  ['appro', 'Wait'],
  ['delay', 'Wait for a time'],
  ['put', 'Put a key'],
  ['add', 'Add to a number'],
  ['add set', 'Add to a set'],
  ['if', 'If'],
  ['delete', 'Delete a key'],
  ['inc', undefined],
  ['formatDate', undefined],
])('the search for %s begins with %s', (text, title) => {
  expect(matchBlocks(text)[0]?.title).toBe(title);
});

test('each entry has its own id, and settings are listed only by a search', () => {
  const all = matchBlocks('');
  expect(new Set(all.map(({ id }) => id)).size).toBe(all.length);
  expect(all.map(({ title }) => title)).not.toContain('Only if new');
});
