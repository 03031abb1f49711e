/** Stories: a block's fields keep what was typed or pasted, and its runs do what the panel has shown. */
import {
  getInvocation,
  listTriggers,
  putOutboundHosts,
  putTrigger,
  resumeByName,
  unwrap,
} from '@stormglass/client';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { ApiDriver } from '../drivers/api-driver.ts';
import { BlockDriver } from '../drivers/block-driver.ts';
import { idle } from '../drivers/idle.ts';
import type { StudioDriver } from '../drivers/studio-driver.ts';
import { coldTest } from '../fixtures/cold-fixture.ts';
import { expect, spaceTest as test } from '../fixtures/studio-fixture.ts';

test.use({ permissions: ['clipboard-read', 'clipboard-write'] });

const RECORDED = new URL(
  '../../apps/studio/src/author/library/testkit/recorded-blocks.json',
  import.meta.url,
);
const recorded = JSON.parse(readFileSync(RECORDED, 'utf8')) as { code: string; lines: string[] }[];

async function putRecorded(api: ApiDriver, codes: Record<string, string>): Promise<void> {
  for (const [name, code] of Object.entries(codes))
    await api.putFunction(name, recorded.find((block) => block.code === code)!.lines.join('\n'));
}

/** Redirects `/301` and `/302` to `/orders/`, and records every request. */
async function startService(api: ApiDriver) {
  const ledger: string[] = [];
  const server = createServer(({ url = '', method }, response) => {
    ledger.push(`${method} ${url}`);
    const status = Number(/^\/(30\d)/u.exec(url)?.[1] ?? 200);
    response.writeHead(status, { location: '/orders/', 'content-type': 'application/json' });
    response.end('{"id": 17841405822304914}');
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const host = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  await unwrap(putOutboundHosts(api.client, [host]));
  const url = `http://${host}`;
  return { url, ledger, [Symbol.dispose]: () => server.close().closeAllConnections() };
}

async function begin(studio: StudioDriver, example?: object): Promise<BlockDriver> {
  const block = new BlockDriver(studio.page);
  await studio.page.setViewportSize({ width: 1_280, height: 720 });
  await studio.open();
  await studio.startEmpty();
  await block.add('Endpoint');
  await block.panel.getByRole('radio', { name: 'Everybody' }).click();
  if (example) await studio.page.getByTestId('example-body').fill(JSON.stringify(example));
  return block;
}

async function endpointOf(api: ApiDriver, name: string): Promise<string> {
  return (await unwrap(listTriggers(api.client))).find(({ dag }) => dag === name)?.url ?? '';
}

async function serve(api: ApiDriver, dag: string): Promise<string> {
  const http = { method: 'POST', path: `/${dag}`, auth: 'none' } as const;
  return (await unwrap(putTrigger(api.client, dag, { dag, http }))).url ?? '';
}

const post = (url: string, body: object | string) =>
  fetch(url, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: typeof body === 'string' ? body : JSON.stringify(body),
  });

async function replace(block: BlockDriver, label: string, text: string): Promise<void> {
  await block.slot(label).getByRole('textbox').focus();
  await block.page.keyboard.press('ControlOrMeta+a');
  await block.paste(text);
}

test('chips survive the clipboard, undo on a Russian keyboard, and an input method', async ({
  api,
  page,
  studio,
}) => {
  const block = await begin(studio);
  const devtools = await page.context().newCDPSession(page);
  const pressRussian = async (key: string, letter: string, commands: string[] = []) => {
    const event = { key, code: `Key${letter}`, windowsVirtualKeyCode: letter.codePointAt(0)! };
    await devtools.send('Input.dispatchKeyEvent', {
      type: 'rawKeyDown',
      modifiers: 2,
      commands,
      ...event,
    });
    await devtools.send('Input.dispatchKeyEvent', { type: 'keyUp', modifiers: 2, ...event });
  };
  await block.add('Get a key');
  await block.type('Key', 'order:{id}');
  await studio.press('ControlOrMeta+a', 'ControlOrMeta+c');
  expect(await page.evaluate(() => navigator.clipboard.readText())).toBe('order:{id}');
  await block.add('Put a key');
  await block.slot('Key').getByRole('textbox').focus();
  await studio.press('ControlOrMeta+a', 'ControlOrMeta+v');
  await expect(block.slot('Key').getByRole('button')).toHaveText('id');

  await block.slot('Value').getByRole('textbox').focus();
  await studio.press('ControlOrMeta+a', 'Delete');
  await studio.type('Dear {email}, you owe {total}');
  const chips = block.slot('Value').getByRole('textbox').getByRole('button');
  await pressRussian('ф', 'A');
  await pressRussian('ч', 'X');
  await expect(chips).toHaveCount(0);
  await pressRussian('я', 'Z');
  await expect(chips).toHaveCount(2);
  await pressRussian('н', 'Y');
  await expect(chips).toHaveCount(0);
  await pressRussian('м', 'V');
  await expect(chips).toHaveCount(2);
  for (const text of ['え', 'えん'])
    await devtools.send('Input.imeSetComposition', {
      text,
      selectionStart: text.length,
      selectionEnd: text.length,
    });
  await devtools.send('Input.insertText', { text: '円' });
  await studio.press('ArrowLeft', 'ArrowLeft');
  await devtools.send('Input.imeSetComposition', {
    text: 'やく',
    selectionStart: 2,
    selectionEnd: 2,
  });
  await devtools.send('Input.insertText', { text: '約' });
  await expect(block.preview).toContainText('"Dear ann@example.com, you owe 約640円"');

  await block.publish('orders');
  const url = await endpointOf(api, 'orders');
  for (const id of [1, 2]) await post(url, { id, email: 'a', total: id });
  expect((await api.key('order:2')).value).toBe('Dear a, you owe 約2円');
  for (const id of ['17841405822304914', '17841405822304915', '100000000000000000000000']) {
    await post(url, `{"id": ${id}, "email": "a", "total": ${id}}`);
    expect((await api.key(`order:${id}`)).value).toBe(`Dear a, you owe 約${id}円`);
  }
});

test('a field warns of text that was meant as something else', async ({ page, studio }) => {
  const block = await begin(studio);
  await block.add('Put a key');
  await block.type('Key', 'order:{id} ');
  await expect(block.panel).toContainText('The key ends with a space.');
  await replace(block, 'Key', 'order:{id}\u200B');
  await expect(block.panel).toContainText('{id} is only text');
  await expect(block.panel).not.toContainText('invisible');
  await replace(block, 'Key', 'order');
  await replace(block, 'Value', '{"text": "hi",}');
  await expect(block.panel).toContainText('This looks like JSON, but it is not valid');
  await replace(block, 'Value', '{"chat_id": 7615917337495251231, "text": "hi"}');
  await expect(block.preview).toContainText('{ "chat_id": "7615917337495251231", "text": "hi" }');
  await expect(page.getByText('This text is not a DAG')).toBeHidden();

  await block.add('If');
  await block.type('Condition 1, field', '{total}');
  await block.type('Condition 1, value', '“refunded”');
  await expect(block.panel).toContainText('The quotes are part of “refunded”.');
  await block.choose('Condition 1, test', 'is above');
  await replace(block, 'Condition 1, value', '1,000');
  await expect(block.panel).toContainText('"1,000" is not a number');
  await expect(block.preview).toContainText('Only two numbers such as');

  await block.add('HTTP request');
  await replace(
    block,
    'URL',
    `curl https://chat.example/hook --data-urlencode 'payload={"text":"Hello"}'`,
  );
  await block.slot('Body, payload').getByRole('textbox').focus();
  await studio.press('ArrowLeft', 'ArrowLeft', ...Array<string>(5).fill('Backspace'));
  await block.field('email').click();
  await expect(block.slot('Body, payload')).toContainText('{"text":"email"}');
  await expect(block.panel).toContainText('where it cannot be escaped');
});

coldTest(
  'a request names a redirect, sends no empty filter, and takes one value as a list',
  async ({ api, page, studio }) => {
    using service = await startService(api);
    const block = await begin(studio, { email: 'ann@example.com', topics: ['news', 'offers'] });
    await block.add('If');
    await block.type('Condition 1, field', '{topics}');
    await block.choose('Condition 1, test', 'contains');
    await block.type('Condition 1, value', 'news');
    await block.add('HTTP request');
    await replace(block, 'URL', `curl ${service.url}/301 --json '{"a":1}'`);
    await expect(block.preview).toContainText('Nothing has been sent.');
    await block.button('Send it…').click();
    await page.getByRole('dialog').getByRole('button', { name: 'Send it' }).click();
    await expect(page.getByRole('dialog')).toContainText(
      `The address has moved to ${service.url}/orders/`,
    );
    await studio.press('Escape');
    expect(service.ledger.splice(0)).toEqual(['POST /301']);
    await expect(block.preview).not.toContainText('Nothing has been sent.');

    await replace(block, 'URL', `${service.url}/302?email=`);
    await studio.type('{email}');
    await block.button('Send it…').click();
    await page.getByRole('dialog').getByRole('button', { name: 'Send it' }).click();
    const refusal = `The service answered 302, and points to ${service.url}/orders/`;
    await expect(page.getByRole('dialog')).toContainText(refusal);
    await studio.press('Escape');
    expect(service.ledger.splice(0)).toEqual(['POST /302?email=ann%40example.com']);
    const reason = block.preview.getByRole('status').filter({ hasText: refusal });
    await expect(reason).toBeInViewport({ ratio: 0.99 });
    expect((await reason.boundingBox())!.width, 'the reason has the whole width').toBeGreaterThan(
      0.9 * (await block.preview.boundingBox())!.width,
    );
    await expect(block.preview).not.toContainText('Nothing has been sent.');
    await block.slot('URL').getByRole('button').click();
    await expect(page.getByLabel('Send it even if it is empty')).not.toBeChecked();
    await studio.press('Escape');

    await block.panel.getByTestId('fold-more').getByRole('button', { name: 'More' }).click();
    await block.panel.getByText('Follow a 302', { exact: true }).click();
    await block.button('Send it…').click();
    await studio.answer('Send it');
    await expect
      .poll(() => service.ledger)
      .toEqual(['POST /302?email=ann%40example.com', 'GET /orders/']);
    await expect(page.getByRole('dialog')).toBeHidden();
    await expect(reason).toBeHidden();
    await page.getByTestId('output-if-topics-No').click();
    await block.publish('topics');

    const url = await endpointOf(api, 'topics');
    const submit = (form: string) =>
      fetch(url, { method: 'POST', body: new URLSearchParams(form) });
    service.ledger.length = 0;
    await submit('email=a&topics=no-news');
    expect((await submit('email=&topics=news')).status).toBe(400);
    expect(service.ledger).toEqual([]);
    const response = await submit('email=a&topics=news');
    expect(service.ledger).toEqual(['POST /302?email=a', 'GET /orders/']);
    await studio.openRun(response.headers.get('x-invocation-id') ?? '');
    await page.getByTestId('node-post-url').click();
    await expect(page.getByTestId('exchange')).toContainText(
      `It came from ${service.url}/orders/, after a redirect.`,
    );
  },
);

test('an If with older code runs as before until its own DAG is updated', async ({
  api,
  page,
  studio,
}) => {
  await putRecorded(api, { requestFields: 'receive', blockIf: 'form-if' });
  const conditions = [{ left: { $field: 'request.at' }, test: '>', right: '2027-01-04T12:00:00Z' }];
  const form = { block: 'if', match: 'all', conditions, from: ['request'] };
  for (const name of ['late', 'other'])
    await api.putDag(name, {
      nodes: [
        { id: 'request', function: 'requestFields' },
        { id: 'is-late', function: 'blockIf', arguments: { form } },
      ],
      edges: [
        { from: 'request', to: 'is-late' },
        { from: 'request', to: 'is-late', parameter: 'from1', required: false },
      ],
    });
  const urls = [await serve(api, 'late'), await serve(api, 'other')];
  await studio.openDag('late');
  await page.getByRole('button', { name: 'Update the blocks', exact: true }).click();
  await expect(page.getByRole('dialog')).toContainText('is-late is replaced');
  await studio.answer('Update the draft');
  for (const outcome of ['Yes', 'No']) await page.getByTestId(`output-is-late-${outcome}`).click();
  await studio.pressPublish();
  await expect(page.getByRole('dialog')).toContainText('is-late is replaced');
  await studio.confirmPublish();
  await studio.expectSaved();
  const answers = urls.map(async (url) =>
    (await post(url, { at: '2027-01-04T15:00:00+09:00' })).json(),
  );
  expect(await Promise.all(answers)).toEqual([{ ok: false }, { ok: true }]);
});

test('every long id names its run', async ({ api }) => {
  await putRecorded(api, { requestFields: 'receive' });
  await api.putDag('wait', {
    runName: 'request.request.body.id',
    nodes: [
      { id: 'request', function: 'requestFields' },
      { id: 'paid', wait: {} },
    ],
    edges: [{ from: 'request', to: 'paid' }],
  });
  const url = await serve(api, 'wait');
  for (const name of ['17841405822304915', '17841405822304914', '1230000000000000000000000']) {
    const run = (await post(url, `{"id": ${name}}`)).headers.get('x-invocation-id') ?? '';
    expect(await unwrap(getInvocation(api.client, run))).toMatchObject({ name });
    await unwrap(resumeByName(api.client, { dag: 'wait', name }, 'paid'));
  }
});

coldTest(
  'an answer reaches a new block whose panel has closed meanwhile',
  async ({ api, page, studio }) => {
    using service = await startService(api);
    const block = await begin(studio);
    await block.add('HTTP request');
    await block.type('URL', `get ${service.url}/orders`);
    await studio.press('Tab');
    const closed = Promise.withResolvers<void>();
    await page.route(/\/functions\/blockRequest\/invocations/u, async (route) => {
      await closed.promise;
      await route.continue();
    });
    await block.button('Send it').click();
    await block.button('Close').click();
    // The block gets its name when its panel closes.
    await studio.expectNodes('get-orders');
    expect(service.ledger).toEqual([]);
    closed.resolve();
    await idle(page);
    await studio.selectNode('get-orders');
    await expect(block.preview.getByRole('status')).toContainText('17841405822304914');
  },
);
