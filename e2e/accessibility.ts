/**
 * Accessibility checks with axe.
 */
import { AxeBuilder } from '@axe-core/playwright';
import { expect, type Page } from '@playwright/test';

const WCAG = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa'];

export async function expectAccessible(page: Page, where: string): Promise<void> {
  const { violations } = await new AxeBuilder({ page }).withTags(WCAG).analyze();
  // A chip's size depends on the zoom. WCAG 2.5.8 allows that, because the Reads tab has the same
  // controls at full size.
  const isMark = (rule: string, html: string): boolean =>
    rule === 'target-size' && /data-testid="(?:read|write)-chip"/u.test(html);
  const faults = violations.flatMap(({ id, nodes }) =>
    nodes
      .filter(({ html }) => !isMark(id, html))
      .map((node) => `${id}: ${node.target.join(' ')} ${node.html.slice(0, 160)}`),
  );
  expect(faults, where).toEqual([]);
}
