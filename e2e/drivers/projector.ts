/** A presenter's page as a lecture hall sees it. */
import { expect, type Page } from '@playwright/test';

/** The elements whose text is below 20 px as drawn, or is cut off. */
const unreadable = (page: Page) =>
  page.locator('#root *').evaluateAll((elements) =>
    elements.flatMap((element) => {
      if (element.getBoundingClientRect().width <= 1 || element.closest('.visually-hidden'))
        return [];
      const style = element.ownerDocument.defaultView!.getComputedStyle(element);
      const scale =
        'getScreenCTM' in element ? (element as SVGGraphicsElement).getScreenCTM()!.a : 1;
      const hasText = [...element.childNodes].some(({ nodeValue }) => nodeValue?.trim());
      const isSmall = hasText && Number.parseFloat(style.fontSize) * scale < 19.99;
      const excess = Math.max(
        element.scrollHeight - element.clientHeight,
        element.scrollWidth - element.clientWidth,
      );
      return isSmall || (style.overflow !== 'visible' && excess > 1)
        ? element.outerHTML.slice(0, 160)
        : [];
    }),
  );

export const expectReadable = (page: Page) => expect.poll(() => unreadable(page)).toEqual([]);

/** The filled button, which the key that continues takes. */
export const dueButton = (page: Page) => page.locator('footer [data-due="true"]');

/** Waits until the page has its button and has stopped working, and returns what tells its screens apart. */
async function settled(page: Page): Promise<string | undefined> {
  const read = page.evaluate(() => {
    const due = document.querySelector('footer [data-due="true"]');
    if (due === null || document.querySelector('[aria-busy="true"]') !== null) return undefined;
    const query = new URLSearchParams(location.search);
    const dialog = document.querySelector('dialog')?.ariaLabel;
    return [
      location.pathname,
      ...['item', 'step', 'event', 'against'].map((name) => query.get(name)),
      due.textContent,
      dialog,
    ].join(' ');
  });
  // The lecture goes to the studio and back, and a page that is leaving cannot be read.
  return read.catch(() => undefined);
}

/**
 * Presses → until the lecture has ended, and returns the number of presses.
 * @param atScreen is called before each press, with the number of the item and the filled button's words
 */
export async function playLecture(
  page: Page,
  atScreen: (item: number, due: string) => Promise<void>,
): Promise<number> {
  let before: string | undefined;
  for (let presses = 0; ; presses += 1) {
    let now: string | undefined;
    await expect
      .poll(async () => ((now = await settled(page)) ?? before) !== before, {
        intervals: [30],
        // A press may install a DAG and load the whole studio.
        timeout: 90_000,
        message: `the press at "${before}" has an effect`,
      })
      .toBe(true);
    await atScreen(
      Number(new URL(page.url()).searchParams.get('item')),
      (await dueButton(page).textContent())!,
    );
    if (now!.includes('The end')) return presses;
    before = (await settled(page)) ?? now;
    await page.keyboard.press('ArrowRight');
  }
}
