/** The refusals and the notes. pasted-commands.long.test.ts holds the requests to those of bash and curl. */
import { assert, expect, test } from 'vitest';
import { RUN_KEY, type Template } from './template.ts';
import { isCurl } from '../pasted-text.ts';
import { readCurl } from './read-curl.ts';

/** Such as `{ id: ‹PAY_KEY› }`. */
function templateText(template: Template): string {
  if ('value' in template) return JSON.stringify(template.value);
  if ('items' in template) return `[${template.items.map(templateText).join(', ')}]`;
  if ('members' in template)
    return `{ ${template.members.map(([name, one]) => `${name}: ${templateText(one)}`).join(', ')} }`;
  return template.text
    .map((part) => (typeof part === 'string' ? part : `‹${Object.values(part).join()}›`))
    .join('');
}

function taken(command: string) {
  const read = readCurl(command);
  assert(isCurl(command) && typeof read !== 'string', JSON.stringify(read));
  return read;
}

test.each([
  ["curl 'a.example", /quote/u],
  ['curl ^"a.example', /quote/u],
  ['curl a.example -d “a”', /typographic/u],
  ['curl a.example --cert a.pem', /option --cert/u],
  ['curl a.example -H', /lacks its value/u],
  ['curl a.example -F file=@a.png', /from a file/u],
  ['curl a.example -T a.png', /from a file/u],
  ['curl a.example -b cookies.txt', /from a file/u],
  ['curl a.example -d @order.json', /from a file/u],
  ['curl a.example --data-urlencode msg@note.txt', /from a file/u],
  ['curl a.example -H @headers.txt', /from a file/u],
  ['curl a.example -u <key>:', /placeholder/u],
  ['curl "$BASE/a"', /part of the host/u],
  ['curl a.example -H "$NAME: 1"', /only the shell/u],
  ['curl a.example -H "Authorization: Bearer $(cat token)"', /only the shell/u],
  ['curl a.example -H "Authorization: Bearer `cat token`"', /only the shell/u],
  ['curl a.example -u "ann:$(cat token)"', /only the shell/u],
  ['curl a.example --data-urlencode "a=$(date)"', /only the shell/u],
  ['curl a.example -d "fee=$5"', /only the shell/u],
  [String.raw`curl a.example -d $'\q'`, /escape \\q is not known/u],
  [String.raw`curl a.example -d $'a\0b'`, /zero byte/u],
  ['curl a.example -d {"a":1,"b":2}', /single quotes/u],
  ["curl 'a.example/[1-3]'", /several URLs/u],
  ["curl a.example -H 'X-City: 東京'", /Latin-1/u],
  [`curl a.example --json '{"$ref":"key"}'`, /\$ref/u],
  ['curl -X POST', /one URL/u],
  ['curl ftp://a.example', /must begin like/u],
  ['curl a.example --json "{a"', /^The body/u],
  [
    '$session = New-Object A\nInvoke-WebRequest -Uri "https://a.example" `\n-Method "POST"',
    /as cURL/u,
  ],
])('%s is refused', (command, reason) => {
  expect(isCurl(command)).toBe(true);
  expect(readCurl(command)).toMatch(reason);
});

test.each([
  ['curl pay.example/a', /https/u],
  ['curl a.example -k --retry 3', /--insecure is left out[^]*--retry is left out/u],
  ['curl a.example --max-time 900', /--max-time 900 is left out/u],
  ['curl a.example -X GET -d a=1', /cannot send a body with a GET/u],
  ['curl a.example -X patch', /sent as PATCH/u],
  ['curl a.example -u ann', /ask for a password/u],
  ['curl a.example?a=1&b=2', /at the &/u],
  ['curl a.example\n  -d a=1', /does not end in/u],
  ['curl a.example ;\ncurl b.example', /first command/u],
  ['curl a.example -d "to=$EMAIL"', /EMAIL is treated as a secret/u],
])('%s has its note', (command, note) => {
  expect(taken(command).notes.join('\n')).toMatch(note);
});

test.each([
  ['$ curl a.example -d a=1 \\ -d b=x+y', '{ a: 1, b: x y }'],
  ['curl a.example -d a=1 -d b=x,y', 'a=1&b=x,y'],
  [
    String.raw`curl a.example --json $'{"t":"paid\041","m":"d\xe9cembre"}'`,
    '{ t: paid!, m: décembre }',
  ],
  [String.raw`curl a.example --json $'["\ud83d\ude00"]'`, '[😀]'],
  ['curl a.example -F a=1 -F b=$KEY -F a=2', '{ a: [1, 2], b: ‹KEY› }'],
])('the body of %s is %s', (command, text) => {
  expect(templateText(taken(command).body ?? { text: [] })).toBe(text);
});

test('cookies are joined, and --max-time is thetimeoutt', () => {
  expect(taken('curl a.example -b a=1 -b b=2 -m 60')).toMatchObject({
    headers: [['Cookie', { text: ['a=1; b=2'] }]],
    timeoutMs: 60_000,
  });
});

test.each(['Idempotency-Key', 'PayPal-Request-Id', 'X-Idempotency-Key', 'Idempotence-Key'])(
  '%s keeps its name, and gets the run’s key',
  (name) => {
    expect(taken(`curl a.example -H '${name}: 1'`).headers).toEqual([[name, { text: [RUN_KEY] }]]);
  },
);

test.each([
  `-d '{"idempotency_key":"7b0f"}'`,
  `--json '{"idempotency_key":7}'`,
  '-d idempotency_key=7b0f',
  '-F idempotency_key=7b0f',
])('an idempotency key in the body gets the run’s key: %s', (data) => {
  const { body, notes } = taken(`curl a.example ${data}`);
  expect(body).toEqual({ members: [['idempotency_key', { text: [RUN_KEY] }]] });
  expect(notes).toContainEqual(expect.stringMatching(/^idempotency_key gets this run’s key/u));
});

test('the keys of a batch stay apart', () => {
  const batch = (...keys: Template[]): Template => ({
    items: keys.map((key) => ({ members: [['idempotencyKey', key]] })),
  });
  const data = JSON.stringify(['a', 'b', null].map((idempotencyKey) => ({ idempotencyKey })));
  expect(taken(`curl a.example --json '${data}'`).body).toEqual(
    batch({ text: [RUN_KEY] }, { text: [RUN_KEY, '-2'] }, { value: null }),
  );
});

test('a key in a body that stays a text has a note', () => {
  expect(taken("curl a.example -d idempotency_key=7b0f -d 'meta[a]=1'").notes).toContainEqual(
    expect.stringMatching(/^idempotency_key is the same in all runs/u),
  );
});
