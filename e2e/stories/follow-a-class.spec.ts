/** A teacher invites a class and leads it through a lesson and a run, also over a bad network. */
import { openLabExample } from '../drivers/play-driver.ts';
import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import jsQR from 'jsqr';
import { expectAccessible } from '../drivers/accessibility.ts';
import { startBadWifi } from '../drivers/bad-wifi.ts';
import { expectLegible } from '../drivers/legibility.ts';
import { callAs, joinClass, test } from '../fixtures/room-fixture.ts';
import { expect } from '../fixtures/studio-fixture.ts';
import { expectWithinBudget } from '../fixtures/byte-budgets.ts';

const CAMERA_PX = 150;

const button = (page: Page, name: string) => page.getByRole('button', { name }).last();
const pill = (page: Page) => page.getByTestId('class-pill');
const notice = (page: Page) => page.getByRole('region', { name: 'Class', exact: true });
const leadTo = (eva: Page, step: number) =>
  callAs(eva, 'PUT', '/lead', { lesson: { id: 'a-causal-cut', step } });

/** Reads the QR code from a small picture of the screen. */
async function scan(page: Page): Promise<string> {
  const png = await page.getByRole('img', { name: 'QR code' }).screenshot();
  const pixels = await page.evaluate(
    async ([base64, size]) => {
      const bytes = Uint8Array.from(atob(base64), (letter) => letter.charCodeAt(0));
      const canvas = new OffscreenCanvas(size, size).getContext('2d')!;
      canvas.drawImage(await createImageBitmap(new Blob([bytes])), 0, 0, size, size);
      return canvas.getImageData(0, 0, size, size).data.join();
    },
    [png.toString('base64'), CAMERA_PX] as const,
  );
  return jsQR.default(Uint8ClampedArray.from(pixels.split(','), Number), CAMERA_PX, CAMERA_PX)!
    .data;
}

test('a class comes in from the wall, is managed, and is closed @bytes', async ({
  eva,
  newPhone,
}) => {
  await eva.keyboard.press('i');
  const link = await scan(eva);
  const code = await eva.getByText(/^[A-Z]{4}-\d{4}$/u).innerText();
  const tern = await newPhone();
  await tern.goto(link);
  await expect(tern.getByRole('main')).toContainText('Eva invites you toDistributed systems');
  const bytes = await tern.evaluate(() =>
    performance
      .getEntries()
      .reduce(
        (sum, entry) => sum + (entry instanceof PerformanceResourceTiming ? entry.transferSize : 0),
        0,
      ),
  );
  expectWithinBudget('join page', bytes);
  await expectAccessible(tern, 'join');
  await tern.keyboard.type('Tern\n');
  await expect(eva.getByRole('dialog')).toContainText('1 here');
  await eva.keyboard.press('i');
  await button(eva, 'Invite').click();
  await eva.getByRole('combobox', { name: 'Places' }).selectOption('1');

  const gull = await newPhone();
  await gull.goto('/');
  const field = gull.getByLabel('Code or token');
  await field.fill('QQQQ-0000');
  await field.press('Enter');
  await expect(field).toHaveAccessibleDescription(/^This code is not recognized/u);
  await field.fill(code.toLowerCase());
  await field.press('Enter');
  await expect(field).toHaveAccessibleDescription(/taken. Ask Eva for another place/u);
  await button(eva, 'One more place').click();
  await expect(eva.getByRole('combobox', { name: 'Places' })).toHaveValue('2');
  await field.press('Enter');
  await expect(gull.getByText('Eva and 1 other wait for you in')).toBeVisible();
  await gull.keyboard.type('Rude\n');

  await button(tern, 'Tern').click();
  await button(tern, 'Change my name').click();
  await tern.getByLabel('What shall we call you?').fill('<b>Skua');
  await tern.keyboard.press('Enter');
  await expect(button(tern, '<b>Skua')).toBeFocused();
  await expect(eva.getByRole('dialog')).not.toContainText(/Tern|Skua/u);
  await eva.getByRole('combobox', { name: 'Places' }).selectOption('200');
  await button(eva, 'Show names').click();
  await eva.getByLabel('Role of <b>Skua').selectOption('Edit');
  await expect.poll(() => callAs(tern, 'GET', '/me')).toMatchObject({ role: 'edit' });
  await expectAccessible(eva, 'invite');
  await button(eva, 'Rename Rude').click();
  await eva.keyboard.type('Gull\n');
  await expect(button(gull, 'Gull')).toBeVisible();
  await button(eva, 'Ask to leave: Gull').click();
  await expect(notice(gull)).toContainText('You are no longer in the class.');

  await button(eva, 'End this invitation').click();
  await button(eva, 'End it').click();
  await expect(button(eva, 'Make a new invitation')).toBeVisible();
  await gull.goto(link);
  await expect(field).toHaveAccessibleDescription(/^This invitation ended at \d\d:\d\d/u);
  await eva.getByRole('radio', { name: 'Present' }).check();
  await expect(button(eva, 'Copy the link')).toBeVisible();
  await expect(eva.getByRole('img', { name: 'QR code' })).toBeHidden();

  await leadTo(eva, 2);
  await tern.goto(link);
  await expect(pill(tern)).toHaveText('With Eva');
  await eva.goto('/s/class');
  await button(eva, 'Invite').click();
  await button(eva, 'Close the class').click();
  const download = eva.waitForEvent('download');
  await button(eva, 'Save the export first').click();
  expect(await readFile(await (await download).path(), 'utf8')).toContain('Skua');
  await button(eva, 'Delete and close').click();
  await expect(notice(tern)).toContainText('The class is over. Keep this lesson?Save as a file');
  await expect(eva.getByRole('dialog', { name: 'The class is closed' })).toBeVisible();
  await expect(eva).toHaveURL('/learn');
  await gull.goto('/join');
  await expect(gull.getByRole('main')).toContainText('No invitation is open now.');
});

