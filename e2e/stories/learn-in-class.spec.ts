/** A follower's lesson: its cost in bytes, two votes on a question, and a solution that is submitted. */
import { startBadWifi } from '../drivers/bad-wifi.ts';
import { makeOldPhone } from '../fixtures/old-phone.ts';
import { callAs, joinClass, test } from '../fixtures/room-fixture.ts';
import { expect } from '../fixtures/studio-fixture.ts';
import { expectWithinBudget } from '../fixtures/byte-budgets.ts';

test('an old phone loads little, votes twice and submits @bytes', async ({
  eva,
  newPhone,
  room,
}) => {
  const wifi = await startBadWifi(room.port);
  await eva.goto('/learn/a-causal-cut?step=4&present=1');
  const phone = await joinClass(
    await makeOldPhone(await newPhone()),
    eva,
    `http://classroom.test:${wifi.port}`,
  );
  const main = phone.getByRole('main');
  const answers = phone.getByRole('radio');
  await expect(phone.getByTestId('class-pill')).toHaveText('With Eva');
  await eva.goto('/learn/a-causal-cut?step=5&present=1');
  await expect(main).toContainText('You can answer when Eva opens the question.');
  await expect(phone.locator('[aria-live]')).toContainText(
    'Eva goes to step 5. Question: What does Cleo see? Three answers.',
  );

  await eva.keyboard.press('q');
  await expect(main).toContainText('0 of 1 answers');
  await expect(phone.locator(':focus')).toHaveCount(0);
  for (const key of ['Tab', 'ArrowDown', 'Space', 'PageDown']) await phone.keyboard.press(key);
  await expect(main).toContainText('1 of 1 answers');
  await expect(main).toContainText(
    'Your answer is 2. You may change it until Eva closes the question.',
  );
  await expect(phone.getByRole('img', { name: 'not revealed yet' })).toBeVisible();

  await eva.keyboard.press('t');
  await expect(main).toContainText('Talk to your neighbour');
  await expect(answers.nth(1)).not.toBeChecked();
  await answers.nth(2).click();
  await expect(main).toContainText('1 of 1 answers');
  await eva.keyboard.press('r');
  await expect(answers.nth(1)).toContainText('before: 1');
  await expect(answers.nth(2)).toHaveAccessibleName(/your answer, right 1 chose it/u);

  for (const name of [
    'Look around by myself',
    'Next',
    'Next',
    'On to your turn',
    'Use the level Causal',
  ]) {
    await phone.getByRole('button', { name, exact: true }).click();
  }
  await expect
    .poll(() => callAs(eva, 'GET', '/lessons/a-causal-cut/solutions'))
    .toMatchObject([{ solution: 'level causal', verdict: 'broken', ways: 5 }]);
  expectWithinBudget('lesson on a phone', wifi.downloadedBytes());

  await phone.keyboard.press('g');
  await eva.keyboard.press('t');
  await answers.first().click();
  wifi.close();
  await phone.getByRole('button', { name: 'Show the answer' }).click();
  await expect(answers.first()).toContainText('your answer, wrong');
  await phone.getByRole('button', { name: 'Menu' }).click();
  await phone.getByRole('link', { name: 'Lessons' }).click();
  await phone.getByRole('link', { name: 'A cache hit' }).click();
  await phone.getByRole('link', { name: 'Hand-out' }).click();
  await expect(phone.getByRole('button', { name: 'Print' })).toBeVisible();
});

test('working on the task is not leaving, and the wall keeps the first try', async ({
  eva,
  newPhone,
}) => {
  const phone = await joinClass(await newPhone(), eva);
  await eva.goto('/learn/the-lost-passenger?step=6&present=1');
  await phone.getByRole('button', { name: 'Look again' }).click();
  const expectCounterexample = async (page: typeof eva) => {
    await expect(page.getByRole('main')).toContainText('Here: the store ends with aboard=1.');
    await expect(page.getByRole('row', { name: 'Ben reads' }).getByText('hit')).toBeVisible();
  };
  await expectCounterexample(phone);
  await phone.getByRole('button', { name: 'A counter for both' }).click();
  await phone.getByRole('button', { name: 'Write it yourself' }).click();
  const field = phone.getByLabel('Your solution may change');
  await expect(field).toBeFocused();
  await field.fill('level cau');

  await eva.keyboard.press('w');
  const rows = eva.getByLabel('Solutions').getByRole('button');
  await expect(rows).toContainText(['0 first 1 now A counter', '1 first 0 now Look again']);
  await rows.last().click();
  await expect(eva.getByText('Why might somebody choose this one first?')).toBeVisible();
  await expectCounterexample(eva);

  await eva.goto('/learn/the-lost-passenger?step=7&present=1');
  await expect(phone.getByRole('heading', { name: 'Why it holds' })).toBeVisible();
  await eva.goto('/learn/the-lost-passenger?step=6&present=1');
  await expect(field).toHaveValue('level cau');
  await expect(field).not.toBeFocused();

  await eva.goto('/learn/the-lost-passenger?step=7&present=1');
  await expect(field).toBeHidden();
  await eva.keyboard.press('Escape');
  await expect(eva.getByRole('main')).toContainText(/a key of its own:\s*gangway-countSafely/u);
});

