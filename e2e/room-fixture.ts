/** Fixtures of a lecture room: a server for a class over plain HTTP, Eva's page, and phones. */
import type { BrowserContext, Page } from '@playwright/test';
import { coldTest, expect } from './cold-fixture.ts';

interface Room {
  /** The teacher's page, just after she has come in by the link that the server printed. */
  readonly eva: Page;
  readonly newPhone: () => Promise<Page>;
}

export const test = coldTest.extend<Room>({
  viewport: { width: 1440, height: 900 },
  serverEnv: {
    STORMGLASS_CLASS: 'yes',
    HOST: '127.0.0.1',
    ALLOWED_HOSTS: 'classroom.test',
    WORKERS: '1',
  },
  baseURL: async ({ ownServer }, use) => {
    await use(`http://classroom.test:${ownServer.port}`);
  },
  eva: async ({ page, ownServer }, use) => {
    await expect.poll(() => ownServer.output).toContain('/join#');
    await page.goto(/\/join#\S+/u.exec(ownServer.output)![0]);
    await page.getByLabel('What shall we call you?').fill('Eva');
    await page.getByLabel('What is the class called?').fill('Distributed systems');
    await page.keyboard.press('Enter');
    await expect(page.getByRole('button', { name: 'Show the code' })).toBeVisible();
    await use(page);
  },
  newPhone: async ({ browser, pageErrors }, use) => {
    const contexts: BrowserContext[] = [];
    await use(async () => {
      const context = await browser.newContext({ viewport: { width: 360, height: 740 } });
      contexts.push(context);
      return (await context.newPage()).on('pageerror', (error) =>
        pageErrors.push(String(error.stack)),
      );
    });
    await Promise.all(contexts.map((context) => context.close()));
  },
});

/** Calls the API with the page's cookie, and throws on a refusal. */
export const callAs = <T>(page: Page, method: string, path: string, body?: unknown): Promise<T> =>
  page.evaluate(
    async ([url, init]) => {
      const response = await fetch(url, {
        ...init,
        headers: { 'content-type': 'application/json' },
      });
      if (!response.ok) throw new Error(await response.text());
      return (await response.json()) as T;
    },
    [`/api/v1${path}`, { method, body: body === undefined ? null : JSON.stringify(body) }] as const,
  );

export async function joinClass(phone: Page, eva: Page, origin = ''): Promise<Page> {
  const [invitation] = await callAs<{ code: string }[]>(eva, 'GET', '/invitations');
  await phone.goto(`${origin}/join#${invitation!.code}`);
  await phone.getByRole('button', { name: 'Join' }).click();
  return phone;
}
