/**
 * Follows the studio's part of docs/start/tutorial.md on an empty server. Code and expected outputs come from
 * the page, and a label that is pressed must be one that the page names.
 */
import { must } from '@stormglass/core';
import { idle } from './idle.ts';
import { sectionOf } from './manual-page.ts';
import { expect } from './patient-expect.ts';
import { writeRule } from './play-driver.ts';
import type { StudioDriver } from './studio-driver.ts';
import { switchTo } from './switch-to.ts';

/** Called where the page shows `docs/images/tutorial-<name>.png`. */
type OnPicture = (name: string) => Promise<void>;

const KEY = 'visits:home';

/** A section as a reader goes through it. */
export function read(words: string) {
  const { heading, text, blocks } = sectionOf('start/tutorial', words);
  const unread = [...blocks];
  const named = (name: string, mark: string): string => {
    expect(text, `the section "${heading}"`).toContain(`${mark}${name}${mark}`);
    return name;
  };
  return {
    nextBlock: () => must(unread.shift(), `another block in "${heading}"`).code,
    label: (name: string) => named(name, '**'),
    typed: (name: string) => named(name, '`'),
  };
}

async function drawJar(studio: StudioDriver, onPicture: OnPicture): Promise<void> {
  const { page } = studio;
  const { nextBlock, label, typed } = read('Draw a jar');
  const press = (name: string) =>
    page.getByRole('button', { name: label(name), exact: true }).click();
  const chooseKey = () => page.getByTestId(`quick-add-choice-${typed('jar')}`).click();
  await studio.open();
  await expect(page.getByTestId('start-empty')).toHaveText(label('New DAG'));
  await studio.startEmpty();
  await press('Get a key');
  await chooseKey();
  await studio.expectNodes('get-jar');
  await press('Add to a number');
  await studio.expectNodes('get-jar', 'add');
  await press('Put a key');
  await chooseKey();
  await studio.expectLinks(2);
  await press('Run');
  await expect(page.getByTestId('provenance')).toContainText(nextBlock());
  await onPicture('blocks');
  await press('Run two at once');
  await expect(page).toHaveURL(/[?&]key=jar/u);
  await expect(page.getByTestId('step-code')).toHaveCount(2);
  await onPicture('why');
  await press('Repair it');
  await page.getByRole('button', { name: label('Run at Serializable') }).click();
  await studio.expectNote(/now Serializable/u);
  await studio.fromRunMenu(label('Run two at once'));
  await studio.expectNote(new RegExp(nextBlock(), 'u'));
}

async function writeFunctions(studio: StudioDriver, onPicture: OnPicture): Promise<void> {
  const { page } = studio;
  const { nextBlock, label, typed } = read('Write two functions');
  await switchTo(page, './');
  await expect(page.getByTestId('start-empty')).toHaveText(label('New DAG'));
  await studio.startEmpty();
  await expect(page.getByTestId('new-function')).toHaveText(label('New function'));
  for (const name of [typed('count'), typed('greet')]) {
    await studio.newFunction(name);
    await studio.typeSource(nextBlock());
  }
  // The inputs follow the parameters when the code loses the focus.
  await page.getByRole('heading', { name: 'Inputs' }).click();
  for (const [port, value] of Object.entries({ name: 'Ada', visits: '7' }))
    await page
      .getByTestId(`input-${typed(port)}`)
      .getByRole('textbox')
      .fill(typed(value));
  await page.getByRole('button', { name: label('Run one node') }).click();
  await expect(page.getByTestId('node-result')).toContainText(nextBlock());
  await onPicture('workbench');
}

async function connect(studio: StudioDriver, onPicture: OnPicture): Promise<void> {
  const { typed } = read('Connect them');
  await studio.page.locator('.react-flow__pane').click({ position: { x: 8, y: 8 } });
  await studio.link('count', 'greet', typed('visits'));
  await studio.setArgument('count', 'page', typed('home'));
  await studio.setArgument('greet', 'name', typed('Ada'));
  await onPicture('connect');
}

async function runTwice(studio: StudioDriver, onPicture: OnPicture): Promise<void> {
  const { page } = studio;
  const { nextBlock, label } = read('Run it twice');
  for (const outcome of ['miss', 'hit']) {
    await studio.run();
    await studio.expectSucceeded('count', 'greet');
    await studio.expectReads('count', { [KEY]: outcome });
    await expect(page.getByTestId('result')).toHaveText(JSON.stringify(nextBlock()));
  }
  await studio.explain('count', KEY);
  await expect(page.getByRole('tab', { name: label('Why'), selected: true })).toBeVisible();
  await studio.expectWhy(['hit', 'causal/']);
  await onPicture('hit');
}

