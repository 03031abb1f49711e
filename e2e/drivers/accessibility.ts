/**
 * Accessibility checks with axe, which is loaded once for each document and runs inside the page. Frames
 * are left out: the only one, the Lab's sandbox, is never shown. A check is slow, so only one story
 * checks each screen or dialog.
 */
import { expect, type Page } from '@playwright/test';
import type Axe from 'axe-core';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { idle } from './idle.ts';

declare const axe: typeof Axe;

const WCAG = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa'];
/** The only rules that a theme can break. */
const COLOUR_RULES = ['color-contrast', 'link-in-text-block'];

const AXE_FILE = createRequire(import.meta.url).resolve('axe-core/axe.min.js');

/** A page under traffic never rests, so its last check stands. */
const CHECKS_MAX = 3;

async function check(page: Page, rules: string[]) {
  // A script tag would be refused by the page's security policy.
  if (await page.evaluate(() => !('axe' in globalThis))) {
    await page.evaluate(`${readFileSync(AXE_FILE, 'utf8')};undefined`);
  }
  return page.evaluate(async (runOnly) => {
    const options: Axe.RunOptions = { runOnly, resultTypes: ['violations'], iframes: false };
    let hasChanged = false;
    const changes = new MutationObserver(() => (hasChanged = true));
    changes.observe(document.body, { subtree: true, childList: true, attributes: true });
    // React Aria keeps past announcements for seven seconds, also of a button that has gone since.
    const { violations } = await axe.run({ exclude: '[data-live-announcer]' }, options);
    changes.disconnect();
    return { violations, hasChanged };
  }, rules);
}

function faultsOf(violations: readonly Axe.Result[]): string[] {
  // The size of a node's value and marks depends on the zoom. WCAG 2.5.8 allows that: the panel has
  // the same at full size.
  const isMark = (rule: string, html: string): boolean =>
    rule === 'target-size' && /data-testid="(?:access-marks|value-of-)/u.test(html);
  return violations.flatMap(({ id, nodes }) =>
    nodes
      .filter(({ html }) => !isMark(id, html))
      .map((node) => `${id}: ${node.target.join(' ')} ${node.html.slice(0, 160)}`),
  );
}

/**
 * The page continues while axe works. If a button is enabled meanwhile, axe mixes what it knows of the old
 * state with the new one, so faults of a page that has changed are looked for again.
 */
export async function expectAccessible(page: Page, where: string, rules = WCAG): Promise<void> {
  await idle(page);
  let faults: string[] = [];
  for (let checks = 0; checks < CHECKS_MAX; checks += 1) {
    const { violations, hasChanged } = await check(page, rules);
    faults = faultsOf(violations);
    if (faults.length === 0 || !hasChanged) break;
  }
  expect(faults, where).toEqual([]);
}

/** For a page that follows the system's theme. */
export async function expectAccessibleInBothThemes(page: Page, where: string): Promise<void> {
  for (const colorScheme of ['dark', 'light'] as const) {
    await page.emulateMedia({ colorScheme });
    await expect(page.locator('html')).toHaveAttribute('data-theme', colorScheme);
    await expectAccessible(
      page,
      `${where}, ${colorScheme}`,
      colorScheme === 'dark' ? COLOUR_RULES : WCAG,
    );
  }
}
