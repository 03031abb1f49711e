/**
 * Follows the studio's part of docs/start/tutorial.md on an empty server. Code and expected outputs come from
 * the page, and a label that is pressed must be one that the page names.
 */
import { must } from '@stormglass/core';
import { BlockDriver } from './block-driver.ts';
import { sectionOf } from './manual-page.ts';
import { expect } from './patient-expect.ts';
import { chooseRule, levelCells, writeRule } from './play-driver.ts';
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
  const block = new BlockDriver(page);
  await studio.open();
  await expect(page.getByTestId('start-empty')).toHaveText(label('New DAG'));
  await studio.startEmpty();
  await block.add(label('Get a key'));
  await block.type(label('Key'), typed('jar'));
  await block.add(label('Add to a number'));
  await block.add(label('Put a key'));
  await expect(block.preview).toContainText('Put jar = 1');
  await press('Run');
  await expect(page.getByTestId('provenance')).toContainText(nextBlock());
  await onPicture('blocks');
  const runTwo = 'Run two at once';
  await press(runTwo);
  await expect(page.getByTestId('provenance')).toContainText(nextBlock());
  const race = page.getByRole('link', { name: label('Play its race at Causal') });
  await race.waitFor();
  await onPicture('restart');
  await race.click();
  await expect(page.getByTestId('replay-report')).toContainText('Causal accepts it', {
    timeout: 60_000,
  });
  await expect(page.getByTestId('step-sentence')).toContainText('lost');
  await onPicture('race');
  await page.goBack();
  await studio.chooseLevel('causal');
  await studio.fromRunMenu(label(runTwo));
  await expect(page).toHaveURL(/[?&]key=jar/u, { timeout: 60_000 });
  await expect(page.getByTestId('step-code')).toHaveCount(2);
  await onPicture('why');
  await press('Repair it');
  await page.getByRole('button', { name: label('Count instead') }).click();
  await studio.expectNote(/now counts/u);
  await studio.fromRunMenu(label(runTwo));
  await expect(page.getByTestId('provenance')).toContainText(nextBlock());
  const shares = page.getByTestId('stored-count:jar').getByTestId('counter-shares');
  await expect(shares.last()).toHaveAccessibleName(/^1 from \S+ \+ 1 from \S+ = 2$/u);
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
  await expect(studio.page.getByRole('group', { name: /^greet/u })).toHaveAccessibleName(
    new RegExp(`${typed('visits')} from count`, 'u'),
  );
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
  await expect(page.getByRole('button', { name: label('Why?'), expanded: true })).toBeVisible();
  await studio.expectWhy(['hit', 'causal-cut/']);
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

async function countWithoutGap(studio: StudioDriver): Promise<void> {
  const { page } = studio;
  const { nextBlock, label, typed } = read('Count without a gap');
  await page.getByRole('link', { name: label('Edit'), exact: true }).click();
  await studio.selectNode(typed('count'));
  await page.keyboard.press('Enter');
  await studio.typeSource(nextBlock());
  label('Causal');
  await studio.chooseLevel('causal');
}

async function tryToBreakIt(studio: StudioDriver, onPicture: OnPicture): Promise<void> {
  const { page } = studio;
  const { nextBlock, label } = read('Try to break it');
  const press = (name: string) =>
    page.getByRole('button', { name: label(name), exact: true }).click();
  const sentence = page.getByTestId('step-sentence');
  await studio.fromRunMenu(label('Open in the Lab'));
  await expect(sentence).toHaveText(nextBlock(), { timeout: 60_000 });
  for (const name of ['Let B start', 'Let A’s count merge', 'Let B’s count merge'])
    await press(name);
  await expect(sentence).toContainText('B’s count merges');
  await onPicture('lab');
  await page.keyboard.press('End');
  await expect(page.getByTestId('stored-visitors:home')).toContainText('2');
  await expect(levelCells(page).first()).toContainText('no anomaly');
  await chooseRule(page, label('Write a rule…'));
  await writeRule(page, nextBlock());
  await press('Search now');
  await expect(sentence).toContainText(nextBlock(), { timeout: 60_000 });
}

async function sendTraffic(studio: StudioDriver, onPicture: OnPicture): Promise<void> {
  const { page } = studio;
  const { label, typed } = read('Send real traffic');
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
  await expect(page.getByTestId('live-totals')).toContainText('none failed');
  await expect(page.getByTestId('live-headline')).not.toContainText('lost');
  await onPicture('live');
  await page.getByRole('button', { name: label('Stop') }).click();
  await expect(page.getByRole('group', { name: 'Sent traffic' })).toBeHidden();
}

export async function playTutorial(studio: StudioDriver, onPicture: OnPicture): Promise<void> {
  await drawJar(studio, onPicture);
  await writeFunctions(studio, onPicture);
  await connect(studio, onPicture);
  await runTwice(studio, onPicture);
  await step(studio, onPicture);
  await countWithoutGap(studio);
  await tryToBreakIt(studio, onPicture);
  await sendTraffic(studio, onPicture);
}
