/** The parts of a run's page, for the stories. */
import { expect, type Page } from '@playwright/test';
import { switchTo } from './switch-to.ts';

export const headline = (page: Page) =>
  page.getByRole('region', { name: 'This run' }).getByRole('heading', { level: 2 });

/** A card, or the panel of events, log or keys, by its title. */
export const part = (page: Page, title: string) =>
  page.getByRole('region', { name: title, exact: true });

/** Presses a button or link of the main action, such as Yes, Retry or Dismiss. */
export async function act(page: Page, name: string): Promise<void> {
  const action = part(page, 'Next step');
  const named = { name, exact: true };
  await action.getByRole('button', named).or(action.getByRole('link', named)).click();
}

/** Goes to the page of a DAG's run without loading the studio again. */
export async function switchToRun(page: Page, dag: string, run: string): Promise<void> {
  await switchTo(page, `/d/${dag}/r/${run}`);
  await expect(page.getByTestId('provenance')).toHaveAttribute('data-run', run);
  await expect(page.getByTestId('canvas')).toHaveAttribute('data-ready', 'true');
}
