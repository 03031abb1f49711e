/** Other keyboards, pointers and files. */
import { writeFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { expectAccessible } from '../drivers/accessibility.ts';
import { PAIR_SOURCE, expect, graphOf, test } from '../fixtures/editing-fixture.ts';

/** Pastes now, or on the next `trigger` event: Firefox pastes when the middle button is released. */
const paste = (page: Page, text: string, trigger?: string) =>
  page.evaluate(
    ([pasted, type]) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData('text/plain', pasted);
      const send = () =>
        document.body.dispatchEvent(
          new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }),
        );
      if (type === undefined) send();
      else document.addEventListener(type, send, { once: true, capture: true });
    },
    [text, trigger] as const,
  );

/** Drops a file through the browser's own drag handling, so the page has to accept the drop. */
async function drop(page: Page, testId: string, bytes: Buffer) {
  const file = test.info().outputPath('flow.json');
  await writeFile(file, bytes);
  const { x, y } = (await page.getByTestId(testId).boundingBox())!;
  const browser = await page.context().newCDPSession(page);
  for (const type of ['dragEnter', 'dragOver', 'drop'] as const) {
    await browser.send('Input.dispatchDragEvent', {
      type,
      x: x + 200,
      y: y + 200,
      data: { items: [], files: [file], dragOperationsMask: 1 },
    });
  }
}

test('other keyboards and pointers work', async ({ context, openSaved, page, studio }) => {
  await test.step('Enter and Esc of an input method only concern its text', async () => {
    await openSaved();
    const browser = await context.newCDPSession(page);
    for (const key of ['n', 'ControlOrMeta+k', 'F2']) {
      await studio.selectNode('a');
      await studio.press(key);
      const field = page.locator('input:focus');
      await expect(field).toBeVisible();
      await browser.send('Input.imeSetComposition', {
        text: 'run',
        selectionStart: 3,
        selectionEnd: 3,
      });
      await studio.press('Enter', 'Escape');
      await browser.send('Input.insertText', { text: 'run' });
      await field.dispatchEvent('keydown', { key: 'Enter', code: 'Enter', keyCode: 229 });
      await expect(field).toHaveValue('run');
      await studio.press('Escape');
    }
    await studio.expectNodes('a', 'b');
  });

  await test.step('the line under the code says how to leave it', async () => {
    await studio.selectNode('b');
    await studio.openWorkbench();
    const code = page.getByRole('textbox', { name: 'Source of' });
    await expect(code).toHaveAccessibleDescription(/Esc, then Tab/u);
    await code.press('ControlOrMeta+a');
    await studio.press('Escape', 'Tab');
    await expect(code).not.toBeFocused();
    await studio.expectFunctionSaved();
  });

  await test.step('a move with the middle button does not paste, a pinch does not zoom the page', async () => {
    const saved = await openSaved();
    const { x, y } = await studio.placeOf('a');
    await page.mouse.move(x, y + 200);
    await page.mouse.down({ button: 'middle' });
    await page.mouse.move(x + 50, y + 200);
    await paste(page, JSON.stringify(graphOf(saved)), 'pointerup');
    await page.mouse.up({ button: 'middle' });
    await studio.press('Control');
    await paste(page, JSON.stringify({ nodes: [{ id: 'meant', function: saved.one }] }));
    await studio.expectNodes('a', 'b', 'meant');

    await studio.press('n');
    const isLeftToBrowser = (ctrlKey: boolean) =>
      page
        .getByRole('listbox')
        .evaluate((list, init) => list.dispatchEvent(new WheelEvent('wheel', init)), {
          ctrlKey,
          deltaY: -5,
          bubbles: true,
          cancelable: true,
        });
    expect([await isLeftToBrowser(true), await isLeftToBrowser(false)]).toEqual([false, true]);
    await studio.press('Escape');
  });

  await test.step('shortcuts use the physical key on non-Latin layouts', async () => {
    await openSaved();
    const press = (key: string, code: string, ctrlKey = true) =>
      page.locator('body').dispatchEvent('keydown', { key, code, ctrlKey });
    await studio.deleteNode('a');
    await press('я', 'KeyZ');
    await studio.expectNodes('a', 'b');
    // On a German keyboard this key is Y, which means redo.
    await press('y', 'KeyZ');
    await studio.expectNodes('b');
    await press('ы', 'KeyS');
    await studio.confirmPublish();
    await studio.expectSaved();
    await press('Dead', 'KeyN', false);
    await expect(page.getByTestId('quick-add')).toBeFocused();
    await press('л', 'KeyK');
    await expect(page.getByTestId('palette-input')).toBeFocused();
  });
});

