/** Each kind of line, dropped at each kind of place on each kind of node. */
import { expect, test } from 'vitest';
import { calleesOf } from '../../base/document/callees.ts';
import { fromDagBody } from '../../base/document/document.ts';
import { drawCommands, linesOf } from '../../base/document/lines.ts';
import { FIELD_PORTS } from '../../base/document/templates.ts';
import { textCommands } from '../library/block-texts.ts';
import { pathsOf } from '../paths/paths.ts';
import { type Aim, dropOf, dropText, portsOf } from './drop.ts';
import { textsWithField } from './field-drop.ts';
import { APPROVAL } from './new-node.ts';
import { portTagOf } from './port-tag.ts';
import { edited } from './testkit/drawing.ts';

const FOR_FIELDS = ['templates', ...FIELD_PORTS];
const callees = calleesOf(
  new Map([
    ['getKey', { parameters: ['key'], optional: [] }],
    ['putKey', { parameters: ['key', 'value'], optional: [] }],
    [
      'httpRequest',
      {
        parameters: ['url', 'method', 'headers', 'body', ...FOR_FIELDS],
        optional: ['headers', 'body', ...FOR_FIELDS],
      },
    ],
  ]),
  undefined,
);
const post = {
  id: 'post',
  function: 'httpRequest',
  arguments: { method: 'POST', url: 'http://127.0.0.1:22100/charge' },
};
const document = fromDagBody({
  nodes: [
    { id: 'cart', function: 'getKey', arguments: { key: 'cart' } },
    { id: 'ask', ...APPROVAL },
    { id: 'get', function: 'getKey' },
    { id: 'put', function: 'putKey', arguments: { key: 'order:' } },
    post,
  ],
});
const YES = { kind: 'result', node: 'ask', when: 'result.ok', value: 'result.question' } as const;
const OUTCOMES = [
  YES,
  ...['result.total > 500', 'else', 'error'].map(
    (when) => ({ kind: 'result', node: 'cart', when }) as const,
  ),
];
const fieldOf = (name: string) =>
  ({ kind: 'result', node: 'cart', value: `result.${name}` }) as const;

const aimsAt = (node: string): Aim[] => [
  { node },
  { node, end: { kind: 'parameter', node, parameter: undefined } },
  ...portsOf(document, callees, node).flatMap((port): Aim[] => [
    { node, row: { port, isAtName: true } },
    { node, row: { port, isAtName: false } },
    { node, row: { port, isAtName: true }, end: { kind: 'parameter', node, parameter: port } },
  ]),
];
const AIMS = ['get', 'put', 'post'].flatMap((node) => aimsAt(node));

test('an outcome brings a value only on a port’s dot', () => {
  for (const link of OUTCOMES)
    for (const aim of AIMS) {
      const { targets, use } = dropOf(document, callees, link, aim);
      const parameter = aim.end?.kind === 'parameter' ? aim.end.parameter : undefined;
      expect({ targets, use }).toEqual({
        targets: [{ node: aim.node, parameter }],
        use: undefined,
      });
    }
});

test('the hint names the port of each value', () => {
  for (const link of [...OUTCOMES, { kind: 'result', node: 'cart' } as const, fieldOf('id')])
    for (const aim of AIMS) {
      const drop = dropOf(document, callees, link, aim);
      const [{ parameter }, other] = drop.targets;
      const named = portsOf(document, callees, aim.node).filter((port) =>
        dropText(document, drop).includes(`\`${port}\``),
      );
      expect(named).toEqual(other === undefined && parameter !== undefined ? [parameter] : []);
    }
});

const tagOf = (drawn: typeof document, id: string, port: string) => {
  const [node = post] = drawn.nodes.filter((one) => one.id === id);
  const lines = drawn.edges.filter(({ to, parameter }) => to === id && parameter === port);
  return portTagOf(node, port, lines, false)
    ?.parts.map(({ text, kind }) => (kind === 'text' ? text : `[${text}]`))
    .join('');
};

test('an outcome in place of a fixed value is marked, and the port shows what it will get', () => {
  const drawn = edited(
    document,
    drawCommands(linesOf(document, YES, { node: 'post', parameter: 'method' })),
  );
  expect(pathsOf(drawn, callees).marks).toContainEqual(
    expect.objectContaining({ kind: 'replaced', node: 'post', subject: '.method' }),
  );
  expect([tagOf(document, 'post', 'method'), tagOf(drawn, 'post', 'method')]).toEqual([
    '"POST"',
    '[question]',
  ]);
  expect(tagOf(drawn, 'post', 'url')).toBe('…/charge');
});

function withField(drawn: typeof document, id: string, port: string, field: string) {
  const [node = post] = drawn.nodes.filter((one) => one.id === id);
  const texts = textsWithField(drawn, node, port, fieldOf(field));
  return texts ? edited(drawn, textCommands(drawn, node, texts, undefined)) : drawn;
}

test('fields become chips, and all of one node come by one line', () => {
  expect(tagOf(withField(document, 'put', 'key', 'id'), 'put', 'key')).toBe('order:[id]');
  const whole = edited(
    document,
    drawCommands(linesOf(document, fieldOf('id'), { node: 'post', parameter: 'body' })),
  );
  const drawn = withField(whole, 'post', 'body', 'total');
  expect(tagOf(drawn, 'post', 'body')).toBe('[id][total]');
  expect(drawn.edges).toEqual([{ from: 'cart', to: 'post', parameter: 'fields' }]);
});

test('a line into a port removes its template, which the line’s value could ask for', () => {
  const chips = withField(withField(document, 'post', 'body', 'id'), 'post', 'url', 'id');
  const line = linesOf(chips, { node: 'get' }, { node: 'post', parameter: 'body' });
  const { arguments: fixed } =
    edited(chips, drawCommands(line)).nodes.find(({ id }) => id === 'post') ?? {};
  expect(fixed).toEqual({
    method: 'POST',
    url: { $template: true },
    templates: { url: expect.anything() },
  });
});
