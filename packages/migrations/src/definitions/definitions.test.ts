import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { expectMigrationLaws } from '../testkit/migration-laws.ts';
import { migrateBrowserDraft } from './browser-drafts.ts';
import {
  migrateBody,
  migrateBundle,
  migrateExperiment,
  migrateInvocation,
} from './sent-definitions.ts';
import { migrateDefinition, migrateTrigger } from './stored-definitions.ts';

const some = (fields) => fc.record(fields, { requiredKeys: [] });
const edition = fc.constantFrom(2027, null, 2031);
const definitions = some({
  edition,
  language: fc.constantFrom('python', 'javascript'),
  annotations: fc.constant('ignore'),
  onMismatch: fc.constant('send'),
});
const triggers = some({
  edition,
  dag: fc.constant('d'),
  target: fc.record({ kind: fc.constantFrom('dag', 'function') }),
  http: some({ rollbackOn4xx: fc.boolean(), rollbackOn5xx: fc.boolean() }),
  schedule: fc.constant({ everyMs: 1_000 }),
  failure: some({ status: fc.constant('failed') }),
  open: fc.constantFrom('*', []),
  publicAddress: fc.boolean(),
  decodeCharset: fc.boolean(),
});
const bundles = some({
  stormglass: fc.constantFrom(1, 2),
  edition,
  dag: definitions,
  functions: fc.array(definitions),
  triggers: fc.array(triggers),
  indexes: fc.array(some({ edition })),
});
const drafts = some({
  format: fc.constantFrom(1, 2),
  base: definitions,
  triggers: fc.array(some({ body: triggers })),
});

test.each([
  ['definitions', migrateDefinition, definitions],
  ['triggers', migrateTrigger, triggers],
  ['bodies', migrateBody, triggers],
  ['bundles', migrateBundle, bundles],
  ['experiments', migrateExperiment, bundles],
  ['requests to run', migrateInvocation, some({ draft: bundles })],
  ['drafts in the browser', migrateBrowserDraft, drafts],
])('migrating %s twice equals migrating them once', (_, migrate, records) => {
  expectMigrationLaws(migrate, records);
});

const [dag, fn] = [{ target: { kind: 'dag' } }, { target: { kind: 'function' } }];
const commits = { rollbackOn4xx: false, rollbackOn5xx: false };
const rollsBack = { rollbackOn4xx: true, rollbackOn5xx: true };

test.each([
  [
    { ...dag, http: {} },
    { http: commits, open: 'defaults', publicAddress: true },
  ],
  [
    { ...dag, http: {}, edition: 2027 },
    { http: rollsBack, open: [], publicAddress: true },
  ],
  [
    { ...fn, http: {}, decodeCharset: false },
    { http: commits, publicAddress: true },
  ],
  [
    { ...dag, http: commits, edition: 2027, open: '*', publicAddress: false },
    { http: commits, open: '*', publicAddress: false },
  ],
  [
    { ...dag, schedule: {} },
    { schedule: {}, publicAddress: true },
  ],
  [{ ...dag, key: {}, edition: 2027 }, { key: {} }],
  [{ ...fn, failure: {} }, { failure: { status: 'failed' } }],
  [{ ...fn, failure: {}, edition: 2027 }, { failure: { status: 'any' } }],
])('the stored trigger %j states %j', (stored, stated) => {
  expect(migrateTrigger(stored)).toEqual({ target: stored.target, ...stated });
});

test.each([
  [{ language: 'python' }, 'endpoints'],
  [{ language: 'python', edition: 2027 }, 'convert'],
  [{ language: 'python', edition: 2027, annotations: 'ignore' }, 'ignore'],
  [{ language: 'javascript', edition: 2027 }, undefined],
])('the stored function %j has the annotations %j', (stored, annotations) => {
  expect(migrateDefinition(stored).annotations).toBe(annotations);
});

test("a folder's edition states the rollback of a 4xx, unless an endpoint says otherwise", () => {
  const sent = [{ http: {} }, { http: commits }, { schedule: {} }, { edition: null }];
  expect(migrateBundle({ stormglass: 2, edition: 2027, triggers: sent })).toEqual({
    stormglass: 2,
    triggers: [{ http: { rollbackOn4xx: true } }, ...sent.slice(1)],
  });
});