test('a phone comes late, goes aside, and loses the network', async ({ eva, newPhone, room }) => {
  const wifi = await startBadWifi(room.port);
  await leadTo(eva, 5);
  const phone = await joinClass(await newPhone(), eva, `http://classroom.test:${wifi.port}`);
  await expect(notice(phone)).toContainText('You are at step 5.');
  await button(phone, 'Steps 1 to 4 in two minutes').click();
  await expect(pill(phone)).toHaveText('Back to Eva');
  const { id } = await callAs<{ id: string }>(eva, 'POST', '/questions', {
    lesson: 'a-causal-cut',
    step: 5,
  });
  await expect(phone.locator('[aria-live]')).toContainText('Eva asks something.');
  await phone.keyboard.press('Tab');
  await phone.keyboard.press('Enter');
  await expect(pill(phone)).toHaveText('With Eva');

  // The answer cannot leave until the page has been loaded again.
  await phone.route('**/mine', (route) => route.abort());
  await phone.getByRole('radio').nth(1).check();
  wifi.turnOff();
  await expect(pill(phone)).toHaveText('On my own');
  await expect(notice(phone)).toContainText('Your answer is sent later.');
  await leadTo(eva, 4);
  wifi.turnOn();
  await expect(phone).toHaveURL(/step=4/u);
  await expect(pill(phone)).toHaveText('With Eva');
  await phone.reload();
  await phone.unroute('**/mine');
  await expect
    .poll(() => callAs(phone, 'GET', `/questions/${id}`))
    .toMatchObject({ answered: 1, mine: 1 });
  wifi.close();
});

