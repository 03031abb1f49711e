import { expect, test } from 'vitest';
import { readPasted } from './read-pasted.ts';

const NODES = '"nodes": [{"id": "a", "function": "f"}]';

test('a byte order mark is dropped', () => {
  expect(readPasted(`\uFEFF{${NODES}}`).kind).toBe('dag');
});

test.each([
  [`{\n${NODES},}`, /line 2.*comma/u],
  [`{\n// mine\n${NODES}}`, /comment/u],
  [`\`\`\`json\n{${NODES}}\n\`\`\``, /Markdown/u],
  ['{\0"\0n\0', /UTF-16/u],
  ['{"nodes": [{"name": "Start"}], "connections": {}}', /n8n/u],
  ['[{"id": "1", "wires": []}]', /Node-RED/u],
  ['{"StartAt": "a", "States": {}}', /Step Functions/u],
  ['{"nodes": []}', /no "nodes"/u],
  ['{"nodes": [{"id": "a"}]}', /\/nodes\/0\/function/u],
  [`{${NODES}, "links": []}`, /no field \/links/u],
  [`{${NODES}, "timeoutMs": 1e400}`, /beyond/u],
])('%j is refused with %s', (text, reason) => {
  expect(readPasted(text)).toEqual({ kind: 'refused', reason: expect.stringMatching(reason) });
});
