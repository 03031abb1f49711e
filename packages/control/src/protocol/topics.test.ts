import { readdirSync } from 'node:fs';
import { PROTOCOL_VERSION } from '@stormglass/runtime';
import { fingerprintOf } from '@stormglass/runtime/fingerprint';
import { expect, test } from 'vitest';
import * as z from 'zod';
import { topicsOfTable } from './table-topics.ts';
import { isEncoded, type Payload, type Topic } from './topic.ts';

/**
 * The hash of the topics, keyed by the first protocol version that has it. When a schema changes, raise
 * `PROTOCOL_VERSION` and add a line here. Never change the line of a released version.
 */
const fingerprints: Readonly<Record<number, string>> = {
  21: 'a0a62cec',
  22: '4a8bdf40',
  23: '505e3c36',
  24: '17f2fd34',
  26: 'a6e880f8',
  27: 'bda55185',
  28: 'b7a89666',
  29: '5baa27a2',
  30: '8e5d7e3b',
};

const isTopic = (value: unknown): value is Topic<unknown, unknown> =>
  typeof value === 'object' && value !== null && 'request' in value && 'answer' in value;

/** The topics in a module's exports, at any depth. */
function topicsIn(value: unknown): readonly Topic<unknown, unknown>[] {
  if (isTopic(value)) return [value];
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(topicsIn) : [];
}

const files = readdirSync(import.meta.dirname).filter((file) => file.endsWith('-topics.ts'));
const modules: unknown[] = await Promise.all(files.map((file) => import(`./${file}`)));
const topics = topicsIn([...modules, topicsOfTable('NAME')]).toSorted((a, b) =>
  a.name < b.name ? -1 : 1,
);

const schemasOf = (payload: Payload<unknown>) => (isEncoded(payload) ? payload.schemas : [payload]);

test('the topics between machines are those of this protocol version', () => {
  const schemas = topics.flatMap(({ name, request, answer }) => [
    z.literal(name),
    ...schemasOf(request),
    ...schemasOf(answer),
  ]);
  const since = Math.max(...Object.keys(fingerprints).map(Number));
  expect(fingerprintOf(schemas)).toBe(fingerprints[since]);
  expect(since).toBeLessThanOrEqual(PROTOCOL_VERSION);
});

test('no two topics share a name, and no topic that the last release uses has been removed', () => {
  const byPrefix = Object.groupBy(topics, ({ name }) => name.slice(0, name.indexOf('.')));
  const lines = Object.entries(byPrefix).map(
    ([prefix, all = []]) =>
      `${prefix}: ${all.map(({ name }) => name.slice(prefix.length + 1)).join(' ')}`,
  );
  expect(lines).toEqual([
    'accepted: assign assigned cancel',
    'catalog: former-names',
    'controller: closing',
    'endpoints: needed open',
    'functions: warm',
    'limits: free left placed',
    'log: closed flush offer open',
    'machine-changes: all put',
    'machine: add-worker end end-worker longest-attempt ping prepare-compaction probe refused status use workers',
    'outage-reports: all put',
    'responses: archive archive-request load save save-intent',
    'results: load',
    'runs: cancel closed concern ended failures handle past retry running settle-requests settled starts',
    'scaling: decisions.all decisions.put report samples.all samples.put verdict',
    'table: NAME.change NAME.fetch',
    'telemetry: answered',
    'tokens: used',
  ]);
});
