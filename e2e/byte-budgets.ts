/**
 * How many bytes each page may load. A budget is a tenth over what the page weighed when it was set.
 * `playwright test --grep @bytes` prints today's weights.
 */
import { expect } from '@playwright/test';

const budgets = {
  /** The gzipped scripts that a direct link to a DAG needs before it renders. */
  'first script': 300_000,
  /** On the wire: the page of a DAG with a hundred runs, with headers, data and stream. */
  'DAG page': 581_000,
  /** On the wire: the page that an invitation opens. */
  'join page': 20_700,
  /** On the wire: all that a phone loads from joining to the end of a lesson. */
  'lesson on a phone': 330_000,
};

export function expectWithinBudget(page: keyof typeof budgets, bytes: number): void {
  process.stdout.write(`${page}: ${bytes} bytes of ${budgets[page]}\n`);
  expect(bytes, `the bytes of the ${page} are counted`).toBeGreaterThan(budgets[page] / 2);
  expect(bytes, `the budget of the ${page}`).toBeLessThanOrEqual(budgets[page]);
}
