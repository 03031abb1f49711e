// A wait for a value, and what follows when nobody answers it.
import type { Wait } from '@stormglass/core';
import { assert, expect, test } from 'vitest';
import { endText } from '../../base/blocks/outcomes.ts';
import type { WaitKind } from '../../base/text/wait-outcomes.ts';
import { betterNameOf } from '../drawing/card-names.ts';
import { acceptCommands } from '../drawing/line-edits.ts';
import { Drawer } from '../edits/testkit/drawer.ts';
import { exampleWordsOf } from '../example/example-words.ts';
import { offeredChip } from '../example/offered-chip.ts';
import { TIMED_OUT } from '../../base/blocks/preview.ts';
import { APPROVAL } from '../library/blocks.ts';
import { lateCommands, waitCommands, withKind } from './wait-edits.ts';

const AMOUNT = { $field: 'paid.amount' };
const LATE = 'Timed out continues at Answered with null';

const pillsOf = ({ sketch }: Drawer) =>
  sketch.card('paid')?.outcomes.map((outcome) => `${outcome.label} ${endText(outcome)}`.trim());

function switchTo(drawer: Drawer, kind: WaitKind): void {
  const { wait = {} } = drawer.sketch.card('paid')?.node ?? {};
  drawer.edit(waitCommands(drawer.sketch, 'paid', withKind(wait, kind)));
}

function asking(): Drawer {
  const drawer = new Drawer();
  drawer.add('paid', APPROVAL);
  drawer.add('ship', { block: 'put', key: 'shipped', value: 1 }, 'paid Yes');
  switchTo(drawer, 'value');
  return drawer;
}

/** Its wait has no prompt, and so is no question. */
function shop(): Drawer {
  const drawer = asking();
  drawer.edit(waitCommands(drawer.sketch, 'paid', { prompt: undefined }));
  return drawer;
}

const remind = (drawer: Drawer) =>
  drawer.add('remind', { block: 'put', key: 'reminded', value: 1 }, 'paid Timed out');

test('a wait with a prompt fails when it times out, on its card and in the example', async () => {
  const drawer = asking();
  expect([pillsOf(drawer), drawer.faults]).toEqual([['Answered', 'Timed out fails'], []]);
  expect(drawer.sketch.mayGiveNull('paid')).toBe(false);
  const { cards } = await drawer.play({}, { known: () => ({ result: TIMED_OUT }) });
  expect(cards.get('paid')?.error?.message).toBe('paid has timed out.');
});

test('a wait without a prompt gives no null if a condition reads its answer', () => {
  const givesNull = (when: string) =>
    new Drawer({
      nodes: [
        { id: 'paid', wait: { timeoutMs: 1 } },
        { id: 'ship', function: 'wrap' },
      ],
      edges: [{ from: 'paid', to: 'ship', when }],
    }).sketch.mayGiveNull('paid');
  expect(['!result.rejected', 'result == null'].map((when) => givesNull(when))).toEqual([
    false,
    true,
  ]);
});

test('Timed out is amber while it has neither a line nor a click', () => {
  const drawer = shop();
  expect([pillsOf(drawer), drawer.faults]).toEqual([['Answered', `${LATE}?`], ['paid outcome']]);
  remind(drawer);
  expect([pillsOf(drawer), drawer.faults]).toEqual([['Answered', 'Timed out'], []]);
  expect(drawer.lines).toContain('paid(timeout) > remind');
  drawer.remove('remind');
  expect(drawer.faults).toEqual(['paid outcome']);
  drawer.edit(acceptCommands('paid', { label: 'Timed out' }));
  expect([pillsOf(drawer), drawer.faults]).toEqual([['Answered', LATE], []]);
});

test('the choice in the panel counts as that click', () => {
  const drawer = shop();
  drawer.edit(lateCommands(drawer.sketch, 'paid', undefined));
  expect(pillsOf(drawer)).toEqual(['Answered', LATE]);
});

test('a wait for a time has neither outcome, and an approval has its own again', () => {
  const drawer = shop();
  switchTo(drawer, 'time');
  expect([pillsOf(drawer), drawer.faults]).toEqual([[''], []]);
  switchTo(drawer, 'value');
  expect(pillsOf(drawer)).toEqual(['Answered', 'Timed out fails']);
  switchTo(drawer, 'approval');
  expect([pillsOf(drawer), drawer.faults]).toEqual([['Yes', 'No ends', 'Timed out fails'], []]);
});

test('a stored wait is amber only as a copy, or once it has lost the line of Timed out', () => {
  const nodes = [
    { id: 'paid', wait: {} },
    { id: 'late', function: 'wrap' },
  ];
  const old = new Drawer({ nodes });
  old.edit(waitCommands(old.sketch, 'paid', { cors: { origins: ['*'] } }));
  expect([pillsOf(old), old.faults]).toEqual([['Answered ends', LATE], []]);
  const copy = old.copy('paid');
  assert(copy !== undefined);
  old.paste(copy);
  expect(old.faults).toEqual(['paid2 outcome']);
  const cut = new Drawer({ nodes, edges: [{ from: 'paid', to: 'late', when: 'timeout' }] });
  cut.cut('paid > late');
  expect(cut.faults).toContain('paid outcome');
});

test('the line of Timed out also fixes a chip that was there before it', async () => {
  const drawer = shop();
  const value = offeredChip(drawer.sketch, await drawer.play({}), 'ship', AMOUNT);
  drawer.change('ship', { block: 'put', key: 'shipped', value });
  expect(drawer.faults).toEqual(['ship or-else', 'paid outcome']);
  remind(drawer);
  expect(drawer.faults).toEqual([]);
});

test('an example that times out continues with null, or else by the line of Timed out alone', async () => {
  const drawer = shop();
  const play = (result: unknown) =>
    drawer.play({}, { known: (card) => (card === 'paid' ? { result } : undefined) });
  const words = async (result: unknown) => exampleWordsOf(drawer.sketch, await play(result)).rest;
  expect(await words(TIMED_OUT)).toBe('times out, continues with null and puts `shipped`.');
  remind(drawer);
  drawer.change('ship', { block: 'put', key: 'shipped', value: AMOUNT });
  expect(await words({ amount: 5 })).toBe('waits at paid and puts `shipped`.');
  expect(await words(TIMED_OUT)).toBe('times out and puts `reminded`.');
  expect((await play(TIMED_OUT)).cards.get('ship')).toMatchObject({
    way: 'skipped',
    doubt: undefined,
  });
});

test('the first question and the first name follow the kind, and the user’s own stay', () => {
  const asValue = withKind(APPROVAL.wait, 'value');
  expect(asValue.prompt).toBe('What is the value?');
  expect(withKind(asValue, 'approval').prompt).toBe(APPROVAL.wait.prompt);
  const own: Wait = { ...APPROVAL.wait, prompt: 'Paid?' };
  expect(withKind(own, 'value').prompt).toBe('Paid?');
  const nameOf = (id: string, wait: Wait) =>
    betterNameOf({ id, form: undefined, node: { id, wait } });
  expect([nameOf('approve2', asValue), nameOf('approve', own), nameOf('paid', asValue)]).toEqual([
    'answer',
    undefined,
    undefined,
  ]);
});
