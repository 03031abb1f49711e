/**
 * At the default level, runs that update one key restart and take turns. Live and Step show that.
 */
import { sentence } from '../drivers/step-driver.ts';
import { coldTest as test, expect } from '../fixtures/cold-fixture.ts';

const TIP = `export default async (cloud) => {
  const jar = (await cloud.get('jar')) ?? 0
  await cloud.sleep(20)
  await cloud.put('jar', jar + 1)
}`;

test('Live names a contended key, and Step explains a refused commit', async ({ api, page }) => {
  await api.putFunction('tip', TIP);
  await api.putDag('tips', { nodes: [{ id: 'tip', function: 'tip' }], edges: [] });
  await api.invokeDag('tips', {});
  const runs = await Promise.all(Array.from({ length: 16 }, () => api.invokeDag('tips', {})));
  await api.settled();
  const restarted = runs.filter(({ attempts }) => attempts > 1);

  await page.goto('/d/tips/live');
  await expect(page.getByText(`${restarted.length} restarted`)).toBeVisible();
  await expect(page.getByText(/\d+ lock waits?/u)).toBeVisible();
  await expect(page.getByText('Runs compete for "jar".')).toBeVisible();

  // A run that is refused because of another run's lock may have the newest version, and then has no verdict.
  const traces = await Promise.all(restarted.map(({ invocation }) => api.trace(invocation)));
  const outdated = traces
    .map((events) => events.find(({ kind }) => kind === 'commit.refused'))
    .find((refusal) => refusal !== undefined && refusal.because !== 'locked');
  await page.goto(`/d/tips/r/${outdated.invocation}?t=0&key=jar`);
  await page.getByText('is refused').click();
  await expect(sentence(page)).toContainText('The commit is refused');
  await expect(page.getByTestId('step-verdict')).toHaveText(
    /Refused\s*The store (?:has|is saving) a newer version than the run expects\.$/u,
  );
});
