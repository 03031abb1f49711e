/**
 * The size budget for the JavaScript that a direct link to a DAG loads before it renders.
 */
import { readFileSync, readdirSync } from 'node:fs';
import { basename } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';
import { expect, test } from '@playwright/test';
import { expectWithinBudget } from '../fixtures/byte-budgets.ts';

const DIST = fileURLToPath(new URL('../../apps/studio/dist/', import.meta.url));

const textOf = (chunk: string): string => readFileSync(`${DIST}assets/${chunk}`, 'utf8');

/** The chunks that a chunk cannot start without. */
const importsOf = (chunk: string): readonly string[] =>
  [...textOf(chunk).matchAll(/(?:from|import)\s?["'`]\.\/(?<name>[\w.-]+\.js)["'`]/gu)].map(
    (match) => match.groups?.['name'] ?? '',
  );

function closureOf(chunks: readonly string[]): ReadonlySet<string> {
  const found = new Set(chunks);
  // The loop also visits the chunks that it adds.
  for (const chunk of found) for (const name of importsOf(chunk)) found.add(name);
  return found;
}

test('the first script of a direct link is within its budget @bytes', () => {
  const page = readFileSync(`${DIST}index.html`, 'utf8');
  const entries = [...page.matchAll(/assets\/[\w.-]+\.js/gu)].map(([path]) => basename(path));
  const [editor] = readdirSync(`${DIST}assets`).filter((name) =>
    /^EditorScreen-.*\.js$/u.test(name),
  );
  const chunks = closureOf([...entries, editor!]);
  expect(chunks.size, 'imports are followed').toBeGreaterThan(entries.length + 1);
  const bytes = [...chunks].map((chunk) => gzipSync(textOf(chunk)).length);
  expectWithinBudget(
    'first script',
    bytes.reduce((sum, size) => sum + size, 0),
  );
});
