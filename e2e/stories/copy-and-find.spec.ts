/**
 * An invalid link is refused while it is drawn. Nodes are copied as text, within a DAG and between two.
 * Everything is found by typing its name.
 */
import { expectAccessible } from '../drivers/accessibility.ts';
import { idle } from '../drivers/idle.ts';
import { expect, test } from '../fixtures/studio-fixture.ts';

test('nodes are linked, selected, copied and found', async ({ api, page, studio, unique }) => {
  const edge = (label: string) => page.getByRole('img', { name: label, includeHidden: true });
  const choose = (name: string) => page.getByRole('menuitem', { name }).click();
  /** Points of an edge on the screen, from its start to its end. */
  const pointsOf = (label: string) =>
    edge(label)
      .locator('.react-flow__edge-path')
      .evaluate((path: SVGPathElement) =>
        Array.from({ length: 41 }, (_, at) => {
          const point = path.getPointAtLength((path.getTotalLength() * at) / 40);
          const { x, y } = point.matrixTransform(path.getScreenCTM()!);
          return { x, y };
        }),
      );
  const middleOf = async (label: string) => (await pointsOf(label))[20]!;
  const passes = async (label: string, node: string) => {
    const box = (await page.getByTestId(`node-${node}`).boundingBox())!;
    return (await pointsOf(label)).some(
      ({ x, y }) => x > box.x && x < box.x + box.width && y > box.y && y < box.y + box.height,
    );
  };

  await test.step('a link that would close a loop, a taken parameter, a link to itself', async () => {
    const [pass, dag] = [unique('pass'), unique('links')];
    await api.putFunction(pass, 'export default (x, y = 0) => x + y');
    await api.putDag(dag, {
      nodes: ['a', 'b', 'c'].map((id) => ({ id, function: pass })),
      edges: [
        { from: 'a', to: 'b', parameter: 'x' },
        { from: 'b', to: 'c', parameter: 'x' },
      ],
      layout: { a: { x: 0, y: 0 }, b: { x: 300, y: 0 }, c: { x: 600, y: 0 } },
    });
    await studio.openDag(dag);
    await studio.expectLinks(2);

    await studio.holdLink('c', 'a', 'y');
    await studio.expectRefusal(/would close a loop.*c → a → b → c/u);
    await studio.release();
    await studio.expectLinks(2);

    await studio.holdLink('a', 'c', 'x');
    await studio.release();
    await expect(page.getByTestId('mark')).toContainText('Two lines lead to x');
    await expectAccessible(page, 'a mark');
    await page.getByRole('button', { name: 'Keep only a' }).click();
    await studio.expectLinks(2);
    await expect(edge('a feeds c, parameter x')).toBeAttached();
    await studio.undo();
    await studio.undo();
    await studio.expectLinks(2);
    await expect(edge('b feeds c, parameter x')).toBeAttached();

    await studio.holdLink('b', 'b', 'y');
    await studio.expectRefusal(/cannot wait for itself/u);
    await studio.release();
    await studio.expectLinks(2);

    await studio.link('a', 'c', 'y');
    await studio.expectLinks(3);
  });

  await test.step('an edge goes round a node, even after that was moved into its way', async () => {
    const long = 'a feeds c, parameter y';
    await expect.poll(() => passes(long, 'b')).toBe(false);
    const [lane, b] = [await middleOf(long), await studio.placeOf('b')];
    await studio.moveNode('b', 0, lane.y - b.y);
    await expect.poll(() => passes(long, 'b')).toBe(false);
    await studio.undo();
  });

  await test.step('two fingers pan, a pinch and a wheel zoom, and Ctrl+click selects', async () => {
    const widthOfA = async () => (await page.getByTestId('node-a').boundingBox())!.width;
    const [before, width] = [await studio.placeOf('a'), await widthOfA()];
    await page.mouse.move(before.x, before.y + 250);
    await page.mouse.wheel(0, 120);
    await expect.poll(widthOfA).toBeLessThan(width);
    await page.keyboard.down('Control');
    await page.mouse.wheel(0, 20);
    await page.keyboard.up('Control');
    await expect.poll(widthOfA).toBeLessThan(width * 0.84);
    const zoomed = await studio.placeOf('a');
    await page.mouse.wheel(-30, 20);
    await expect
      .poll(() => studio.placeOf('a'))
      .toEqual({ x: expect.closeTo(zoomed.x + 30, 0), y: expect.closeTo(zoomed.y - 20, 0) });

    await test.step('with motion, Fit ends where it does without', async () => {
      const fit = page.getByRole('button', { name: /^Fit/u });
      await fit.click();
      const fitted = await studio.placeOf('a');
      await page.mouse.move(fitted.x, fitted.y + 250);
      await page.mouse.wheel(-200, 20);
      await expect.poll(() => studio.placeOf('a')).not.toEqual(fitted);
      await page.emulateMedia({ reducedMotion: 'no-preference' });
      await fit.click();
      await expect.poll(() => studio.placeOf('a')).toEqual(fitted);
      await page.emulateMedia({ reducedMotion: 'reduce' });
    });

    await studio.selectNode('a');
    const position = { x: 60, y: 12 };
    await page.getByTestId('node-c').click({ position, modifiers: ['ControlOrMeta'] });
    await expect(page.getByTestId('selection-bar')).toContainText('2 selected');
    await page.getByTestId('node-c').click({ position, button: 'right' });
    await choose('Duplicate');
    await studio.expectNodes('a', 'b', 'c', 'a2', 'c2');
  });

  await test.step('a node, a function and a menu insert into an edge', async () => {
    const [pass, dag] = [unique('pass'), unique('insert')];
    await api.putFunction(pass, 'export default (x = 1) => x');
    await api.putDag(dag, {
      nodes: ['a', 'b', 'loose'].map((id) => ({ id, function: pass })),
      edges: [{ from: 'a', to: 'b', parameter: 'x' }],
      layout: { a: { x: 0, y: 0 }, b: { x: 640, y: 0 }, loose: { x: 320, y: 240 } },
    });
    await studio.switchToDag(dag);
    await studio.expectLinks(1);
    const only = 'a feeds b, parameter x';
    const expectInserted = async (node: string) => {
      await expect(edge(`a feeds ${node}, parameter x`)).toBeAttached();
      await expect(edge(`${node} feeds b, parameter x`)).toBeAttached();
      await studio.undo();
      await studio.expectLinks(1);
      await page.locator('.react-flow__pane').click({ position: { x: 8, y: 8 } });
    };
    await studio.moveNode('loose', 0, -240);
    await expectInserted('loose');

    await (await studio.libraryItem(pass)).hover();
    await page.mouse.down();
    const middle = await middleOf(only);
    await page.mouse.move(middle.x, middle.y, { steps: 10 });
    await page.mouse.up();
    await expectInserted(pass);

    await idle(page);
    const again = await middleOf(only);
    await page.mouse.click(again.x, again.y, { button: 'right' });
    await choose('Insert a node');
    await page.getByTestId('quick-add').fill(pass);
    await studio.press('Enter');
    await expectInserted(pass);

    await studio.selectNode('b');
    await studio.press('Shift+F10');
    await expect(page.getByRole('menu', { name: 'Node b' })).toBeVisible();
    await expectAccessible(page, 'the menu of a node');
    await page.getByRole('menuitem', { name: 'Line from a' }).press('Enter');
    await page
      .getByRole('menu', { name: 'Line from a to b' })
      .getByRole('menuitem')
      .last()
      .press('Enter');
    await studio.expectLinks(0);
  });

  await test.step('a run shows its values, and a note is saved as text', async () => {
    const [order, dag] = [unique('order'), unique('values')];
    await api.putFunction(
      order,
      'export default (x = 0) => ({ id: "o7", note: "n".repeat(300), x })',
    );
    await api.putDag(dag, {
      nodes: ['a', 'b'].map((id) => ({ id, function: order })),
      edges: [{ from: 'a', to: 'b', parameter: 'x', value: 'result.id' }],
      layout: { a: { x: 0, y: 0 }, b: { x: 400, y: 0 } },
    });
    await studio.switchToDag(dag);
    await studio.run();
    await expect(page.getByTestId('value-of-b')).toHaveText('id: "o7"');
    await page.getByTestId('value-of-a').filter({ hasText: 'x: 0' }).click();
    await expect(page.getByTestId('whole-value')).toContainText(`"${'n'.repeat(300)}"`);
    await studio.answer('Close');
    await page.locator('.react-flow__pane').click({ position: { x: 8, y: 8 } });

    const a = await studio.placeOf('a');
    await page.mouse.click(a.x, a.y + 220, { button: 'right' });
    await choose('Add a note');
    await page.getByLabel('Text of the note').fill('<b>Ask</b> Ann');
    await studio.press('Escape');
    const note = page.getByTestId('sticky-note');
    await expect(note).toBeFocused();
    const before = (await note.boundingBox())!;
    await note.hover();
    await page.mouse.down();
    await page.mouse.move(before.x + 300, before.y + 20, { steps: 4 });
    await page.mouse.up();
    await expect.poll(async () => (await note.boundingBox())!.x).toBeGreaterThan(before.x + 150);
    await studio.press('Delete');
    await expect(note).toHaveCount(0);
    await studio.undo();
    await expect(note).toHaveText('<b>Ask</b> Ann');
    await studio.save();
    await studio.expectSaved();
    const saved = await api.http.get<{ layout: object }>(`/api/v1/dags/${dag}`);
    expect(Object.keys(saved.body.layout)).toContain('#1 <b>Ask</b> Ann');
  });

  await test.step('several nodes are selected with a box, and a double click adds where it is', async () => {
    const [pass, dag] = [unique('pass'), unique('several')];
    await api.putFunction(pass, 'export default (x = 1) => x');
    await api.putDag(dag, {
      nodes: ['a', 'b'].map((id) => ({ id, function: pass })),
      edges: [{ from: 'a', to: 'b', parameter: 'x' }],
      layout: { a: { x: 0, y: 0 }, b: { x: 300, y: 0 } },
    });
    await studio.switchToDag(dag);
    const [a, b] = [await studio.placeOf('a'), await studio.placeOf('b')];
    await page.mouse.move(a.x - 160, a.y + 120);
    await page.mouse.down();
    await page.mouse.move(b.x, b.y, { steps: 10 });
    await page.mouse.up();
    const bar = page.getByTestId('selection-bar');
    await expect(bar).toContainText('2 selected');
    expect((await studio.placeOf('a')).x).toBe(a.x);
    await studio.moveNode('a', 40, 160);
    expect((await studio.placeOf('b')).y).toBeGreaterThan(b.y + 80);
    await studio.undo();
    await bar.getByRole('button', { name: 'Duplicate' }).click();
    await studio.expectNodes('a', 'b', 'a2', 'b2');
    await bar.getByRole('button', { name: 'Delete' }).click();
    await studio.expectNodes('a', 'b');
    await expect(bar).toHaveCount(0);

    await page.mouse.dblclick(a.x, a.y + 240);
    await page.getByTestId('quick-add').fill(pass);
    await studio.press('Enter');
    await studio.expectNodes('a', 'b', pass);
    expect(Math.abs((await studio.placeOf(pass)).x - a.x)).toBeLessThan(40);
  });

  await test.step('a frame moves its nodes, and is published with the layout', async () => {
    await studio.press('ControlOrMeta+a');
    await page.getByTestId('selection-bar').getByRole('button', { name: 'Frame' }).click();
    await page.getByLabel('Title of the frame').fill('Both');
    await studio.press('Enter');
    await expect(page.getByTestId('frame')).toBeFocused();
    const before = await studio.placeOf('b');
    await studio.press('Alt+ArrowDown');
    expect((await studio.placeOf('b')).y).toBeGreaterThan(before.y);
    await studio.save();
    await studio.expectSaved();
    const dag = await page.getByTestId('dag-name').textContent();
    const saved = await api.http.get<{ layout: object }>(`/api/v1/dags/${dag}`);
    expect(Object.keys(saved.body.layout)).toEqual(
      expect.arrayContaining(['#1 Both', '#1:corner']),
    );
  });

  await test.step('the palette runs, goes, adds, opens and chooses', async () => {
    const [pass, dag, other] = [unique('pass'), unique('one'), unique('two')];
    await api.putFunction(pass, 'export default (x = 1) => x');
    await api.putDag(dag, { nodes: [{ id: 'only', function: pass }], edges: [] });
    await api.putDag(other, { nodes: [{ id: 'else', function: pass }], edges: [] });

    await studio.switchToDag(dag);
    await studio.find('run', 'Run');
    await studio.expectSucceeded('only');
    await studio.find('go to only', 'Go to only');
    await expect(page.getByTestId('node-only')).toHaveAttribute('data-selected', 'true');
    await studio.find(`add ${pass}`, `Add ${pass}`);
    await studio.expectNodes('only', pass);
    await studio.find('undo', 'Undo');
    await studio.expectNodes('only');
    await studio.find('level cut', 'Causal cut');
    await expect(page.getByTestId('level')).toHaveAttribute('data-level', 'causal-cut');
    await studio.find(`open ${other}`, `Open ${other}`);
    await studio.expectNodes('else');

    await studio.press('ControlOrMeta+k');
    await page.getByTestId('palette-input').fill('no such thing');
    await expect(page.getByRole('dialog')).toContainText('Nothing is called');
    await studio.press('Escape');
    await expect(page.getByTestId('palette-input')).toHaveCount(0);
  });

  await test.step('nodes are duplicated, cut, and pasted into another DAG', async () => {
    const [pass, dag, other] = [unique('pass'), unique('from'), unique('to')];
    await api.putFunction(pass, 'export default (x = 1) => x');
    await api.putDag(dag, {
      nodes: ['a', 'b'].map((id) => ({ id, function: pass })),
      edges: [{ from: 'a', to: 'b', parameter: 'x' }],
      layout: { a: { x: 0, y: 0 }, b: { x: 300, y: 0 } },
    });
    await api.putDag(other, { nodes: [{ id: 'b', function: pass }], edges: [] });

    await studio.switchToDag(dag);
    await studio.selectNode('a');
    await studio.press('ControlOrMeta+a', 'ControlOrMeta+d');
    await studio.expectNodes('a', 'b', 'a2', 'b2');
    await studio.expectLinks(2);
    await studio.expectNote(/Duplicated as 2 nodes/u);
    await studio.press('ControlOrMeta+x');
    await studio.expectNodes('a', 'b');
    await studio.undo();
    await studio.expectNodes('a', 'b', 'a2', 'b2');
    await studio.expectNote(/Undone: Cut 2 nodes/u);
    await studio.undo();
    await studio.expectLinks(1);

    await studio.selectNode('a');
    await studio.press('ControlOrMeta+a', 'ControlOrMeta+c');
    await studio.expectNote(/Copied 2 nodes/u);
    await studio.switchToDag(other);
    await studio.press('ControlOrMeta+v');
    await studio.expectNodes('b', 'a', 'b2');
    await studio.expectLinks(1);
    await studio.save();
    await studio.expectSaved();
    const saved = await api.http.get<{ edges: unknown }>(`/api/v1/dags/${other}`);
    expect(saved.body.edges).toEqual([{ from: 'a', to: 'b2', parameter: 'x' }]);

    // Selected text is copied as text, not as nodes.
    await studio.fromDagMenu('Rename');
    await page.getByTestId('dag-name-field').press('ControlOrMeta+a');
    await studio.press('ControlOrMeta+c');
    await page.getByTestId('dag-name-field').fill('');
    await studio.press('ControlOrMeta+v');
    await expect(page.getByTestId('dag-name-field')).toHaveValue(other);
  });

  await test.step('an example that is opened by its address has its arguments', async () => {
    await api.installExample('composition');
    await studio.switchToDag('composition');
    await idle(page);
    await studio.run();
    await studio.expectSucceeded('increment', 'square');
  });
});
