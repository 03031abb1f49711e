import type { DagNode } from '@stormglass/core';
import { expect, test } from 'vitest';
import type { Command } from '../../base/document/command.ts';
import {
  type DagDocument,
  EMPTY_DOCUMENT,
  fromDagBody,
  toDagBody,
} from '../../base/document/document.ts';
import { parseStored, printStored } from '../../base/document/stored-document.ts';
import { currentDocument, perform, startHistory, undo } from '../../base/document/undo-history.ts';
import { sourceOfCode } from './block-sources.ts';
import { blockUpdateOf } from '../drawing/block-updates.ts';
import released from './testkit/recorded-blocks.json' with { type: 'json' };

const releasedSource = (code: string) =>
  released.find((one) => one.code === code)?.lines.join('\n');

const chain = (...functions: string[]): DagDocument =>
  fromDagBody({
    nodes: functions.map((name): DagNode => ({ id: name, function: name })),
    edges: functions.slice(1).map((to, at) => ({ from: functions[at] ?? '', to })),
  });

test.each(['request', 'plain-request'])(
  'a released %s gets its successor, and passes data on',
  (code) => {
    const sources = new Map([
      ['putKey', releasedSource('put')],
      ['httpRequest', releasedSource(code)],
    ]);
    expect(blockUpdateOf(chain('putKey', 'httpRequest'), (name) => sources.get(name))).toEqual({
      functions: new Map([['httpRequest', code]]),
      respondWith: [],
    });
  },
);

test('a block whose code a user has changed stays, and may respond', () => {
  const sources = new Map([
    ['addToNumber', releasedSource('add')],
    ['httpRequest', `${releasedSource('request')}// Mine.`],
  ]);
  expect(blockUpdateOf(chain('addToNumber', 'httpRequest'), (name) => sources.get(name))).toEqual({
    functions: new Map([['addToNumber', 'add']]),
    respondWith: ['httpRequest'],
  });
});

test('today’s blocks and DAGs of functions get no offer', () => {
  expect(
    blockUpdateOf({ ...chain('httpRequest'), respondWith: [] }, () => sourceOfCode('request')),
  ).toBeUndefined();
  expect(blockUpdateOf(chain('a', 'b'), () => 'export default () => 1')).toBeUndefined();
});

const add = (name: string): Command => ({
  type: 'add-node',
  id: name,
  function: name,
  place: { x: 0, y: 0 },
});
const line = (from: string, to: string): Command => ({ type: 'connect', edge: { from, to } });

const played = (base: DagDocument, ...commands: Command[]) =>
  commands.reduce(
    (history, command) => perform(history, { label: '', commands: [command] }),
    startHistory(base),
  );

test.each<[string, DagDocument, Command[], string[] | undefined]>([
  ['functions alone need none', EMPTY_DOCUMENT, [add('a'), add('b')], undefined],
  ['the first block brings it', EMPTY_DOCUMENT, [add('putKey')], []],
  ['a last function is listed', chain('a'), [add('putKey'), add('b')], ['a', 'b']],
  ['a function before a block is not', chain('a'), [add('putKey'), line('a', 'putKey')], []],
  [
    'a name is followed',
    chain('a'),
    [add('putKey'), { type: 'rename-node', from: 'a', to: 'b' }],
    ['b'],
  ],
  ['a released DAG of blocks stays without', chain('putKey'), [add('a')], undefined],
  ['its author’s choice stays', { ...chain('a'), respondWith: [] }, [add('b')], []],
  [
    'a deleted node leaves',
    { ...chain('a'), respondWith: ['a'] },
    [{ type: 'remove', nodes: ['a'], edges: [] }],
    [],
  ],
])('respondWith: %s', (_, base, commands, respondWith) => {
  const history = played(base, ...commands);
  expect(toDagBody(currentDocument(history)).respondWith).toEqual(respondWith);
  const reloaded = parseStored(printStored({ history, saved: undefined }))?.history;
  expect(reloaded && currentDocument(reloaded).respondWith).toEqual(respondWith);
});

test('respondWith is undone with its gesture', () => {
  expect(currentDocument(undo(played(chain('a'), add('putKey')))).respondWith).toBeUndefined();
});