test('a phone follows from a lesson through a run of three versions ago', async ({
  eva,
  newPhone,
}) => {
  await leadTo(eva, 1);
  const phone = await joinClass(await newPhone(), eva);
  await callAs(eva, 'POST', '/examples/composition/install', {});
  const { invocation } = await callAs<{ invocation: string }>(
    eva,
    'POST',
    '/dags/composition/invocations',
    { arguments: { increment: { x: 4 } } },
  );
  await eva.goto(`/d/composition/r/${invocation}?t=0`);
  await expect(eva.getByTestId('step-code')).toBeVisible();
  await eva.keyboard.press('Shift+P');
  await expect(eva.getByText('The class cannot follow this run.')).toBeVisible();
  await expect(phone).toHaveURL(/learn/u);
  await button(eva, 'Run a copy in the class space').click();
  await button(eva, 'Copy and run').click();
  await expect(phone).toHaveURL(/\/s\/class\/d\/composition\/r\//u);

  for (const power of [3, 4, 5]) {
    await callAs(eva, 'PUT', '/spaces/class/functions/square', {
      source: `export default (x) => x ** ${power}`,
    });
    await callAs(eva, 'PUT', '/spaces/class/dags/composition', {
      nodes: [{ id: `power${power}`, function: 'square' }],
      edges: [],
    });
  }
  await Promise.all([eva.reload(), phone.reload()]);
  await expect(eva.getByText('1 of 1 with you')).toBeVisible();
  await eva.getByTestId('step-node-square').click();
  await expect(eva.getByTestId('step-code')).toContainText('square v1');
  await button(eva, 'Hide the code').click();
  await expect(phone.getByTestId('step-code')).toBeHidden();
  await button(eva, 'Show the code').click();
  await expect(phone.getByTestId('step-code')).toContainText('export default');
  const expectSameView = async () => {
    for (const part of ['step-number', 'step-sentence'])
      await expect(phone.getByTestId(part)).toHaveText(
        (await eva.getByTestId(part).textContent())!,
      );
    for (const part of ['h2', '[data-line]'])
      await expect(phone.getByTestId('step-code').locator(part)).toHaveText(
        await eva.getByTestId('step-code').locator(part).allTextContents(),
      );
  };
  await expectSameView();
  await expect(phone.getByTestId('step-node-increment')).toBeInViewport();
  await expect(phone.getByTestId('step-code')).toBeInViewport();
  await eva.setViewportSize({ width: 1280, height: 720 });
  for (const text of [
    eva.getByTestId('step-code').locator('code').first(),
    eva.getByTestId('step-sentence'),
  ])
    await expect
      .poll(() =>
        text.evaluate(
          (node) =>
            Number.parseFloat(node.ownerDocument.defaultView!.getComputedStyle(node).fontSize) *
            node.currentCSSZoom,
        ),
      )
      .toBeGreaterThanOrEqual(20);
  for (const move of await phone.getByRole('group', { name: 'Moves' }).getByRole('button').all()) {
    const { width, height } = (await move.boundingBox())!;
    expect(Math.min(width, height)).toBeGreaterThanOrEqual(44);
  }
  await phone.keyboard.press('Home');
  await expect(pill(phone)).toHaveText('Back to Eva');
  await eva.keyboard.press('ArrowRight');
  await expect(eva.getByText('0 of 1 with you')).toBeVisible();
  await expect(phone.getByTestId('step-number')).toContainText('Step 1 of');
  await phone.keyboard.press('g');
  await expectSameView();

  await eva.keyboard.press('q');
  await eva.keyboard.type('Is it 25?\n');
  await phone.getByRole('radio', { name: 'No' }).check();
  await expect(eva.getByText('1 of 1.')).toBeVisible();
  await expectAccessible(phone, 'a question in a run');
  const asked = await eva.getByTestId('step-number').innerText();
  await eva.keyboard.press('ArrowLeft');
  await eva.keyboard.press('PageDown');
  await expect(phone.getByRole('radio', { name: '2 No 1' })).toBeChecked();
  await expect(phone.getByRole('radio', { name: '2 No 1' })).toBeFocused();
  await expect(eva.getByTestId('step-number')).toHaveText(asked);
  for (const [key, name] of [
    ['b', 'Blank'],
    ['i', 'Invitation'],
  ] as const) {
    await eva.keyboard.press(key);
    await expect(eva.getByRole('dialog', { name })).toBeVisible();
    await eva.keyboard.press(key);
    await expect(eva.getByRole('dialog')).toBeHidden();
  }
  await eva.keyboard.press('ArrowRight');
  await expect(phone.getByRole('radiogroup')).toBeHidden();

  await eva.goto('/learn/a-cache-hit?step=2&present=1');
  await expect(phone).toHaveURL(/\/learn\/a-cache-hit\?step=2/u);
  await expect(pill(phone)).toHaveText('With Eva');
});

test('a class sees a conflict whole, and follows into the Lab', async ({ eva, newPhone }) => {
  const phone = await joinClass(await newPhone(), eva);
  await eva.setViewportSize({ width: 1280, height: 720 });
  await callAs(eva, 'POST', '/spaces/class/examples/timeline/install', {});
  const { examples } = await callAs<{ examples: { id: string; arguments: object }[] }>(
    eva,
    'GET',
    '/examples',
  );
  const { invocation } = await callAs<{ invocation: string }>(
    eva,
    'POST',
    '/spaces/class/dags/timeline/invocations',
    {
      arguments: examples.find(({ id }) => id === 'timeline')!.arguments,
      consistency: 'causal',
    },
  );
  await eva.goto(`/s/class/d/timeline/r/${invocation}?t=0&key=posts:ann&present=1`);
  await expect(eva.getByText('1 of 1 with you')).toBeVisible();
  await eva.getByTestId('step-node-compare').click();
  for (const page of [eva, phone]) {
    await expect(page.getByTestId('step-verdict')).toContainText('Concurrent');
    await expectLegible(page, 'a led conflict');
  }
  await expect(eva.getByTestId('step-verdict')).toBeInViewport({ ratio: 1 });
  await expect(eva.getByTestId('step-tracks')).toBeInViewport({ ratio: 0.99 });
  await eva.keyboard.press('y');
  await expect(phone.getByTestId('read-rule').locator('[aria-current]')).toBeVisible();

  // The address bar leaves no chance to pause the lead.
  await eva.goto('/lab');
  await expect(pill(phone)).toHaveText('Eva is away', { timeout: 30_000 });
  await openLabExample(eva, 'Timeline');
  await expect(button(eva, 'Let phone get')).toBeVisible();
  await eva.keyboard.press('Shift+P');
  await expect(phone.getByText('This Lab brings somebody else’s code.')).toBeVisible();
  await expect(pill(phone)).toHaveText('With Eva');
  await eva.keyboard.press('1');
  await expect(eva.getByTestId('step-number')).toHaveText(/^Step 1\b/u);
  await expect(phone.getByTestId('step-sentence'), 'nothing runs without consent').toBeHidden();
  await button(phone, 'Start').click();
  await expect(phone.getByTestId('step-number')).toHaveText(/^Step 1\b/u);
  await eva.keyboard.press('1');
  await expect(phone.getByTestId('step-number')).toHaveText(/^Step 2\b/u);
  await expect(phone.getByTestId('step-sentence')).toHaveText(
    await eva.getByTestId('step-sentence').innerText(),
  );
  await expect(pill(phone)).toHaveText('With Eva');
  for (const page of [eva, phone]) await expectLegible(page, 'a led Lab');

  await phone.keyboard.press('Home');
  await expect(pill(phone)).toHaveText('Back to Eva');
  await pill(phone).click();
  await expect(phone.getByTestId('step-number')).toHaveText(/^Step 2\b/u);
  await eva.keyboard.press('Escape');
  await expect(pill(phone)).toBeHidden();
});

test('pages renew the cookie, close a replaced question, and drop leavers from the wall', async ({
  eva,
  newPhone,
}) => {
  const tern = await joinClass(await newPhone(), eva);
  const { id } = await callAs<{ id: string }>(eva, 'POST', '/questions', {
    lesson: 'a-cache-hit',
    step: 5,
  });
  await eva.goto('/learn/a-causal-cut?step=5&present=1');
  await expect(pill(tern)).toContainText('With Eva');

  const [invitation] = await callAs<{ id: string; until: string }[]>(eva, 'GET', '/invitations');
  const untilMs = Date.parse(invitation!.until) + 3_600_000;
  await callAs(eva, 'PATCH', `/invitations/${invitation!.id}`, { until: new Date(untilMs) });
  await expect
    .poll(async () => (await tern.context().cookies())[0]?.expires)
    .toBeCloseTo(untilMs / 1_000, -2);

  await eva.keyboard.press('q');
  await expect
    .poll(() => callAs(eva, 'GET', `/questions/${id}`))
    .toMatchObject({ status: 'closed' });

  await callAs(tern, 'PUT', '/lessons/a-causal-cut/mine', {
    solution: 'level lww',
    verdict: 'broken',
  });
  for (const key of ['r', 'w']) await eva.keyboard.press(key);
  const prompt = eva.getByText('Why might somebody choose this one?').first();
  await expect(prompt).toBeVisible();
  await tern.evaluate(() => fetch('/api/v1/me', { method: 'DELETE' }));
  await expect(eva.getByRole('heading', { name: 'What you could try' })).toBeVisible();
});

test('codes are typed late or again, and an uploaded lesson opens', async ({ eva, newPhone }) => {
  await test.step('a follower types a code for Edit, and stays the same person', async () => {
    const phone = await joinClass(await newPhone(), eva);
    await phone.waitForURL('/learn');
    const { person, name } = await callAs<{ person: string; name: string }>(phone, 'GET', '/me');
    await expect(notice(phone)).toContainText('You are in.');
    await button(eva, 'Invite').click();
    await eva.getByRole('radio', { name: 'Edit' }).check();
    await button(eva, 'Show it big').click();
    await expect(eva.getByRole('dialog')).toContainText('This code gives Edit');
    const code = await eva.getByText(/^[A-Z]{4}-\d{4}$/u).innerText();
    await button(phone, name).click();
    await button(phone, 'Type a new code').click();
    await phone.getByLabel('The code on the wall').fill(code.toLowerCase().replace('-', ' '));
    await phone.keyboard.press('Enter');
    await expect(phone.getByText('Your class sees this name.')).toBeVisible();
    await button(phone, 'Join').click();
    await phone.waitForURL('/learn');
    expect(await callAs(phone, 'GET', '/me')).toMatchObject({ person, name, role: 'edit' });
    await expect(notice(phone)).toContainText('You are in.');
  });

  await test.step('a code that ends while the name is typed leads back to the field for a code', async () => {
    type Invitation = { id: string; code: string };
    const invite = () => callAs<Invitation>(eva, 'POST', '/invitations', { role: 'edit' });
    const first = await invite();
    const phone = await newPhone();
    await phone.goto(`/join#${first.code}`);
    await expect(phone.getByLabel('What shall we call you?')).toBeVisible();
    await callAs(eva, 'PATCH', `/invitations/${first.id}`, { until: new Date(0).toISOString() });
    await button(phone, 'Join').click();
    const field = phone.getByLabel('Code or token');
    await expect(field).toHaveAccessibleDescription(/Ask for a new code/u);
    await field.fill((await invite()).code);
    await field.press('Enter');
    await button(phone, 'Join').click();
    await expect(phone).not.toHaveURL(/join/u);
  });

  await test.step('a lesson that was uploaded under another id opens', async () => {
    const text = await readFile(
      new URL('../../lessons/04-the-lost-passenger.md', import.meta.url),
      'utf8',
    );
    await callAs(eva, 'PUT', '/lessons/own', { text: text.replace('Two gangways', 'Two doors') });
    await eva.goto('/learn/own');
    await expect(eva.getByRole('main')).toContainText('Two doors');
  });
});

/** The phone's tap waits for Eva's, and both run in one batch. */
async function buyTwice(eva: Page, phone: Page): Promise<void> {
  const buy = async (round: number) => {
    await button(phone, 'Buy').click();
    await expect(eva.getByRole('list', { name: 'In progress' }).getByRole('listitem')).toHaveCount(
      1,
    );
    await callAs(eva, 'PUT', `/class/rounds/${round}/mine`);
  };
  const stock = () => callAs(eva, 'GET', '/spaces/class/keys/shop:stock:tea');
  const headline = eva.getByRole('heading', { level: 1 });
  await eva.getByRole('link', { name: 'Everybody buys a tea' }).click();
  await button(eva, 'Open a round').click();
  await buy(1);
  await expect(headline).toHaveText('2 bought a tea. The stock fell by 1.');
  expect(await stock()).toMatchObject({ value: 499 });
  await expect(eva.getByTestId('step-verdict')).toContainText('Concurrent');
  await expect(eva.getByRole('list', { name: 'Stacks' })).toContainText('Eva');
  await phone.reload();
  await expect(phone.getByRole('main')).toContainText('read 500, and both wrote 499.');
  await expect(phone.getByTestId('step-verdict')).toContainText('You are ahead in');
  await expect(phone.getByRole('main')).not.toContainText('Eva');
  await expect(button(phone, 'Buy')).toBeDisabled();
  for (const page of [eva, phone]) {
    await expectLegible(page, 'a round');
    await expectAccessible(page, 'a round');
  }

  await button(eva, 'Repair it').click();
  await eva
    .getByRole('region', { name: 'cloud.update' })
    .getByRole('button', { name: 'Open round 2' })
    .click();
  await buy(2);
  await expect(headline).toHaveText('2 bought a tea. The stock fell by 2.');
  expect(await stock()).toMatchObject({ value: 498 });
  await expect(phone.getByRole('main')).toContainText(/Round 2\s*Your update counted/u);
}

test('a phone without WebSockets follows, votes and buys, gets more time, and comes back at another address', async ({
  eva,
  newPhone,
  room,
}) => {
  const wifi = await startBadWifi(room.port);
  const origin = `http://classroom.test:${wifi.port}`;
  wifi.refuseWebSockets(true);
  await leadTo(eva, 1);
  const phone = await joinClass(await newPhone(), eva, origin);
  const slowMark = pill(phone).getByRole('img', { name: 'slower connection' });
  await expect(slowMark).toBeVisible();
  await leadTo(eva, 5);
  await expect(phone).toHaveURL(/step=5/u);
  const { id } = await callAs<{ id: string }>(eva, 'POST', '/questions', {
    text: 'Ready?',
    answers: ['Yes', 'No'],
  });
  await phone.getByRole('radio', { name: 'No' }).check();
  await expect.poll(() => callAs(eva, 'GET', `/questions/${id}`)).toMatchObject({ answered: 1 });
  await expect(button(eva, 'Invite')).toContainText('1 here');
  await callAs(eva, 'PATCH', `/questions/${id}`, { status: 'shown' });
  await test.step('the class buys, and loses an update until the shop is repaired', async () => {
    await buyTwice(eva, phone);
    await eva.keyboard.press('Escape');
  });
  await leadTo(eva, 1);

  const invite = (body: object) =>
    callAs<{ code: string; until: string }>(eva, 'POST', '/invitations', body);
  const longer = await invite({ role: 'follow', until: new Date(Date.now() + 8 * 3_600_000) });
  await phone.goto(`${origin}/join#${longer.code}`);
  await phone.waitForURL(/learn/u);
  const me = await callAs<{ name: string }>(phone, 'GET', '/me');
  expect(me).toMatchObject({ until: longer.until });
  await phone.goto(`${origin}/join#${(await invite({ role: 'edit', until: new Date(0) })).code}`);
  await expect(phone.getByRole('main')).toContainText('This invitation ended');
  await button(phone, 'Continue as before').click();

  await button(phone, me.name).click();
  await button(phone, 'My personal link').click();
  const link = await phone.getByText('/join#link-').innerText();
  await phone.goto(`http://127.0.0.1:${room.port}/join#${longer.code}`);
  await button(phone, 'I have a personal link').click();
  await phone.getByLabel('Your personal link').fill(link);
  await button(phone, 'Come back').click();
  await phone.waitForURL(/learn/u);
  expect(await callAs(phone, 'GET', '/me')).toEqual(me);
  wifi.close();
});
