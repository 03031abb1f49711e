import type { Wait } from '@stormglass/core';
import { expect, test } from 'vitest';
import { chipNameOf } from '../../base/blocks/form-words.ts';
import { toDagDetail } from '../../base/document/document.ts';
import type { FormValue } from '../../base/document/form-values.ts';
import type { Condition, FormOf } from '../../base/document/forms.ts';
import { Drawer } from '../edits/testkit/drawer.ts';
import { ROLLS_BACK } from '../triggers/rollbacks.ts';
import type { OutsideContext } from './context.ts';
import { findProblems } from './find-problems.ts';
import { outsideCheckOf } from './outside-warnings.ts';
import { resumersOf } from './unfit-resumes.ts';

const EMAIL = { $field: 'request.email' };
const CRM = 'https://crm.example';

function warningOf({ sketch }: Drawer, kind: string, around: Partial<OutsideContext> = {}) {
  const checkOutside = outsideCheckOf({ triggers: [], dags: [], ...around });
  const problems = findProblems(sketch, undefined, { ...ROLLS_BACK, checkOutside });
  return problems.find((problem) => problem.kind === kind);
}

function applyFix(drawer: Drawer, kind: string, around?: Partial<OutsideContext>): void {
  drawer.edit(warningOf(drawer, kind, around)!.fixes![0]!.edit(drawer.sketch, String));
  expect(warningOf(drawer, kind, around)).toBeUndefined();
}

const IS_EMPTY: Condition = { left: { $field: 'look.results' }, test: 'is empty' };
const IS_PAID: Condition = { left: { $field: 'look.status' }, test: 'is', right: 'paid' };

function lookUpAndSend(asks: string, condition: Condition, sends: string): Drawer {
  const drawer = new Drawer();
  const [[method = '', url = ''], [verb = '', to = '']] = [asks.split(' '), sends.split(' ')];
  drawer.add('look', { block: 'request', method, url: { $text: [url, EMAIL] } });
  drawer.add('it', { block: 'if', match: 'all', conditions: [condition] }, 'look');
  drawer.add('create', { block: 'request', method: verb, url: to, body: { EMAIL } }, 'it Yes');
  return drawer;
}

test.each<[string, Condition, string, boolean]>([
  [`GET ${CRM}/contacts?email=`, IS_EMPTY, `POST ${CRM}/contacts/`, true],
  [`GET ${CRM}/contacts/`, IS_PAID, `POST ${CRM}/contacts`, true],
  [`GET ${CRM}/search?q=`, IS_EMPTY, `POST ${CRM}/contacts`, true],
  [`POST ${CRM}/contacts/search?q=`, IS_EMPTY, `POST ${CRM}/contacts`, true],
  [`GET ${CRM}/orders/`, IS_PAID, `POST ${CRM}/ship`, false],
  [`GET ${CRM}/contacts?email=`, IS_EMPTY, `PUT ${CRM}/contacts`, false],
  [`GET ${CRM}/contacts?email=`, IS_EMPTY, 'POST https://chat.example/contacts', false],
  [`GET ${CRM}/contacts?email=`, { left: EMAIL, test: 'is empty' }, `POST ${CRM}/contacts`, false],
])('%s, %j, %s can create a record twice: %s', (asks, condition, sends, warns) => {
  const warning = warningOf(lookUpAndSend(asks, condition, sends), 'double-create');
  expect(warning?.card).toBe(warns ? 'create' : undefined);
});

test('a POST that follows the failure of its look-up can create a record twice', () => {
  const drawer = new Drawer();
  drawer.add('look', { block: 'request', method: 'GET', url: { $text: [`${CRM}/users/`, EMAIL] } });
  const where = { kind: 'after', from: 'look', output: { when: 'error' } } as const;
  drawer.add('create', { block: 'request', method: 'POST', url: `${CRM}/users` }, where);
  applyFix(drawer, 'double-create');
  expect(drawer.sketch.document.limits).toEqual([{ concurrent: 1 }]);
});

test.each([
  ['POST', '/join', 'body'],
  ['GET', '/join', 'query'],
  ['POST', '/join/{email}', 'params'],
] as const)('at %s %s, the fix limits the runs by the field in the %s', (method, path, part) => {
  const drawer = lookUpAndSend(`GET ${CRM}/contacts?email=`, IS_EMPTY, `POST ${CRM}/contacts`);
  drawer.edit([{ type: 'configure', consistency: 'serializable' }]);
  applyFix(drawer, 'double-create', { triggers: [{ http: { method, path, auth: 'none' } }] });
  expect(drawer.sketch.document.limits).toEqual([
    { key: `request.request.${part}.email`, concurrent: 1 },
  ]);
});

const inZone = (timezone?: string) => ({
  triggers: [{ schedule: { cron: '0 7 * * *', timezone } }],
});

test('a start day names its zone, and is warned of if the schedule has another', () => {
  const drawer = new Drawer();
  const day = { $run: 'day', zone: 'Pacific/Auckland' } as const;
  drawer.add('keep', { block: 'put', key: { $text: ['report:', day] }, value: 1 });
  const { program } = drawer.sketch;
  expect(chipNameOf(day, program).name).toBe('start day in Auckland');
  expect(chipNameOf({ $run: 'day' }, program).name).toBe('start day in UTC');
  expect(warningOf(drawer, 'day-zone')).toBeUndefined();
  expect(warningOf(drawer, 'day-zone', inZone('pacific/auckland'))).toBeUndefined();
  expect(warningOf(drawer, 'day-zone', inZone())?.card).toBe('keep');
  applyFix(drawer, 'day-zone', inZone('America/Los_Angeles'));
});

const dagWith = (id: string, wait: Wait, runName: string | undefined) => ({
  ...toDagDetail(new Drawer().sketch.document, 'orders', 1),
  etag: JSON.stringify([id, wait, runName]),
  nodes: [{ id, wait }],
  runName,
});
const CHOICES: Wait = { answer: ['ship', 'hold'] };

test.each<[FormValue, Parameters<typeof dagWith>, string | undefined]>([
  ['ship', ['approve', { answer: ['ship'] }, 'a.b'], undefined],
  [EMAIL, ['approve', { answer: ['other'] }, 'a.b'], undefined],
  ['ship', ['confirm', CHOICES, 'a.b'], 'orders has no wait `approve`.'],
  [
    'ship',
    ['approve', CHOICES, undefined],
    'The runs of orders have no names. You can name them in the panel of its start.',
  ],
  ['ship', ['approve', { answer: ['hold'] }, 'a.b'], '`approve` takes only the choices hold.'],
  ['ship', ['approve', { answer: 'yes-no' }, 'a.b'], '`approve` takes Yes or No.'],
])('a Resume with the choice %j, after a change to %j: %s', (choice, changed, incompatibility) => {
  const drawer = new Drawer();
  const form: FormOf<'resume'> = {
    block: 'resume',
    dag: 'orders',
    name: 1,
    wait: 'approve',
    answer: { choice },
  };
  drawer.add('answer', form);
  const [before, after] = [dagWith('approve', CHOICES, 'a.b'), dagWith(...changed)];
  const dags = [before, toDagDetail(drawer.sketch.document, 'hook', 1)];
  expect(resumersOf(dags, ['orders'], before, after)).toEqual([{ name: 'hook', incompatibility }]);
  expect(warningOf(drawer, 'unfit-resume', { dags: [after] })?.headline[1]).toBe(incompatibility);
});