test('a solution that writes the expected total fails, and a remark is not green, also on the wall', async ({
  eva,
  newPhone,
}) => {
  const phone = await joinClass(await newPhone(), eva);
  await eva.goto('/learn/the-lost-passenger?step=6&present=1');
  const doubt = 'does it still do the job?';
  await phone.getByRole('button', { name: 'A counter for both' }).click();
  await expect(phone.getByRole('button', { name: 'tried, holds' })).toBeVisible();
  await expect(phone.getByRole('main')).not.toContainText(doubt);
  await phone.getByRole('button', { name: 'Write it yourself' }).click();
  await phone
    .getByLabel('Your solution may change')
    .fill('ann.count@A put aboard=2\nben.count@B put aboard=2');
  await phone.getByRole('button', { name: 'Search all orders' }).click();
  const failure = "Fails in a variant: Nobody comes over Ben's gangway";
  await expect(phone.getByRole('main')).toContainText(failure);
  await eva.keyboard.press('w');
  await eva.getByRole('button', { name: 'put aboard=2' }).click();
  await expect(eva.getByLabel('The selected solution')).toContainText(failure);

  await eva.goto('/learn/half-a-payment?step=7&present=1');
  await expect(phone.getByRole('heading', { name: 'make ten' })).toBeVisible();
  await phone.getByRole('button', { name: 'Write it yourself' }).click();
  await phone
    .getByLabel('Your solution may change')
    .fill('cleo.pay@A put books=0-and-0\ndan.check@D get books');
  await phone.getByRole('button', { name: 'Search all orders' }).click();
  await expect(phone.locator('[data-look=doubtful]')).toContainText(
    `${doubt} Cleo writes books=0-and-0`,
  );
  await eva.keyboard.press('w');
  await expect(eva.getByRole('button', { name: 'put books=0' })).toHaveAttribute(
    'data-status',
    'waiting',
  );
  await expect(eva.getByLabel('The selected solution')).toContainText(doubt);
});

test('Esc releases the class, and the tab that led never pulls it back', async ({
  eva,
  newPhone,
  room,
}) => {
  const wifi = await startBadWifi(room.port);
  const { link } = await callAs<{ link: string }>(eva, 'POST', '/invitations', { role: 'present' });
  const phone = await joinClass(await newPhone(), eva);
  await eva.goto(`http://classroom.test:${wifi.port}/join`);
  await callAs(eva, 'POST', '/sign-in', { secret: link.split('#')[1], name: 'Ada' });
  await eva.goto(`http://classroom.test:${wifi.port}/learn/a-cache-hit?step=5&present=1`);
  await expect(eva.getByRole('row', { name: /Cleo reads ferry.*not revealed/u })).toBeVisible();
  await expect(phone.getByRole('main')).toContainText('You can answer when Ada opens');
  await eva.keyboard.press('Escape');
  await phone.getByRole('radio').first().click();
  await phone.getByRole('button', { name: /^(?:Next|On to your turn)$/u }).click();
  await expect(phone).toHaveURL(/step=6/u);
  await expect(phone.getByText('The class is over')).toBeHidden();

  const at = { lesson: { id: 'a-cache-hit', step: 2 } };
  await callAs(eva, 'PUT', '/lead', at);
  await expect(phone).toHaveURL(/step=2/u);
  wifi.turnOff();
  await expect(eva.getByTestId('class-pill')).toHaveText('On my own');
  wifi.turnOn();
  await expect(eva.getByTestId('class-pill')).toBeHidden();
  expect(await callAs(phone, 'GET', '/lead')).toHaveProperty('at', at);
  wifi.close();
});

test('pages whose first requests fail still find the class', async ({ eva, newPhone }) => {
  const phone = await joinClass(await newPhone(), eva);

  await test.step('work done before the class is found arrives, even after a reload', async () => {
    await expect(phone).toHaveURL(/learn/u);
    await phone.route('**/me', (route) => route.abort());
    await phone.goto('/learn/a-causal-cut?step=5');
    const { id } = await callAs<{ id: string }>(eva, 'POST', '/questions', {
      lesson: 'a-causal-cut',
      step: 5,
    });
    await phone.getByRole('radio').nth(1).click();
    for (const name of [
      'Next',
      'Next',
      'On to your turn',
      'Use the level Causal',
      'Use the level Causal cut',
    ])
      await phone.getByRole('button', { name, exact: true }).click();
    await expect(phone.getByRole('button', { name: 'tried, holds' })).toBeVisible();
    await phone.getByRole('button', { name: 'tried, fails' }).click();
    await expect(phone.getByRole('table', { name: 'Events' })).toBeVisible();
    await phone.reload();
    await phone.unroute('**/me');
    await expect.poll(() => callAs(phone, 'GET', `/questions/${id}`)).toMatchObject({ mine: 1 });
    await expect
      .poll(() => callAs(eva, 'GET', '/lessons/a-causal-cut/solutions'))
      .toMatchObject([{ solution: 'level causal-cut', firstSolution: 'level causal' }]);
  });

  await test.step('a presenter whose first requests fail still finds the class, and opens the vote', async () => {
    await eva.route('**/me', (route) => route.abort());
    await eva.goto('/learn/a-cache-hit?step=5&present=1');
    await expect(eva.getByRole('row', { name: /Cleo reads ferry.*not revealed/u })).toBeVisible();
    await eva.keyboard.press('q');
    await eva.unrouteAll();
    await expect(phone.getByRole('main')).toContainText('0 of 1 answers');
  });
});
