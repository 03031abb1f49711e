// What a panel shows while its form is not complete.
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { EMPTY } from '../../base/document/form-values.ts';
import { UNKNOWN } from '../../base/blocks/preview.ts';
import { ifMissingOf } from '../slots/field-texts.ts';
import { OperationLines } from './PreviewLines.tsx';
import { operandPieces } from './tinting.ts';

test.each([
  ['', '', EMPTY, 'Choose a DAG and its wait.'],
  ['orders', '', '7', 'Choose a DAG and its wait.'],
  ['orders', 'paid', EMPTY, ''],
  ['orders', 'paid', '7', 'Yes to orders 7 at paid'],
])('Resume of %j at %j named %j reads %j', (dag, wait, name, text) => {
  const form = { block: 'resume', dag, wait, name, answer: { ok: true } } as const;
  const operation = { ...form, kind: 'resume', name: name === EMPTY ? UNKNOWN : name } as const;
  const markup = renderToStaticMarkup(
    <OperationLines card="it" form={form} operation={operation} />,
  );
  expect(markup.replaceAll(/<[^>]*>/gu, '')).toBe(text);
});

test('an empty number of an Add reads as unknown', () => {
  const texts = [EMPTY, 2, { $field: 'get' }].map((value) =>
    operandPieces(value, () => undefined).map(({ text }) => text),
  );
  expect(texts).toEqual([['?'], ['2'], ['0']]);
});

test('Fail is not selected while the editor still asks for a choice', () => {
  const chip = { $field: 'paid.amount' };
  expect(ifMissingOf(chip, true)).toBeUndefined();
  expect([ifMissingOf(chip, false), ifMissingOf({ ...chip, orFail: true }, false)]).toEqual([
    'fail',
    'fail',
  ]);
});
