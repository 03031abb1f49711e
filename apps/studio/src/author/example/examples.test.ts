import { expect, test } from 'vitest';
import { changeForm, formOf } from '../../base/document/run-form-store.ts';
import { addExample, editExample, nameExample, removeExample } from './examples.ts';

const texts = (x: string) => new Map([['a-x', x]]);
const savedOf = (dag: string) =>
  [...formOf(dag).saved].map(([name, one]) => `${name}: ${one.get('a-x')}`);

test('typing changes only the current example, even while another is equal to it', () => {
  editExample('typed', texts('1'));
  expect(savedOf('typed')).toEqual([]);
  addExample('typed');
  editExample('typed', texts('2'));
  expect(savedOf('typed')).toEqual(['Example 1: 1', 'Example 2: 2']);
  nameExample('typed', 'large');
  editExample('typed', texts('3'));
  expect(savedOf('typed')).toEqual(['Example 1: 1', 'large: 3']);
  removeExample('typed');
  expect([savedOf('typed'), formOf('typed').texts]).toEqual([['Example 1: 1'], texts('1')]);
});

test('saved inputs are examples, and an unsaved one is not lost', () => {
  changeForm('old', { saved: new Map([['small', texts('1')]]), texts: texts('5') });
  addExample('old', texts('9'));
  expect(savedOf('old')).toEqual(['small: 1', 'Example 2: 5', 'Example 3: 9']);
});
