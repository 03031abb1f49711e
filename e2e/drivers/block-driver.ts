/** Fills in the panel of a block. */
import type { Locator, Page } from '@playwright/test';
import { idle } from './idle.ts';
import { StudioDriver } from './studio-driver.ts';

export class BlockDriver {
  readonly page: Page;
  readonly panel: Locator;
  /** The panel's end, with what the example will send, put or answer. */
  readonly preview: Locator;

  constructor(page: Page) {
    this.page = page;
    this.panel = page.getByTestId('panel');
    this.preview = this.panel.getByTestId('panel-preview');
  }

  /** Such as `Key`, `Body, amount` or `Condition 1, field`. */
  slot(label: string): Locator {
    return this.panel.locator(`[data-slot="${label}"]`);
  }

  field(name: string): Locator {
    return this.panel.getByTestId('field-column').locator(`[data-field="${name}"]`).first();
  }

  button(name: string): Locator {
    return this.panel.getByRole('button', { name, exact: true });
  }

  /** Clicks an entry of the library, which adds it after the selected card. */
  async add(name: string): Promise<void> {
    await idle(this.page);
    const library = this.page.getByRole('navigation', { name: 'Library' });
    if (!(await library.isVisible())) await this.page.getByTestId('show-library').click();
    await library.getByRole('button', { name, exact: true }).click();
    await idle(this.page);
  }

  /** Types at the end of the slot. */
  async type(label: string, text: string): Promise<void> {
    await this.slot(label).getByRole('textbox').focus();
    await this.page.keyboard.type(text);
  }

  /** Carries the field over the target, and keeps the button down. */
  async hold(name: string, target: Locator): Promise<void> {
    await target.scrollIntoViewIfNeeded();
    await this.field(name).hover();
    await this.page.mouse.down();
    await target.hover();
  }

  async drag(name: string, target: Locator): Promise<void> {
    await this.hold(name, target);
    await this.page.mouse.up();
    await idle(this.page);
  }

  async choose(label: string, option: string): Promise<void> {
    await this.panel
      .locator('[aria-haspopup="listbox"]')
      .and(this.page.getByRole('button', { name: label }))
      .first()
      .click();
    await this.page.getByRole('option', { name: option, exact: true }).click();
  }

  async addRow(section: string, name: string, text: string): Promise<void> {
    await this.button(`Add: Row of ${section}`).click();
    await this.page.keyboard.type(name);
    await this.page.keyboard.press('Tab');
    await this.page.keyboard.type(text);
  }

  async fit(): Promise<void> {
    await this.page.getByRole('button', { name: 'Fit everything in view' }).click();
    await idle(this.page);
  }

  /** Draws a line from an outcome of one card to another card. */
  async lead(from: string, outcome: string, to: string): Promise<void> {
    await this.fit();
    await new StudioDriver(this.page).drag(
      this.page.getByTestId(`output-${from}-${outcome}`),
      this.page.getByTestId(`node-${to}`),
    );
  }

  async publish(name: string): Promise<void> {
    const studio = new StudioDriver(this.page);
    await studio.pressPublish();
    await this.page.getByLabel('Name of the DAG').fill(name);
    await studio.confirmPublish();
    await studio.expectSaved();
  }

  /** Into whatever has the focus. */
  async paste(text: string): Promise<void> {
    await this.page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    await this.page.evaluate((copied) => navigator.clipboard.writeText(copied), text);
    await this.page.keyboard.press('ControlOrMeta+v');
    await idle(this.page);
  }
}
