/**
 * The page object of the studio: the actions and assertions that stories share.
 */
import type { Locator, Page } from '@playwright/test';
import type { ConsistencyLevel } from '@stormglass/core';
import type { VersionVector } from '@stormglass/contract';
import { expectShown } from './brief-texts.ts';
import { idle } from './idle.ts';
import { expect, EXPECT_MS } from './patient-expect.ts';
import { RunsDriver } from './runs-driver.ts';
import { switchTo } from './switch-to.ts';

/** A mark on a node: one key that it read or wrote, and the version. */
export interface Mark {
  readonly key: string;
  readonly outcome: string;
  readonly version: VersionVector;
}

/** Steps of one drag: the page sees the pointer move, not jump. */
const DRAG_STEPS = 10;
const FIRST_CELL = { x: 150, y: 260 };
const CELL = { width: 300, height: 210 };
const TAB_PRESSES_MAX = 80;
const MARKS_MAX = 5;

export const CANVAS_NOTE = '[data-testid="canvas-note"]';

const byText = (a: string, b: string): number => a.localeCompare(b);

/** Once the target is at rest: a panel that opens, or a new node, moves the view for some frames. */
const center = async (target: Locator): Promise<{ x: number; y: number }> => {
  await idle(target.page());
  await target.evaluate(async (element) => {
    for (let [last, frames] = ['', 0]; frames < 3;) {
      await new Promise(requestAnimationFrame);
      const now = JSON.stringify(element.getBoundingClientRect());
      [last, frames] = [now, now === last ? frames + 1 : 0];
    }
  });
  const box = await target.boundingBox();
  if (box === null) throw new Error('It is not on the screen.');
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
};

const marksOf = (chips: Locator): Promise<readonly Mark[]> =>
  chips.evaluateAll((elements) =>
    elements.map((element) => ({
      key: element.getAttribute('data-key') ?? '',
      outcome: element.getAttribute('data-outcome') ?? '',
      version: JSON.parse(element.getAttribute('data-version') ?? '{}'),
    })),
  );

export class StudioDriver {
  readonly page: Page;

  constructor(page: Page) {
    this.page = page;
  }

  // Navigation. Addresses are relative, because the base URL may name a space.

  async open(): Promise<void> {
    await this.page.goto('./');
    await this.expectConnection('live');
  }

  async startEmpty(): Promise<void> {
    await this.page.getByTestId('start-empty').click();
    await this.#canvasIsReady();
  }

  async pressExample(id: string): Promise<void> {
    const [all, card] = [
      this.page.getByTestId('all-examples'),
      this.page.getByTestId(`example-${id}`),
    ];
    await all.waitFor();
    if ((await card.count()) === 0) await all.click();
    await card.click();
  }

  async openExample(id: string): Promise<void> {
    await this.pressExample(id);
    await this.#canvasIsReady();
  }

  async openDag(name: string): Promise<void> {
    await this.page.goto(`d/${name}`);
    await this.#canvasIsReady();
    await this.expectConnection('live');
  }

  /** Like {@link openDag}, for a later step of a story: the page is not loaded again. */
  async switchToDag(name: string): Promise<void> {
    // The editor asks for the functions again, and the step's own may be missing until it has them.
    await Promise.all([
      this.page.waitForResponse(/\/functions(?:\?|$)/u),
      switchTo(this.page, `./d/${name}`),
    ]);
    await this.#canvasIsReady();
    await this.expectConnection('live');
  }

  async reload(): Promise<void> {
    await this.page.reload();
    await this.#canvasIsReady();
  }

