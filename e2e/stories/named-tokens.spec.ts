/** The owner makes a token for support, who looks and may not act. She forgets a customer, and ends it. */
import { expect, type Page, test } from '@playwright/test';
import * as sdk from '@stormglass/client';
import { ONE_WORKER, ServerProcess } from '../drivers/server-process.ts';

const token = 'a-token-of-sixteen-characters';

async function signIn(page: Page, address: string, secret: string): Promise<void> {
  await page.goto(address);
  await page.getByRole('textbox').fill(secret);
  await page.keyboard.press('Enter');
}

test('a named token reads and is ended, and the owner forgets a key', async ({ page, browser }) => {
  const server = await ServerProcess.start({ env: { ...ONE_WORKER, STORMGLASS_TOKEN: token } });
  const support = await browser.newPage();
  try {
    const { url } = server;
    const owner = sdk.createClient({ url, token });
    await sdk.putKey(owner, 'user:ann', 'Ulmenweg 4');
    await sdk.putFunction(owner, 'load', {
      source: 'export default (cloud) => cloud.get("user:ann")',
    });
    await sdk.putDag(owner, 'refund', {
      nodes: [
        { id: 'load', function: 'load' },
        { id: 'approve', wait: { answer: 'yes-no', prompt: 'Refund?' } },
      ],
      edges: [{ from: 'load', to: 'approve', parameter: 'question' }],
    });
    const { invocation } = await sdk.unwrap(sdk.startDag(owner, 'refund'));

    await signIn(page, `${url}/settings`, token);
    await page.getByTestId('new-token').click();
    await page.getByRole('dialog').getByLabel('Name').fill('support');
    await page.getByRole('button', { name: 'Create' }).click();
    const secret = await page.getByText(/^sgt_/u).innerText();
    await page.getByRole('button', { name: 'Done' }).click();

    await signIn(support, `${url}/d/refund/r/${invocation}`, secret);
    const yes = support.getByRole('button', { name: 'Yes' }).first();
    await expect(yes).toBeDisabled();
    await expect(yes).toHaveAttribute('title', /needs the role operate/u);

    await sdk.cancelInvocation(owner, invocation);
    await page.getByLabel('Keys, one on each line').fill('user:ann');
    await page.getByRole('button', { name: 'Forget…' }).click();
    await expect(page.getByRole('dialog')).toContainText('1 key and 1 run');
    await page.getByRole('dialog').getByRole('button', { name: 'Forget' }).click();
    await expect(page.getByRole('dialog')).toBeHidden();
    expect(await sdk.getInvocation(owner, invocation)).toMatchObject({ problem: { status: 404 } });

    await page.getByRole('button', { name: 'Delete the token support' }).click();
    await page.getByRole('button', { name: 'Delete token' }).click();
    await expect(support.getByText('Who is there?')).toBeVisible();
  } finally {
    await support.close();
    await server.dispose();
  }
});
