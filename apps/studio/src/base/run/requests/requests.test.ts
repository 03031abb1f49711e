import { expect, test } from 'vitest';
import { bodyLinesOf } from './body-pieces.ts';
import { curlCommandOf } from './curl-command.ts';

const linesOf = (body: string, type = '') =>
  bodyLinesOf(body, type).map((pieces) =>
    pieces.map(({ text, path }) => (path ? `${text}@${path.join('.')}` : text)).join(''),
  );

test('JSON is laid out with every digit and escape as it was sent', () => {
  expect(linesOf(String.raw`{"id":9007199254740993,"a\"":[1.50,{"b":"x,:}"},[]]}`)).toEqual([
    '{',
    '  "id": 9007199254740993@id,',
    String.raw`  "a\"": [`,
    '    1.50@a".0,',
    '    {',
    '      "b": "x,:}"@a".1.b',
    '    },',
    '    []@a".2',
    '  ]',
    '}',
  ]);
});

test('a form has a line for each pair, and any other text stays whole', () => {
  expect(linesOf('a=1&b%5Bc%5D=x+y', 'application/x-www-form-urlencoded')).toEqual([
    'a=1@a',
    '&b%5Bc%5D=x+y@b.c',
  ]);
  expect(linesOf('{"cut":"her')).toEqual(['{"cut":"her']);
});

test('the command has a variable for each secret, and quotes all else', () => {
  const request = {
    ...{ method: 'PUT', url: 'https://a.example/x', body: `it's $HOME`, bodyBytes: 10 },
    headers: [['authorization', 'Bearer [secret PAY-TOKEN]']] as [string, string][],
  };
  expect(curlCommandOf(request)?.split(' \\\n  ')).toEqual([
    `curl -X 'PUT' 'https://a.example/x'`,
    `-H 'authorization: Bearer '"$PAY_TOKEN"`,
    `-H 'content-type:'`,
    String.raw`--data-raw 'it'\''s $HOME'`,
  ]);
  expect(curlCommandOf({ ...request, truncated: ['body'] })).toBeUndefined();
});
