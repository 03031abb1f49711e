import { expect } from '@playwright/test';
import type { ApiDriver } from '../drivers/api-driver.ts';

/** The server still registers and runs a function. */
export async function expectHealthy(
  api: ApiDriver,
  unique: (prefix: string) => string,
): Promise<void> {
  const name = unique('well');
  await api.putFunction(name, 'export default (x) => x + 1');
  const answer = await api.http.invokeFunction(name, { x: 41 });
  expect(answer.status).toBe(200);
  expect(answer.body.result).toBe(42);
}
