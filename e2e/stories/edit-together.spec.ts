/** Somebody else edits the same thing, or the browser keeps no draft, and nobody's work is lost unseen. */
import type { Page } from '@playwright/test';
import { expectAccessible } from '../drivers/accessibility.ts';
import { PAIR_SOURCE, expect, graphOf, test } from '../fixtures/editing-fixture.ts';
import { StudioDriver } from '../drivers/studio-driver.ts';
import { switchTo } from '../drivers/switch-to.ts';

const returning = (text: string) => `export default () => '${text}'`;

/** Runs `interfere` while the page's next PUT of this name, or its next bundle, is in flight. */
async function beforeNextPut(page: Page, name: string, interfere: () => Promise<unknown>) {
  let done: Promise<unknown> | undefined;
  await page.route(new RegExp(`/api/v1/(?:\\w+/${name}|bundles)$`, 'u'), async (route) => {
    const request = route.request();
    if (request.method() === 'PUT' || request.postData()?.includes(`/${name}"`) === true)
      await (done ??= interfere());
    await route.continue();
  });
}

test('what is saved or deleted elsewhere is never lost unseen', async ({
  api,
  openSaved,
  page,
  studio,
}) => {
  await test.step('a DAG is saved at the same moment, saved later, and deleted', async () => {
    const saved = await openSaved();
    const saveAs = (id: string) =>
      api.putDag(saved.dag, {
        nodes: [{ id, function: saved.one }],
        layout: { [id]: { x: 0, y: 0 } },
      });
    await studio.renameNode('a', 'mine');
    await beforeNextPut(page, saved.dag, () => saveAs('theirs'));
    await studio.save();
    await studio.expectSideBySide('node theirs', 'node mine');
    await expectAccessible(page, 'DAG conflict');
    await studio.answer('Keep mine');
    await studio.confirmPublish();
    await studio.expectSaved();

    await saveAs('later');
    await page.getByRole('button', { name: 'Take the server’s' }).click();
    await studio.expectNodes('later');

    await studio.renameNode('later', 'mine');
    await api.http.send('DELETE', `/api/v1/dags/${saved.dag}`);
    await studio.pressPublish();
    await expect(page.getByRole('dialog')).toContainText('else deleted');
    await studio.answer('Cancel');
  });

  await test.step('the second to save a function sees both, and can undo taking the other', async () => {
    const saved = await openSaved();
    await studio.selectNode('a');
    await studio.expectSource('export default () => 1');
    await api.putFunction(saved.one, returning('theirs'));
    await expect(page.getByTestId('newer-code')).toBeVisible();
    await studio.typeSource(returning('mine'));
    await studio.pressPublishFunction();
    await studio.expectSideBySide('theirs', 'mine');
    await expect(page.getByTestId('save-state')).toHaveText('Draft');
    await studio.press('Escape');
    await studio.expectKeyboardAt('save-function');

    await studio.typeSource(returning('late'));
    await studio.press('ControlOrMeta+s');
    await studio.answer('Take the server’s');
    await studio.expectSource(returning('theirs'));
    await studio.expectFunctionSaved();
    await studio.expectKeyboardAt('code-editor');
    await studio.press('ControlOrMeta+z');
    await studio.expectSource(returning('late'));
  });

  await test.step('restoring and deleting show what was saved meanwhile', async () => {
    const saved = await openSaved();
    await api.putFunction(saved.one, returning('second'));
    await switchTo(page, `/f/${saved.one}/versions`);
    await page.getByTestId('restore-1').click();
    await beforeNextPut(page, saved.one, () => api.putFunction(saved.one, returning('third')));
    await studio.answer('Restore');
    await studio.expectSideBySide('third', '=> 1');
    await studio.answer('Restore anyway');
    await expect(page.getByRole('row', { name: 'current' })).toContainText('v4');

    await switchTo(page, `/?find=${saved.dag}`);
    await page.getByRole('button', { name: `Delete ${saved.dag}`, exact: true }).click();
    await api.putDag(saved.dag, { ...graphOf(saved), consistency: 'causal' });
    await studio.answer('Delete DAG');
    await studio.expectSideBySide('level causal', 'node a');
    await studio.answer('Delete DAG anyway');
    await expect(page.getByTestId(`dag-${saved.dag}`)).toHaveCount(0);

    await studio.startEmpty();
    await studio.openFunction(saved.pair);
    await page.getByTestId('function-menu').click();
    const caller = `${saved.pair}_caller`;
    await api.putFunction(caller, `export default (cloud) => cloud.invoke('${saved.pair}')`);
    await page.getByRole('menuitem', { name: 'Delete the function…' }).click();
    await expect(page.getByTestId('callers')).toContainText(`The function ${caller} calls`);
    await api.putFunction(saved.pair, returning('new'));
    await studio.answer('Delete function');
    await studio.expectSideBySide('new', PAIR_SOURCE);
    await studio.answer('Delete function anyway');
    await expect(page.getByTestId(`library-item-${saved.pair}`)).toHaveCount(0);
  });
});

const storageFaults = {
  full: () => {
    for (let length = 2 ** 22; length >= 1; length /= 2) {
      try {
        localStorage.setItem(String(length), 'x'.repeat(length));
      } catch {
        // A shorter text may still fit.
      }
    }
  },
  forbidden: () => {
    for (const name of ['localStorage', 'sessionStorage']) {
      Object.defineProperty(window, name, {
        get: () => {
          throw new DOMException('Access is denied.', 'SecurityError');
        },
      });
    }
  },
};

test('storage that is full or forbidden is reported, and leaving asks until all is saved', async ({
  browser,
  pageErrors,
  saved,
}) => {
  for (const cause of Object.values(storageFaults)) {
    await using context = await browser.newContext();
    const page = (await context.newPage()).on('pageerror', (error) =>
      pageErrors.push(String(error.stack)),
    );
    const studio = new StudioDriver(page);
    await page.addInitScript(cause);
    await studio.openDag(saved.dag);
    await studio.moveNode('b', 0, 80);
    await expect(page.getByTestId('storage-problem')).toBeVisible();
    const asked = page.waitForEvent('dialog');
    await page.close({ runBeforeUnload: true });
    await (await asked).dismiss();
    await studio.save();
    await expect(page.getByTestId('storage-problem')).toHaveCount(0);
    const closed = page.waitForEvent('close');
    page.on('dialog', (dialog) => void dialog.dismiss());
    await page.close({ runBeforeUnload: true });
    await closed;
  }
});