async function step({ page }: StudioDriver, onPicture: OnPicture): Promise<void> {
  const { nextBlock, label } = read('Step through');
  const sentence = page.getByTestId('step-sentence');
  await page.getByRole('link', { name: label('Step'), exact: true }).click();
  await expect(sentence).toContainText('The client has the answer');
  for (const [index, line] of nextBlock().split('\n').entries()) {
    await page.keyboard.press(index === 0 ? 'Home' : 'ArrowRight');
    await expect(sentence).toHaveText(line);
    if (line.includes('reads')) await onPicture('step');
  }
}

async function loseAnUpdate(studio: StudioDriver, onPicture: OnPicture): Promise<void> {
  const { page } = studio;
  const { nextBlock, label } = read('Lose an update');
  await page.getByRole('link', { name: label('Edit'), exact: true }).click();
  await studio.fromRunMenu(label('Open in the Lab'));
  const race = page.getByRole('article');
  await expect(race.getByRole('heading', { level: 3 })).toHaveText(nextBlock());
  await expect(race.getByRole('heading', { level: 4 })).toHaveText(nextBlock());
  await expect(page.getByTestId('step-sentence')).toHaveText('1 race found.');
  await onPicture('lab');
  await race.getByRole('button', { name: label('Play it') }).click();
  const result = JSON.stringify(nextBlock());
  await expect(page.getByTestId('step-panel').locator('pre')).toHaveText([result, result]);
}

async function repair({ page }: StudioDriver): Promise<void> {
  const { nextBlock, label } = read('Repair it');
  const press = (name: string) => page.getByRole('button', { name: label(name) }).click();
  await press('Code and data');
  await page.getByRole('textbox', { name: 'Code of count' }).fill(nextBlock());
  await press('Apply');
  await expect(page.getByRole('dialog')).toBeHidden();
  await page.getByRole('banner').getByText(label('Races'), { exact: true }).click();
  await expect(page.getByTestId('step-sentence')).toHaveText(nextBlock());
  await page.getByRole('banner').getByText(label('Search'), { exact: true }).click();
  // The search that has begun by itself may still choose another rule.
  await idle(page);
  await writeRule(page, nextBlock());
  await press('Search now');
  await expect(page.getByText('not searched yet')).toBeHidden();
  await expect(page.getByTestId('step-sentence')).toContainText(nextBlock());
}

async function sendTraffic(studio: StudioDriver, onPicture: OnPicture): Promise<void> {
  const { page } = studio;
  const { nextBlock, label, typed } = read('under real traffic');
  await page.getByRole('link', { name: label('Back to Edit') }).click();
  await page.getByRole('button', { name: label('Publish…'), exact: true }).click();
  await page.getByLabel('Name of the DAG').fill(typed('welcome'));
  await studio.confirmPublish();
  await studio.expectSaved();
  await expect(page).toHaveURL(/\/d\/welcome/u);
  await studio.fromRunMenu(label('Send traffic'));
  await page
    .getByRole('dialog')
    .getByRole('button', { name: label('Start') })
    .click();
  const headline = page.getByTestId('live-headline');
  await expect(headline).toContainText(nextBlock().replace('…', ''), { timeout: 30_000 });
  await expect(page.getByTestId('live-totals')).toContainText('none failed');
  await onPicture('live');
  const panel = page.getByRole('region', { name: 'Repair' });
  await panel.getByRole('button', { name: label('Use cloud.update') }).click();
  await panel.getByRole('button', { name: label('Send traffic') }).click();
  await expect(headline).toHaveText(new RegExp(nextBlock().replace('…', '.+'), 'u'), {
    timeout: 30_000,
  });
  await onPicture('repaired');
  await page.getByRole('button', { name: label('Stop') }).click();
  await expect(page.getByRole('group', { name: 'Sent traffic' })).toBeHidden();
}

export async function playTutorial(studio: StudioDriver, onPicture: OnPicture): Promise<void> {
  await drawJar(studio, onPicture);
  await writeFunctions(studio, onPicture);
  await connect(studio, onPicture);
  await runTwice(studio, onPicture);
  await step(studio, onPicture);
  await loseAnUpdate(studio, onPicture);
  await repair(studio);
  await sendTraffic(studio, onPicture);
}
