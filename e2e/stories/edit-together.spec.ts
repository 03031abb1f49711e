/** Two people, or two tabs, edit the same thing, and nobody's work is overwritten. */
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

test('two people save the same DAG and the same function', async ({
  api,
  other,
  page,
  saved,
  studio,
}) => {
  await test.step('of two saves of a DAG at the same moment, one shows a conflict', async () => {
    await studio.openDag(saved.dag);
    await other.openDag(saved.dag);
    await studio.renameNode('a', 'mine');
    await other.renameNode('a', 'theirs');
    await beforeNextPut(page, saved.dag, async () => {
      await other.save();
      await other.expectSaved();
    });
    await studio.save();
    await studio.expectSideBySide('node theirs', 'node mine');
    await expectAccessible(page, 'DAG conflict');
    await studio.answer('Keep mine');
    await studio.confirmPublish();
    await studio.expectSaved();
    await other.page.getByRole('button', { name: 'Take the server’s' }).click();
    await other.expectNodes('mine', 'b');
  });

  await test.step('the second to save a function sees both, also after a reload', async () => {
    for (const person of [studio, other]) {
      await person.selectNode('mine');
      await person.expectSource('export default () => 1');
    }
    await other.typeSource(returning('theirs'));
    await other.saveFunction();
    await expect(page.getByTestId('newer-code')).toBeVisible();
    await studio.typeSource(returning('mine'));
    await studio.pressPublishFunction();
    await studio.expectSideBySide('theirs', 'mine');
    await expect(page.getByTestId('save-state')).toHaveText('Draft');
    await studio.press('Escape');
    await studio.expectKeyboardAt('save-function');
    await studio.reload();
    await studio.pressPublish();
    await studio.expectSideBySide('theirs', 'mine');
    expect((await api.http.get(`/api/v1/functions/${saved.one}`)).body).toMatchObject({
      source: returning('theirs'),
    });
    await other.typeSource(returning('late'));
    await studio.answer('Keep mine');
    await studio.confirmPublish();
    await studio.expectSaved();

    await other.press('ControlOrMeta+s');
    await other.answer('Take the server’s');
    await other.expectSource(returning('mine'));
    await other.expectFunctionSaved();
    await other.expectKeyboardAt('code-editor');
    await other.press('ControlOrMeta+z');
    await other.expectSource(returning('late'));
  });
});

test('what is saved or deleted elsewhere is never lost unseen', async ({
  api,
  openSaved,
  page,
  studio,
  unique,
}) => {
  await test.step('a DAG that was deleted elsewhere comes back only when asked to', async () => {
    const saved = await openSaved();
    await studio.renameNode('a', 'mine');
    await api.http.send('DELETE', `/api/v1/dags/${saved.dag}`);
    await studio.pressPublish();
    await expect(page.getByRole('dialog')).toContainText('has deleted');
    await studio.answer('Keep mine');
    await studio.confirmPublish();
    await studio.expectSaved();
    expect((await api.http.invokeDag(saved.dag)).status).toBe(200);
  });

  await test.step('a function saved or created at the last moment is not replaced', async () => {
    const saved = await openSaved();
    const created = unique('fresh');
    await studio.press('n');
    await page.getByTestId('quick-add').fill(created);
    await studio.press('Enter');
    await studio.typeSource(returning('mine'));
    await beforeNextPut(page, created, () => api.putFunction(created, returning('theirs')));
    await studio.saveFunction();
    await studio.expectSideBySide('theirs', 'mine');
    await studio.answer('Take the server’s');
    await beforeNextPut(page, saved.one, () => api.putFunction(saved.one, returning('theirs')));
    await studio.openFunction(saved.one);
    await studio.typeSource(returning('mine'));
    await studio.saveFunction();
    await studio.expectSideBySide('theirs', 'mine');
    await studio.press('Escape');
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

test('each tab keeps its own drafts and arguments', async ({ context, saved, studio }) => {
  const tabs = Object.entries({ first: studio, second: new StudioDriver(await context.newPage()) });
  for (const [, tab] of tabs) await tab.openDag(saved.dag);
  for (const [name, tab] of tabs) {
    await tab.renameNode('a', name);
    await tab.typeSource(returning(name));
    await tab.setArgument('b', 'y', name);
  }
  for (const [name, tab] of tabs) {
    await tab.reload();
    await tab.selectNode(name);
    await tab.expectSource(returning(name));
    await tab.expectArgument('b', 'y', name);
    await tab.page.close();
  }
  const later = new StudioDriver(await context.newPage());
  await later.openDag(saved.dag);
  await later.expectNodes('second', 'b');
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
  unique,
}) => {
  for (const cause of Object.values(storageFaults)) {
    await using context = await browser.newContext();
    const page = (await context.newPage()).on('pageerror', (error) =>
      pageErrors.push(String(error.stack)),
    );
    const studio = new StudioDriver(page);
    await page.addInitScript(cause);
    await studio.open();
    await studio.startEmpty();
    await studio.renameDag(unique('unkept'));
    await studio.dragToCanvas(saved.one, 0, 0);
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
