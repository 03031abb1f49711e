/**
 * The example chat agent is deployed by the command, and used in two browsers. Its model sends
 * nothing after a first chunk until the story lets it.
 */
import type { Page } from '@playwright/test';
import { listInvocations, putOutboundHosts, putSecret, unwrap } from '@stormglass/client';
import { EventEmitter, once } from 'node:events';
import { cpSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expectAccessible } from '../drivers/accessibility.ts';
import { coldTest as test, expect } from '../fixtures/cold-fixture.ts';
import { startCommand, writeFiles } from '../drivers/command-process.ts';

const EXAMPLE = fileURLToPath(new URL('../../examples/chat-agent', import.meta.url));
const { MODEL_KEY, serve } = await import(`${EXAMPLE}/model-service.mjs`);

/** After `hold`, the model waits behind each chunk until `next` or `release`, or stops at `cut`. */
async function startModel() {
  const gate = new EventEmitter();
  let isHeld = false;
  const pause = async () => isHeld && once(gate, 'next');
  const server = serve(0, pause);
  await once(server, 'listening');
  return {
    host: `127.0.0.1:${server.address().port}`,
    hold: () => void (isHeld = true),
    next: () => gate.emit('next'),
    release() {
      isHeld = false;
      gate.emit('next');
    },
    cut() {
      isHeld = false;
      gate.emit('error', new Error('The model has gone.'));
    },
    [Symbol.dispose]: () => server.close().closeAllConnections(),
  };
}

const box = (page: Page) => page.getByLabel('Your message');
const saved = (page: Page) => page.getByRole('log').getByRole('paragraph');
const draft = (page: Page) => page.locator('#draft').getByRole('paragraph').last();

async function say(page: Page, text: string): Promise<void> {
  await box(page).fill(text);
  await box(page).press('Enter');
}

test('a chat streams, takes turns, asks before it orders, and is followed in a second browser', async ({
  api,
  browser,
  page,
  pageErrors,
  studio,
}, testInfo) => {
  using model = await startModel();
  const folder = testInfo.outputPath('chat-agent');
  cpSync(EXAMPLE, folder, { recursive: true });
  const settings = readFileSync(`${folder}/stormglass.json`, 'utf8');
  writeFiles(folder, { 'stormglass.json': settings.replace('127.0.0.1:4800', model.host) });
  await unwrap(putOutboundHosts(api.client, [model.host]));
  await unwrap(putSecret(api.client, 'MODEL_KEY', { value: MODEL_KEY, hosts: [model.host] }));
  using deploy = startCommand(['deploy', folder, '--url', api.url], process.env);
  const { code, stdout, stderr } = await deploy.ended;
  expect(code, stderr).toBe(0);
  const [home] = /http:\/\/[^/]+/u.exec(stdout)!;

  await page.goto(home);
  const address = page.url();
  await using second = await browser.newContext({
    colorScheme: 'dark',
    viewport: { width: 360, height: 640 },
  });
  const phone = await second.newPage();
  phone.on('pageerror', ({ message }) => pageErrors.push(message));
  await phone.goto(address);
  const messages: string[] = [];
  const expectAdded = async (...added: string[]) => {
    messages.push(...added);
    for (const tab of [page, phone]) await expect(saved(tab)).toHaveText(messages);
  };
  const echoOf = (text: string) => [
    `You${text}`,
    `AssistantYou said "${text}". Ask me for prices, or order 2 tea.`,
  ];
  // A turn's change may reach the pages before its run has given up its place.
  const expectIdle = async () => {
    const running = () => unwrap(listInvocations(api.client, { status: 'running' }));
    await expect.poll(running).toMatchObject({ invocations: [] });
    for (const tab of [page, phone])
      await expect(tab.locator('form')).toHaveAttribute('aria-busy', 'false');
  };

  const streamed =
    await test.step('tokens come one by one, and meanwhile the conversation is busy', async () => {
      model.hold();
      const response = page.waitForResponse(/messages$/u);
      await say(page, '<img src=x> & hello');
      await expect(draft(page)).toHaveText('AssistantYou');
      model.next();
      await expect(draft(page)).toHaveText('AssistantYou said');
      await say(phone, 'What does tea cost?');
      await expect(phone.getByRole('alert')).toContainText('busy');
      await expect(box(phone)).toHaveValue('What does tea cost?');
      model.release();
      await expectAdded(...echoOf('<img src=x> & hello'));
      await expect(draft(page)).toHaveCount(0);
      return (await response).headers()['x-invocation-id'];
    });

  await test.step('the refused message is sent again, and a tool answers it', async () => {
    await expectIdle();
    await phone.getByRole('button', { name: 'Send' }).click();
    const prices = 'tea 4 EUR, pot 25 EUR, samovar 480 EUR';
    await expectAdded(
      'YouWhat does tea cost?',
      `Tool${prices}`,
      `AssistantThe shop says: ${prices}`,
    );
  });

  await test.step('a broken stream saves nothing, and its message is answered once', async () => {
    await expectIdle();
    model.hold();
    await say(page, 'Still there?');
    await expect(draft(page)).toHaveText('AssistantYou');
    model.cut();
    await expect(page.getByRole('alert')).toContainText('was interrupted');
    await expectIdle();
    await box(page).press('Enter');
    await expectAdded(...echoOf('Still there?'));
  });

  await test.step('an answer is saved although its page has gone', async () => {
    await expectIdle();
    model.hold();
    await say(page, 'Back soon');
    await expect(draft(page)).toHaveText('AssistantYou');
    await page.reload();
    model.release();
    await expectAdded(...echoOf('Back soon'));
  });

  await test.step('an order waits for its approval, and no message comes between', async () => {
    await expectIdle();
    await say(page, 'Order 2 tea');
    await expectAdded('YouOrder 2 tea');
    await expect(phone.getByRole('group', { name: 'Approval' })).toContainText('2 × tea for 8 EUR');
    await expectIdle();
    await say(page, 'Hello?');
    await expect(page.getByRole('alert')).toContainText('waits for its approval');
    await expectAccessible(phone, 'an approval, dark and narrow');
    await phone.getByRole('button', { name: 'Approve' }).click();
    const ordered = 'Ordered 2 × tea for 8 EUR.';
    await expectAdded(`Tool${ordered}`, `AssistantThe shop says: ${ordered}`);
    const orders = await api.key(`orders/${address.split('/').at(-1)}`);
    expect(orders.value).toEqual([{ item: 'tea', count: 2 }]);
  });

  await test.step('a new conversation has none of that', async () => {
    await phone.getByRole('link', { name: 'New conversation' }).click();
    // Before the new page's script has run, Enter only begins a line.
    await phone.waitForURL(({ href }) => href !== address);
    await expect(saved(phone)).toHaveCount(0);
    await say(phone, 'Hi');
    await expect(saved(phone)).toHaveText(echoOf('Hi'));
  });

  await test.step('the studio shows that the endpoint streams, and how much a run has sent', async () => {
    await page.goto(`/f/turn/r/${streamed}`);
    await studio.selectNode('turn');
    await expect(page.getByText(/^It streamed \d+ B to its caller/u)).toBeVisible();
    await page.getByTestId('run-trigger').getByRole('link').click();
    await expect(page.getByRole('checkbox', { name: 'Stream it' })).toBeChecked();
  });
});
