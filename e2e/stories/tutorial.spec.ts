/**
 * Story: a newcomer follows docs/start/tutorial.md, from an empty server to a repaired lost update.
 */
import { sectionsOf } from '../drivers/manual-page.ts';
import { playTutorial } from '../drivers/play-tutorial.ts';
import { coldTest as test, expect } from '../fixtures/cold-fixture.ts';

test('the tutorial goes as its page says, and leaves the console empty', async ({
  page,
  studio,
}) => {
  const logged: string[] = [];
  page.on('console', (message) => logged.push(`${message.text()} ${message.location().url}`));
  const renewable: string[] = [];
  await playTutorial(studio, async (name) => void renewable.push(`tutorial-${name}.png`));
  const shown = sectionsOf('start/tutorial').flatMap(
    ({ text }) => text.match(/tutorial-[\w-]+\.png/gu) ?? [],
  );
  expect(shown).toEqual(renewable);
  expect(logged).toEqual([]);
});
