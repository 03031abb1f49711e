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
import { OLDER_SOURCES } from './testkit/recorded-blocks.ts';

const calling = (name: string) => ({
  function: name,
  ...(name === 'blockPut' && { arguments: { form: { block: 'put', key: 'k', value: 1 } } }),
});

const chain = (...functions: string[]): DagDocument =>
  fromDagBody({
    nodes: functions.map((name): DagNode => ({ id: name, ...calling(name) })),
    edges: functions.slice(1).map((to, at) => ({ from: functions[at] ?? '', to })),
  });

const offerFor = (sources: Record<string, string>, settings = {}) =>
  blockUpdateOf({ ...chain(...Object.keys(sources)), ...settings }, (name) => sources[name]);

test('blocks with older code get their successors, and pass data on', () => {
  const [requestFields, blockPut] = [OLDER_SOURCES.get('receive'), OLDER_SOURCES.get('form-put')];
  expect(offerFor({ requestFields, blockPut })).toEqual({
    functions: new Map([
      ['requestFields', 'checked-receive'],
      ['blockPut', 'form-put'],
    ]),
    respondWith: [],
  });
});

test('a block whose code a user has changed stays, and may respond', () => {
  const [blockMake, blockPut] = [OLDER_SOURCES.get('form-make'), OLDER_SOURCES.get('form-put')];
  expect(offerFor({ blockMake, blockPut: `${blockPut}// Mine.` })).toEqual({
    functions: new Map([['blockMake', 'form-make']]),
    respondWith: ['blockPut'],
  });
});

test('today’s blocks and DAGs of functions get no offer', () => {
  expect(offerFor({ blockPut: sourceOfCode('form-put') }, { respondWith: [] })).toBeUndefined();
  expect(
    offerFor({ a: 'export default () => 1', getKey: OLDER_SOURCES.get('get') }),
  ).toBeUndefined();
});

const add = (name: string): Command => ({
  type: 'add-node',
  id: name,
  ...calling(name),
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
  ['the first block brings it', EMPTY_DOCUMENT, [add('blockPut')], []],
  ['a last function is listed', chain('a'), [add('blockPut'), add('b')], ['a', 'b']],
  ['a function before a block is not', chain('a'), [add('blockPut'), line('a', 'blockPut')], []],
  [
    'a name is followed',
    chain('a'),
    [add('blockPut'), { type: 'rename-node', from: 'a', to: 'b' }],
    ['b'],
  ],
  ['a stored DAG of blocks stays without', chain('blockPut'), [add('a')], undefined],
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
  expect(currentDocument(undo(played(chain('a'), add('blockPut')))).respondWith).toBeUndefined();
});
