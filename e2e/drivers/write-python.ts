/** Writes a Python function in the editor, runs it, and asks the Lab for it. */
import { expect } from '@playwright/test';
import type { StudioDriver } from './studio-driver.ts';

export async function writePython(studio: StudioDriver, name: string): Promise<void> {
  const { page } = studio;
  const editor = page.getByTestId('code-editor');
  await studio.open();
  await studio.startEmpty();
  await studio.newFunction(name);
  await editor.getByRole('button', { name: 'Language' }).click();
  await page.getByRole('option', { name: 'Python' }).click();
  await expect(editor).toContainText('def main(x, cloud):');
  await expect(editor).toContainText('256 MB');

  await studio.typeSource('def main(cloud):\n    cloud.putIfAbsent("a", 1)\n');
  await expect(editor.locator('.cm-lintRange-error')).toHaveText(['putIfAbsent']);
  await studio.typeSource('def main(cloud):\n    return 1\n');
  expect((await studio.completionsOf('cloud.')).join(' ')).toContain('put_if_absent');
  // This closes the list, which covers the code.
  await page.keyboard.press('ControlOrMeta+a');

  await studio.typeSource('def main(count):\n    return count +* 2\n');
  await studio.pressPublishFunction();
  await studio.expectSourceProblem({ line: 2, column: 19 });
  await studio.typeSource('def main(count):\n    return 12 // count\n');
  await studio.saveFunction();
  await studio.expectFunctionSaved();
  await studio.setArgument(name, 'count', '4');
  await studio.run();
  await studio.expectResult(3);
  await studio.setArgument(name, 'count', '0');
  const failed = await studio.run();
  await studio.expectStatus(name, 'failed');
  await page.goto(`./lab?run=${failed}`);
  await expect(page.getByText(`${name} is a Python function.`)).toBeVisible();
}
