import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { expectMigrationLaws } from '../testkit/migration-laws.ts';
import { migrateRenamedDagFields } from './renamed-dag-fields.ts';

const nodes = [{ id: 'a', function: 'f' }];
const edges = [{ from: 'a', to: 'b' }];
const STORED = [
  { nodes, edges },
  { flowNodes: nodes, edges },
  { waitNodes: nodes, edges },
  { flowNodes: nodes, requiredEdges: edges },
  { waitNodes: nodes, requiredEdges: edges },
];

test.each(STORED)('a DAG has nodes and edges, whatever they were called (%#)', (stored) => {
  expect(migrateRenamedDagFields({ name: 'd', ...stored })).toEqual({ name: 'd', nodes, edges });
});

test('migrating the names twice equals migrating them once', () => {
  expectMigrationLaws(migrateRenamedDagFields, fc.constantFrom(...STORED));
});
