/** For texts that go away after some seconds, which a slow machine may spend between two looks. */
import type { Page } from '@playwright/test';
import { expect } from './patient-expect.ts';

declare global {
  /** By selector: the texts that its elements have had, in the order of their first appearance. */
  var briefTexts: Record<string, string[]> | undefined;
}

/** Records the texts of these elements in every document that the page loads from now on. */
export async function recordTexts(page: Page, selector: string): Promise<void> {
  await page.addInitScript((watched) => {
    const texts: string[] = [];
    (globalThis.briefTexts ??= {})[watched] = texts;
    new MutationObserver(() => {
      for (const element of document.querySelectorAll(watched))
        if (!texts.includes(element.textContent) && element.checkVisibility())
          texts.push(element.textContent);
    }).observe(document, { subtree: true, childList: true, characterData: true });
  }, selector);
}

/** The text is shown, or has been since the document was loaded. Needs {@link recordTexts}. */
export async function expectShown(page: Page, selector: string, text: RegExp): Promise<void> {
  await expect
    .poll(() => page.evaluate((watched) => globalThis.briefTexts?.[watched], selector))
    .toContainEqual(expect.stringMatching(text));
}