  async #canvasIsReady(): Promise<void> {
    await expect(this.page.getByTestId('canvas')).toHaveAttribute('data-ready', 'true');
  }

  /** The run's page has a canvas too, which may be there for a moment longer. */
  async #backFromRunPage(): Promise<void> {
    await this.page.goBack();
    await expect(this.page.getByRole('region', { name: 'This run', exact: true })).toHaveCount(0);
    await this.#canvasIsReady();
  }

  // The bar's menus

  async fromDagMenu(item: string): Promise<void> {
    await this.page.getByTestId('dag-menu').click();
    await this.page.getByRole('menuitem', { name: item }).click();
  }

  async fromRunMenu(item: string): Promise<void> {
    await this.page.getByTestId('run-menu').click();
    await this.page.getByRole('menuitem', { name: item }).click();
  }

  /** Goes from the headline over the canvas to the run's page, does something there, and comes back. */
  async onRunPage<T>(act: () => Promise<T>): Promise<T> {
    const { page } = this;
    if (/\/r\/[^/]+/u.test(page.url())) return act();
    await page.getByRole('link', { name: 'Open the run' }).press('Enter');
    const result = await act();
    await this.#backFromRunPage();
    return result;
  }

  /** Opens the events of the shown run, on its page. */
  async openEvents(): Promise<void> {
    await expect(this.page.getByRole('link', { name: 'Open the run' })).toBeVisible();
    await this.press('ControlOrMeta+j');
    await expect(this.page.getByTestId('events-row').first()).toBeVisible();
  }

  /** Does something on the cluster's page in a second tab, so that this one keeps what it shows. */
  async #onClusterPage(act: (page: Page) => Promise<void>): Promise<void> {
    const page = await this.page.context().newPage();
    await page.goto(new URL('/cluster', this.page.url()).href);
    await act(page);
    await page.close();
  }

  // Drawing

  async renameDag(name: string): Promise<void> {
    await this.fromDagMenu('Rename');
    await this.page.keyboard.type(name);
    await this.page.keyboard.press('Enter');
    await expect(this.page.getByTestId('dag-name')).toHaveText(name);
  }

  /** Unfolds the library's list if the function is not among its first rows. */
  async libraryItem(name: string): Promise<Locator> {
    await idle(this.page);
    const item = this.page.getByTestId(`library-item-${name}`);
    const more = this.page
      .getByTestId('more-functions')
      .and(this.page.locator('[aria-expanded="false"]'));
    await item.or(more).first().waitFor();
    if ((await item.count()) === 0) await more.click();
    return item;
  }

  /** Drags a block of the library onto a node, without releasing the button. */
  async holdBlock(block: string, node: string): Promise<void> {
    const to = await center(this.page.getByTestId(`node-${node}`));
    await this.page
      .getByRole('navigation', { name: 'Library' })
      .getByRole('button', { name: new RegExp(`^${block}`, 'u') })
      .hover();
    await this.page.mouse.down();
    await this.page.mouse.move(to.x, to.y, { steps: DRAG_STEPS });
    await expect(this.page.getByTestId('drop-hint')).toContainText(node);
  }

  /** Drags a function from the library to a cell of an imagined grid on the canvas. */
  async dragToCanvas(name: string, column: number, row: number): Promise<void> {
    const { page } = this;
    const item = await this.libraryItem(name);
    await item.scrollIntoViewIfNeeded();
    const canvas = await page.getByTestId('canvas').boundingBox();
    if (canvas === null) throw new Error('There is no canvas.');
    const from = await center(item);
    await page.mouse.move(from.x, from.y);
    await page.mouse.down();
    const x = canvas.x + FIRST_CELL.x + column * CELL.width;
    const y = canvas.y + FIRST_CELL.y + row * CELL.height;
    await page.mouse.move(x, y, { steps: DRAG_STEPS });
    await page.mouse.up();
    await expect(page.getByTestId(`node-${name}`)).toBeVisible();
    await this.#clearSelection();
  }

  /** Draws from the result of one node to a parameter of another. */
  async link(from: string, to: string, parameter: string): Promise<void> {
    const before = await this.#edges().count();
    await this.holdLink(from, to, parameter);
    await this.page.mouse.up();
    await expect(this.#edges()).toHaveCount(before + 1);
  }

  /** Drags a link to the parameter without releasing the button. */
  async holdLink(from: string, to: string, parameter: string): Promise<void> {
    const port = (name: string) => this.page.getByTestId(`port-${name}`);
    await this.#hold(port(`${from}-result`), port(`${to}-${parameter}`));
  }

  /** Playwright's `dragTo` loses the drag on a canvas whose view is still moving. */
  async drag(from: Locator, to: Locator): Promise<void> {
    await this.#hold(from, to);
    await this.release();
  }

  async #hold(from: Locator, to: Locator): Promise<void> {
    const start = await center(from);
    const end = await center(to);
    await this.page.mouse.move(start.x, start.y);
    await this.page.mouse.down();
    await this.page.mouse.move(end.x, end.y, { steps: DRAG_STEPS });
  }

  async release(): Promise<void> {
    await this.page.mouse.up();
  }

  async moveNode(node: string, dx: number, dy: number): Promise<void> {
    const from = await center(this.page.getByTestId(`node-${node}`).getByText(node).first());
    await this.page.mouse.move(from.x, from.y);
    await this.page.mouse.down();
    await this.page.mouse.move(from.x + dx, from.y + dy, { steps: DRAG_STEPS });
    await this.page.mouse.up();
  }

  async placeOf(node: string): Promise<{ x: number; y: number }> {
    return center(this.page.getByTestId(`node-${node}`));
  }

  async undo(): Promise<void> {
    await this.page.getByTestId('undo').click();
  }

  async redo(): Promise<void> {
    await this.page.getByTestId('redo').click();
  }

  async deleteNode(node: string): Promise<void> {
    await this.selectNode(node);
    await this.page.keyboard.press('Delete');
  }

  async renameNode(node: string, name: string): Promise<void> {
    await this.selectNode(node);
    await this.press('F2');
    await this.page.getByLabel(`New name of ${node}`).fill(name);
    await this.press('Enter');
  }

  /** Presses a button of the open dialog. */
  async answer(name: string): Promise<void> {
    await this.page.getByRole('dialog').getByRole('button', { name }).press('Enter');
  }

  async expectSideBySide(theirs: string, mine: string): Promise<void> {
    await expect(this.page.getByTestId('side-by-side').getByRole('group')).toContainText([
      theirs,
      mine,
    ]);
  }

  /** Opens the dialog of publishing, or that of a conflict. */
  async pressPublish(): Promise<void> {
    await this.page.getByTestId('save').click();
  }

  async confirmPublish(): Promise<void> {
    await this.page.getByTestId('confirm-publish').click();
  }

  /** Publishes the DAG and its functions. */
  async save(): Promise<void> {
    await this.pressPublish();
    await this.confirmPublish();
  }

  async expectSaved(): Promise<void> {
    await expect(this.page.getByTestId('save-state')).toHaveText('Published');
  }

  async expectNodes(...nodes: readonly string[]): Promise<void> {
    await expect
      .poll(async () => {
        const all = this.page
          .getByTestId('canvas')
          .locator('.react-flow__node-card, .react-flow__node-shown');
        const ids = await all.evaluateAll((found) =>
          found.map((node) => node.getAttribute('data-id')),
        );
        return ids.map(String).toSorted(byText);
      })
      .toEqual(nodes.toSorted(byText));
  }

  async expectLinks(count: number): Promise<void> {
    await expect(this.#edges()).toHaveCount(count);
  }

  /** The reason why a link is refused, at the pointer. */
  async expectRefusal(sentence: RegExp): Promise<void> {
    await expect(this.page.getByTestId('refusal')).toHaveText(sentence);
  }

  /** Without those by which a node only hangs on the start. */
  #edges(): Locator {
    return this.page.getByTestId('canvas').locator('.react-flow__edge:has([data-stored])');
  }

  // Writing functions

  /** Makes a function, which stays a draft. It gets a node, and its code has the focus. */
  async newFunction(name: string): Promise<void> {
    await this.page.getByTestId('new-function').click();
    await this.page.getByTestId('new-function-name').fill(name);
    await this.page.getByTestId('create-function').click();
    await expect(this.page.getByRole('textbox', { name: `Source of ${name}` })).toBeFocused();
  }

  async openFunction(name: string): Promise<void> {
    await (await this.libraryItem(name)).click();
    await expect(this.#code()).toBeVisible();
  }

  /** The panel of the selected card. */
  get panel(): Locator {
    return this.page.getByTestId('panel');
  }

  /** Unfolds a row of the panel, such as `fails` or `more`, and returns it. */
  async unfold(row: string): Promise<Locator> {
    const fold = this.panel.getByTestId(`fold-${row}`);
    const button = fold.getByRole('button').first();
    if ((await button.getAttribute('aria-expanded')) === 'false') await button.click();
    return fold;
  }

  /** Opens the workbench of the selected node, unless one is open. */
  async openWorkbench(): Promise<void> {
    const button = this.page.getByTestId('open-workbench');
    await expect(button.or(this.#code()).filter({ visible: true })).toBeVisible();
    if (await button.isVisible()) await button.click();
    await expect(this.#code()).toBeVisible();
  }

  /** Replaces the whole source that is open. */
  async typeSource(source: string): Promise<void> {
    await this.openWorkbench();
    await this.#code().click();
    await this.page.keyboard.press('ControlOrMeta+a');
    await this.page.keyboard.insertText(source);
  }

  async expectSource(source: string): Promise<void> {
    await this.openWorkbench();
    await expect(this.#code()).toHaveText(source);
  }

  async pressPublishFunction(): Promise<void> {
    await this.page.getByTestId('save-function').click();
  }

  async saveFunction(): Promise<void> {
    await this.pressPublishFunction();
    await this.confirmPublish();
  }

  async expectFunctionSaved(): Promise<void> {
    await expect(this.page.getByTestId('save-function')).toHaveText(/^Published/u);
  }

  /** Expects the line and column in the message, and a marker at that line. */
  async expectSourceProblem(place: {
    readonly line: number;
    readonly column: number;
  }): Promise<void> {
    const editor = this.page.getByTestId('code-editor');
    await expect(this.page.getByTestId('code-problem')).toContainText(
      `Line ${place.line}, column ${place.column}`,
    );
    // Leaving the code checks it too. A Publish that is still in progress would take the next text.
    await expect(editor.locator('[data-pending]')).toHaveCount(0);
    const mark = editor.locator('.cm-lint-marker-error');
    await expect(mark).toBeVisible();
    // The marker is drawn again after each check of the code.
    await expect(async () => {
      const marked = await center(mark);
      const line = await editor
        .locator('.cm-line')
        .nth(place.line - 1)
        .boundingBox();
      expect(marked.y).toBeGreaterThan(line!.y);
      expect(marked.y).toBeLessThan(line!.y + line!.height);
    }).toPass({ timeout: EXPECT_MS });
  }

  async expectNoSourceProblem(): Promise<void> {
    await expect(this.page.getByTestId('code-problem')).toHaveCount(0);
  }

  /** Types after the last character, and reads the list of completions. */
  async completionsOf(text: string): Promise<readonly string[]> {
    await this.#code().click();
    await this.page.keyboard.press('ControlOrMeta+End');
    await this.page.keyboard.type(text);
    // The list for an earlier letter stays, disabled, until that for the last one has come.
    const list = this.page.locator(
      '.cm-tooltip-autocomplete:not(.cm-tooltip-autocomplete-disabled)',
    );
    const options = list.locator('.cm-completionLabel');
    await expect(options.first()).toBeVisible();
    return options.allTextContents();
  }

  #code(): Locator {
    return this.page.getByTestId('code-editor').locator('.cm-content');
  }

  // Running

  async setArgument(node: string, parameter: string, text: string): Promise<void> {
    await this.withArgument(node, parameter, (field) => field.fill(text));
  }

  async expectArgument(node: string, parameter: string, text: string | RegExp): Promise<void> {
    await this.withArgument(node, parameter, (field) => expect(field).toHaveValue(text));
  }

  /** Opens the start's panel, unless a refused run has, and closes it afterwards. */
  async withArgument(
    node: string,
    parameter: string,
    act: (field: Locator) => Promise<void>,
  ): Promise<void> {
    const field = this.page.getByTestId(`argument-${node}-${parameter}`);
    if (await field.isHidden()) await this.fromRunMenu('Example and options');
    await expect(this.panel.getByTestId('fold-options')).toBeVisible();
    // A port that has a fixed value stands among the options.
    if (await field.isHidden()) await this.unfold('options');
    await act(field);
    await this.panel.getByRole('button', { name: 'Close', exact: true }).click();
  }

  async chooseLevel(level: ConsistencyLevel): Promise<void> {
    await this.page.getByTestId('level').click();
    const wanted = this.page.getByTestId(`level-${level}`);
    await expect(this.page.getByTestId('level-causal')).toBeVisible();
    if (await wanted.isHidden()) await this.page.getByTestId('more-levels').click();
    await wanted.click();
    await expect(this.page.getByTestId('level')).toHaveAttribute('data-level', level);
  }

  async pressRun(): Promise<void> {
    await this.page.getByTestId('run').click();
  }

  /** Presses Run. Resolves to the invocation id that then appears in the URL. */
  async run(): Promise<string> {
    const before = this.#shownInvocation();
    await this.pressRun();
    return this.#nextInvocation(before);
  }

  async #nextInvocation(before: string | undefined): Promise<string> {
    await expect
      .poll(() => this.#shownInvocation(), { message: 'the address names the new run' })
      .not.toBe(before);
    return this.#shownInvocation() ?? '';
  }

  #shownInvocation(): string | undefined {
    const match = /(?:\/r\/|[?&]run=)(?<id>[^/?#&]+)/u.exec(this.page.url());
    return match?.groups?.['id'];
  }

  async expectShownRun(invocation: string): Promise<void> {
    await expect.poll(() => this.#shownInvocation()).toBe(invocation);
  }

  /** Takes an earlier run from the tab *Runs* onto the canvas. */
  async showRun(invocation: string): Promise<void> {
    await this.openRun(invocation);
    await this.openTab('Edit');
    await this.#canvasIsReady();
    await this.expectShownRun(invocation);
  }

  async openRun(invocation: string): Promise<void> {
    await this.openTab('Runs');
    await new RunsDriver(this.page).show('All runs');
    await this.page.getByTestId(`run-${invocation}`).click();
    await expect(this.page.getByTestId('provenance')).toHaveAttribute('data-run', invocation);
  }

  async openTab(name: string): Promise<void> {
    await this.page.getByRole('navigation', { name: 'Places' }).getByRole('link', { name }).click();
  }

  async expectStatus(node: string, status: string): Promise<void> {
    await expect(this.#runOf(node)).toHaveAttribute('data-status', status);
  }

  async expectSucceeded(...nodes: readonly string[]): Promise<void> {
    for (const node of nodes) await this.expectStatus(node, 'succeeded');
  }

  async expectAttempt(node: string, attempt: number): Promise<void> {
    await expect(this.#runOf(node)).toHaveAttribute('data-attempt', String(attempt));
  }

  /** No node shows anything of a run. */
  async expectNoMarks(): Promise<void> {
    await expect(this.page.locator('[data-testid^="node-"][data-status]')).toHaveCount(0);
    await expect(this.page.getByTestId('read-chip')).toHaveCount(0);
    await expect(this.page.getByTestId('write-chip')).toHaveCount(0);
  }

  /** The executor that a node shows, such as `w1/e2`. */
  async executorOf(node: string): Promise<string> {
    await idle(this.page);
    const text = (await this.#runOf(node).textContent()) ?? '';
    return /w\d\/e\d/u.exec(text)?.[0] ?? '';
  }

  reads(node: string): Promise<readonly Mark[]> {
    return this.#accesses(node, 'read');
  }

  writes(node: string): Promise<readonly Mark[]> {
    return this.#accesses(node, 'write');
  }

  /** From the marks, or from their table where the node has no room for all of them. */
  async #accesses(node: string, kind: 'read' | 'write'): Promise<readonly Mark[]> {
    await idle(this.page);
    const run = this.#runOf(node);
    const isFull = kind === 'write' && (await run.getByTestId(/-chip$/u).count()) === MARKS_MAX;
    if (!isFull && (await run.getByTestId('read-bar').count()) === 0)
      return marksOf(run.getByTestId(`${kind}-chip`));
    const rows = await marksOf((await this.pointAtMarks(node)).locator('tbody tr'));
    await this.page.mouse.move(0, 0);
    return rows.filter(({ outcome }) => (outcome === 'write') === (kind === 'write'));
  }

  /** Returns the table of the node's reads and writes. */
  async pointAtMarks(node: string): Promise<Locator> {
    const table = this.page.getByTestId('access-table');
    // A tooltip opens only for a pointer that arrives: not if the page scrolls or moves the focus just then.
    await expect(async () => {
      await this.page.mouse.move(0, 0, { steps: 2 });
      await expect(table).toHaveCount(0);
      await this.#runOf(node).getByTestId('access-marks').hover();
      await expect(table).toBeVisible({ timeout: 5_000 });
    }).toPass({ timeout: 40_000 });
    return table;
  }

  /** The size of each node in canvas pixels. Fails if two nodes overlap. */
  async sizesOfSeparateNodes(): Promise<readonly string[]> {
    await idle(this.page);
    const nodes = this.page.getByTestId('canvas').locator('.react-flow__node');
    const boxes = await nodes.evaluateAll((found) =>
      found.map((node) => {
        const { left, right, top, bottom } = node.getBoundingClientRect();
        const size = `${node.getAttribute('data-id')} ${node.clientWidth}×${node.clientHeight}`;
        return { size, left, right, top, bottom };
      }),
    );
    const overlaps = boxes.flatMap((a, at) =>
      boxes
        .slice(0, at)
        .filter((b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom)
        .map((b) => `${a.size} and ${b.size}`),
    );
    expect(overlaps, 'nodes that overlap').toEqual([]);
    return boxes.map(({ size }) => size);
  }

  /** The keys that a node shows as read, each with how it was found. */
  async expectReads(node: string, expected: Readonly<Record<string, string>>): Promise<void> {
    await expect
      .poll(async () =>
        Object.fromEntries((await this.reads(node)).map(({ key, outcome }) => [key, outcome])),
      )
      .toEqual(expected);
  }

  async expectEveryReadIs(node: string, outcome: string): Promise<void> {
    await expect
      .poll(async () => [...new Set((await this.reads(node)).map((mark) => mark.outcome))])
      .toEqual([outcome]);
  }

  async expectResult(value: unknown): Promise<void> {
    await this.#clearSelection();
    await expect
      .poll(async () => {
        const text = await this.page.getByTestId('result').textContent();
        return text === null ? undefined : JSON.parse(text);
      })
      .toEqual(value);
  }

  async expectArgumentError(node: string, parameter: string, message: RegExp): Promise<void> {
    const field = this.page.getByTestId(`argument-${node}-${parameter}`);
    await expect(field).toHaveAttribute('aria-invalid', 'true');
    await expect(field).toHaveAccessibleDescription(message);
    await expect(field).toBeFocused();
  }

  /** The problem of the shown run, on its page. */
  async expectRunProblem(type: string, text: RegExp): Promise<void> {
    await this.onRunPage(async () => {
      const problem = this.page.getByTestId('problem');
      await expect(problem).toHaveAttribute('data-type', type);
      await expect(problem).toContainText(text);
    });
  }

  /** The line of the user's own source at which the run failed. */
  async expectFailingLine(line: number, text: string): Promise<void> {
    await this.onRunPage(async () => {
      const lines = this.page.getByTestId('failing-line');
      await expect(lines).toHaveAttribute('data-line', String(line));
      await expect(lines.locator('[data-failing]')).toContainText(text);
    });
  }

  async selectNode(node: string): Promise<void> {
    await this.page.getByTestId(`node-${node}`).click({ position: { x: 60, y: 20 } });
  }

  async #clearSelection(): Promise<void> {
    const workbench = this.page.getByRole('button', { name: 'Close the workbench' });
    if (await workbench.isVisible()) await workbench.click();
    const close = this.panel.getByRole('button', { name: 'Close', exact: true });
    if (await close.isVisible()) await close.click();
  }

  /** The run status element of a node. */
  #runOf(node: string): Locator {
    return this.page.getByTestId(`node-${node}-status`);
  }

  // Explaining

  /** Unfolds the reason for a key that a node read, through its marks. */
  async explain(node: string, key: string): Promise<void> {
    await this.#runOf(node).getByTestId('access-marks').click();
    const read = this.page
      .getByTestId('access')
      .filter({ has: this.page.getByRole('link', { name: key }) });
    const why = read.getByRole('button', { name: 'Why?' }).first();
    if ((await why.getAttribute('aria-expanded')) === 'false') await why.click();
    await expect(this.page.getByTestId('why')).toBeVisible();
  }

  async expectWhy(texts: readonly (string | RegExp)[]): Promise<void> {
    const why = this.page.getByTestId('why');
    for (const text of texts) await expect(why).toContainText(text);
  }

  /** The kinds of the events of a short run, in order, once its last has come. */
  async eventKinds(): Promise<readonly string[]> {
    await this.openEvents();
    const end = this.page.locator('[data-testid="events-row"][data-kind="invocation.finished"]');
    await expect(end.first()).toBeAttached();
    const kinds = await this.page
      .getByTestId('events-row')
      .evaluateAll((found) => found.map((row) => row.getAttribute('data-kind') ?? ''));
    await this.#backFromRunPage();
    return kinds;
  }

  // The cluster and the connection

  async expectConnection(state: 'live' | 'reconnecting'): Promise<void> {
    await expect(this.page.getByTestId('connection')).toHaveAttribute('data-state', state, {
      timeout: 20_000,
    });
  }

  async expectProvenance(kind: RegExp): Promise<void> {
    await expect(this.page.getByTestId('provenance')).toHaveAttribute('data-kind', kind);
  }

  async expectCluster(workers: readonly string[], storage: readonly string[]): Promise<void> {
    await this.#onClusterPage(async (page) => {
      for (const id of workers) {
        await expect(page.getByTestId(`worker-${id}`)).toHaveAttribute('data-state', 'running', {
          timeout: 20_000,
        });
      }
      for (const id of storage) await expect(page.getByTestId(`storage-${id}`)).toBeVisible();
    });
  }

  async killWorker(id: string): Promise<void> {
    await this.#onClusterPage(async (page) => {
      await page.getByTestId(`kill-${id}`).click();
      await page
        .getByRole('dialog')
        .getByRole('button', { name: `Kill ${id}` })
        .dblclick();
      await expect(page.getByRole('dialog')).toBeHidden();
    });
  }

  // Finding by name

  /** Searches the palette and picks the first result. */
  async find(text: string, expected: string): Promise<void> {
    await this.page.keyboard.press('ControlOrMeta+k');
    await this.page.getByTestId('palette-input').fill(text);
    await expect(this.page.getByTestId('palette-option').first()).toContainText(expected);
    await this.page.keyboard.press('Enter');
    await expect(this.page.getByTestId('palette-input')).toHaveCount(0);
  }

  /** Expects the canvas note that reports an action, though it may have gone by now. */
  async expectNote(sentence: RegExp): Promise<void> {
    await expectShown(this.page, CANVAS_NOTE, sentence);
  }

  // The keyboard

  async press(...keys: readonly string[]): Promise<void> {
    for (const key of keys) await this.page.keyboard.press(key);
  }

  async type(text: string): Promise<void> {
    await this.page.keyboard.type(text);
  }

  /** Presses Tab until the element has the focus. */
  async tabTo(testId: string): Promise<void> {
    // A screen that is still loading has nothing to reach.
    await expect(this.page.getByTestId(testId)).toBeVisible();
    for (let presses = 0; presses < TAB_PRESSES_MAX; presses += 1) {
      if (await this.#hasKeyboard(testId)) return;
      await this.page.keyboard.press('Tab');
    }
    throw new Error(`${testId} was not reached with ${TAB_PRESSES_MAX} presses of Tab.`);
  }

  async expectKeyboardAt(testId: string): Promise<void> {
    await expect.poll(() => this.#hasKeyboard(testId)).toBe(true);
  }

  /** Whether the focus is inside the element, or on its direct wrapper. */
  #hasKeyboard(testId: string): Promise<boolean> {
    return this.page.evaluate((id) => {
      const { activeElement } = document;
      if (activeElement === null || activeElement === document.body) return false;
      const target = document.querySelector(`[data-testid="${id}"]`);
      if (target === null) return false;
      return target.contains(activeElement) || activeElement.firstElementChild === target;
    }, testId);
  }
}
