import { expect, test } from 'vitest';
import { withNewerFields } from './newer-fields.ts';

const cors = { origins: ['*'] };
const stored = {
  onFailure: { function: 'undo' },
  nodes: [
    { id: 'ask', wait: { cors } },
    { id: 'gone', wait: { cors } },
  ],
  edges: [
    { from: 'a', to: 'b', when: 'result.x', required: true },
    { from: 'a', to: 'b', when: 'result.y' },
    { from: 'a', to: 'c', when: 'result.x', required: true },
  ],
};
const sent = {
  nodes: [
    { id: 'gone', function: 'f' },
    { id: 'ask', wait: { prompt: 'Well?' } },
    { id: 'new', wait: {} },
  ],
  edges: [
    { from: 'a', to: 'b', when: 'result.y' },
    { from: 'a', to: 'b', when: 'result.x' },
    { from: 'a', to: 'c', when: 'result.z' },
  ],
};

test('an older client’s save keeps the newer fields of each node and edge that it has kept', () => {
  expect(withNewerFields(19, sent, stored)).toEqual({
    onFailure: { function: 'undo' },
    nodes: [sent.nodes[0], { id: 'ask', wait: { prompt: 'Well?', cors } }, sent.nodes[2]],
    edges: [sent.edges[0], stored.edges[0], { ...sent.edges[2], required: true }],
  });
});

test('a client that knows a field, or names no version, removes it by leaving it out', () => {
  for (const version of [20, Number.NaN])
    expect(withNewerFields(version, sent, stored)).toEqual(sent);
});

test('a value that an older client sends wins', () => {
  const body = { http: { stream: false } };
  expect(withNewerFields(19, body, { http: { stream: true, rollbackOn5xx: true } })).toEqual({
    http: { stream: false, rollbackOn5xx: true },
  });
});
