/**
 * The page object of *Runs*: the list to work off, and the search of all runs.
 */
import type { Locator, Page } from '@playwright/test';
import { expect } from './patient-expect.ts';

export class RunsDriver {
  readonly #page: Page;

  constructor(page: Page) {
    this.#page = page;
  }

  /** Follows the bar's link *Runs*, which inside a DAG is its tab. */
  async open(view: 'To do' | 'All runs'): Promise<void> {
    await this.#page.getByRole('link', { name: 'Runs', exact: true }).last().click();
    await this.show(view);
  }

  async show(view: 'To do' | 'All runs'): Promise<void> {
    const views = this.#page.getByRole('navigation', { name: 'Lists of runs' });
    await views.getByRole('link', { name: view }).click();
  }

  /** In *All runs*, the link to each run's page, newest first. In *To do*, the rows. */
  get runs(): Locator {
    return this.#page.getByRole('table').getByTestId(/^run-/u);
  }

  row(invocation: string): Locator {
    return this.#page
      .getByRole('row')
      .filter({ has: this.#page.locator(`a[href*="${invocation}"]`) });
  }

  group(cause: string): Locator {
    return this.#page.getByRole('region', { name: cause });
  }

  /** Presses a group's button, such as `Retry 20`, and confirms. */
  async settle(cause: string, button: string): Promise<void> {
    await this.group(cause).getByRole('button', { name: button, exact: true }).click();
    const dialog = this.#page.getByRole('dialog');
    await dialog.getByRole('button', { name: button }).click();
    await expect(dialog).toBeHidden();
  }
}
