import type { Page } from '@playwright/test';
import { expect } from './patient-expect.ts';

const pushAddress = (page: Page, address: string) =>
  page.evaluate((to) => {
    history.pushState(null, '', to);
    dispatchEvent(new PopStateEvent('popstate'));
  }, address);

/**
 * Goes to a screen of the studio or the Lab as Back and Forward do, which costs a fraction of loading the
 * page again. It passes an empty screen, so that no assertion is satisfied by the screen before. An address
 * that begins with `./` stays in the page's space.
 */
export async function switchTo(page: Page, address: string): Promise<void> {
  if (page.url() === 'about:blank') {
    await page.goto(address);
    return;
  }
  const [space = ''] = /^\/s\/[^/]+/u.exec(new URL(page.url()).pathname) ?? [];
  await pushAddress(page, `${space}/nowhere`);
  await expect(page.getByText('There is nothing at this address')).toBeVisible();
  await pushAddress(page, address.replace(/^\./u, space));
}