test('numbers, pasted texts and dropped files arrive as they are, or are refused', async ({
  openSaved,
  page,
  studio,
  unique,
}) => {
  await test.step('the page tries nothing that its security policy forbids', async () => {
    const blocked: string[] = [];
    await page.exposeFunction('reportBlocked', (what: string) => blocked.push(what));
    await page.addInitScript(
      "addEventListener('securitypolicyviolation', (event) => reportBlocked(event.blockedURI))",
    );
    await openSaved();
    await studio.run();
    expect(blocked).toEqual([]);
  });

  await test.step('a number that would not arrive as typed is refused at its field', async () => {
    await studio.withArgument('b', 'y', async (field) => {
      await field.fill('7615917337495251231');
      await studio.expectArgumentError('b', 'y', /as text/u);
      await expectAccessible(page, 'refused number');
    });
  });

  await test.step('a dropped file is pasted, or refused with a reason', async () => {
    const saved = await openSaved();
    const problem = page.getByTestId('paste-problem');
    await drop(page, 'canvas', Buffer.from('{"Köln": 1}', 'latin1'));
    await expect(problem).toContainText(/flow.json is not a DAG.*UTF-8/u);
    await paste(page, '{\n"nodes": [],}');
    await expect(problem).toContainText(/line 2.*"edges"/isu);
    await drop(page, 'canvas', Buffer.from(`\uFEFF${JSON.stringify(graphOf(saved))}`, 'utf16le'));
    await studio.expectNodes('a', 'b', 'a2', 'b2');
    await expect(problem).toHaveCount(0);

    await studio.openFunction(saved.pair);
    await drop(page, 'code-editor', Buffer.from('// Köln', 'latin1'));
    await studio.expectNote(/UTF-8/u);
    await drop(page, 'code-editor', Buffer.from('\uFEFF// Köln'));
    await studio.expectSource(`${PAIR_SOURCE}// Köln`);

    const bundle = {
      stormglass: 1,
      functions: [{ name: saved.pair, source: 'export default (n) => n' }],
      dag: { name: `${saved.pair}_dag`, nodes: [{ id: 'n', function: saved.pair }] },
      arguments: { n: { n: 42 } },
      onConflict: 'replace',
    };
    await drop(page, 'code-editor', Buffer.from(JSON.stringify(bundle)));
    const dialog = page.getByRole('dialog', { name: 'Import flow.json' });
    await expect(dialog.getByRole('listitem').first()).toHaveText(/Function .* differs, left out/u);
    await dialog.getByRole('radio', { name: 'Keep both' }).check();
    await expect(dialog.getByRole('listitem').first()).toContainText(`added as ${saved.pair}-2`);
    await expectAccessible(page, 'the import of a bundle');
    await dialog.getByRole('button', { name: 'Import' }).click();
    await studio.expectNodes('n');
    await studio.run();
    await expect(page.getByTestId('result')).toHaveText('42');
  });

  await test.step('a pasted function opens with the focus in its code', async () => {
    await openSaved();
    await paste(page, JSON.stringify({ name: unique('copy'), source: PAIR_SOURCE }));
    await studio.expectSource(PAIR_SOURCE);
    await studio.expectKeyboardAt('code-editor');
    await studio.press('Escape', 'Escape');
    await expect(page.getByTestId('workbench')).toHaveCount(0);
  });
});
