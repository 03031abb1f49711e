/**
 * Bash and curl are the reference for a pasted command. Each is sent by them, and by the block that the form
 * makes of it, to a service that records both. What differs must have its note.
 */
import { invokeFunction, putOutboundHosts, putSecret, unwrap } from '@stormglass/client';
import { execFile, spawnSync } from 'node:child_process';
import { promisify } from 'node:util';
import { assert, beforeAll, describe, expect, test } from 'vitest';
import { startRealServer } from '../../base/backend/testkit/real-server.ts';
import { sourceOfCode } from '../library/block-sources.ts';
import { readCurl } from '../library/curl/read-curl.ts';
import { type Arrived, startRecordingService } from '../library/testkit/recording-service.ts';
import { formOfCurl } from '../pasting/curl-form.ts';
import { textWarningsOf } from '../problems/text-warnings.ts';
import { tokensIn, withoutTokens } from '../pasting/tokens.ts';
import { checkRequest } from '../../base/blocks/kinds/request/check.ts';

const { api } = await startRealServer();
const { host, ledger } = await startRecordingService();
const VARIABLES = { PAY_KEY: 'made-up-key-0123456789' };

beforeAll(async () => {
  await unwrap(putOutboundHosts(api.client, [host]));
  await unwrap(putSecret(api.client, 'PAY_KEY', { value: VARIABLES.PAY_KEY, hosts: [host] }));
});

const withHost = (command: string): string => command.replaceAll('HOST', host);

async function byCurl(command: string): Promise<Arrived | undefined> {
  const env = { PATH: process.env['PATH'], LC_ALL: 'C.UTF-8', ...VARIABLES };
  await promisify(execFile)('bash', ['-c', withHost(command)], { env });
  return ledger.pop();
}

/** The user keeps each likely token as a secret. */
async function byBlock(command: string) {
  const read = readCurl(withHost(command));
  assert(typeof read !== 'string', JSON.stringify(read));
  const pasted = formOfCurl(read);
  expect(
    [...checkRequest(pasted), ...textWarningsOf(pasted)].filter(
      ({ headline }) => !headline[0].startsWith('`{id}`'),
    ),
  ).toEqual([]);
  const tokens = tokensIn(pasted).filter(({ isLikely }) => isLikely);
  const secrets = new Map(tokens.map(({ value }, at) => [value, { $secret: `TOKEN${at}` }]));
  for (const [value, { $secret }] of secrets)
    await unwrap(putSecret(api.client, $secret, { value, hosts: [host] }));
  const form = withoutTokens(pasted, secrets);
  const draft = { functions: [{ name: 'request', source: sourceOfCode('form-request') }] };
  await unwrap(invokeFunction(api.client, 'request', { arguments: { form }, draft }));
  return { arrived: ledger.pop(), notes: read.notes };
}

/** By part. Every form has a boundary of its own. */
function partsOf({ method, url, headers, body }: Arrived): Map<string, unknown> {
  const boundary = /boundary=(.+)/u.exec(headers['content-type'] ?? '')?.[1] ?? '\0';
  const { 'content-length': _length, connection: _connection, ...others } = headers;
  const all = Object.entries({ ...others, method, url, body: body.toString('latin1') });
  return new Map(all.map(([name, value]) => [name, String(value).replaceAll(boundary, '')]));
}

/** The notes that every command has. */
const HABITS = {
  'user-agent': /User-Agent stormglass/u,
  'idempotency-key': /Idempotency-Key/u,
  'accept-encoding': /compressed/u,
};

type Differences = Readonly<Record<string, RegExp>>;

async function expectAlike(pasted: string, inBash: string, expected: Differences) {
  const [judge, { arrived, notes }] = [await byCurl(inBash), await byBlock(pasted)];
  assert(judge && arrived);
  const [theirs, ours] = [partsOf(judge), partsOf(arrived)];
  for (const part of new Set([...theirs.keys(), ...ours.keys(), ...Object.keys(expected)])) {
    const note = new Map(Object.entries({ ...HABITS, ...expected })).get(part);
    if (note === undefined) expect(ours.get(part), part).toBe(theirs.get(part));
    else if (part in expected) expect(ours.get(part), part).not.toBe(theirs.get(part));
    if (note !== undefined && ours.get(part) !== theirs.get(part))
      expect(notes.join('\n')).toMatch(note);
  }
}

const { raw } = String;
const JSON_TYPE = "-H 'Content-Type: application/json'";
const REWRITTEN = { body: /rewritten/u };

const IN_BASH: readonly (readonly [string, Differences?])[] = [
  ['curl HOST'],
  ['curl -sSX PUT "http://HOST/a?b=1" -H "X-Note: \\"a\\"" | cat'],
  ['# Lists the orders.\ncurl -s HOST/orders 2>&1 # all of them'],
  ['curl -I HOST/a'],
  ['curl -X DELETE --url HOST/a/#top'],
  // Chrome
  [
    `curl 'http://HOST/a' \\\n  -H 'accept: application/json' \\\n  -H 'content-type: application/json' \\\n  -b 'a=1; b=2' \\\n  -H 'origin: https://shop.example' \\\n  -H 'sec-ch-ua: "Chromium";v="126"' \\\n  -H 'user-agent: Mozilla/5.0' \\\n  --data-raw $'{"text":"It\\'s paid\\u0021","a":"b\\\\n"}'`,
  ],
  [
    raw`curl HOST -H 'content-type: multipart/form-data; boundary=----Web' --data-raw $'------Web\r\nContent-Disposition: form-data; name="a"\r\n\r\n1\r\n------Web--\r\n'`,
  ],
  // Firefox and Safari
  [
    raw`curl 'http://HOST/' --compressed -X POST -H 'Accept-Encoding: gzip, zstd' -H 'Connection: keep-alive' ${JSON_TYPE} --data-raw $'{"text":"It\'s paid\041"}'`,
    { 'accept-encoding': /server sets Accept-Encoding/u },
  ],
  [
    raw`curl HOST ${JSON_TYPE} --data-raw $'{"month":"d\xe9cembre"}'`,
    { body: /\\xe9 is read as é/u },
  ],
  [raw`curl HOST ${JSON_TYPE} --data-raw $'{"month":"d\xc3\xa9cembre \303\251 \U0001F600"}'`],
  [
    `curl 'http://HOST/a?page\\[size\\]=5' \\\n-X 'GET' \\\n-H 'Host: shop.example'`,
    { host: /server sets Host/u },
  ],
  // Postman
  [
    `curl --location 'http://HOST/a' \\\n--header 'Content-Type: application/json' \\\n--data '{\n    "name": "O'\\''Neil",\n    "tags": [1, {"a": null}]\n}'`,
    REWRITTEN,
  ],
  [`curl --location HOST --form 'subject="Hello; \\"you\\""' --form 'to="ann"'`],
  [
    `curl HOST --header 'Content-Type: application/x-www-form-urlencoded' --data-urlencode 'a=b&c d' --data-urlencode '=é*~' --data-urlencode 'plain!'`,
  ],
  // Bodies
  [`curl HOST --json '{}'`],
  [`curl HOST --json '{"a":' --json '[]}' -H 'Accept: text/csv'`],
  [
    `curl HOST --json '{"messages":[{"role":"user","content":"Hello\\nyou"}],"":1," a":"","$set":{"n":"500"}}'`,
  ],
  [`curl HOST --json '[[],{},"",null,"[1]",true]'`],
  [`curl HOST --json '"only a text"'`],
  [`curl HOST --json '{"id":7615917337495251231}'`, { body: /sent as text/u }],
  [`curl HOST --json '{"price":10.50}'`, { body: /10.50 is sent as 10.5/u }],
  [`curl HOST --json '{"a":1,"a":2}'`, { body: /duplicate name/u }],
  [`curl HOST -d '{"a":1}'`, { 'content-type': /curl would send it as a form/u }],
  [raw`curl HOST -H 'Content-Type: application/x-ndjson' --data-binary $'{"a":1}\n{"b":2}\n'`],
  ["curl HOST --data-binary 'cpu,host=a value=0.64'"],
  ['curl HOST -d "Backup done, size=3GB"'],
  ['curl HOST -d "[INFO] done"'],
  ['curl HOST -d 500'],
  ["curl HOST -d ''"],
  ['curl HOST -d amount=20 -d currency=eur'],
  ['curl HOST -d a=1 -d a=2 -d b'],
  ['curl HOST -d 2=b -d 1=a'],
  ['curl HOST -d "items[0][price]"=p1 -d email=ann@shop.example -d note=a\\ b'],
  [`curl HOST -H 'Content-Type: text/xml' -d '<a b="c">é</a>'`],
  ['curl HOST -F subject=Hello -F to=ann -F to=ben --form-string "text=@you;1"'],
  ['curl HOST -F "a=1;type=text/x-a"', { body: /type=text\/x-a is left out/u }],
  ['curl -G HOST/a?b=1 -d q=1 --data-urlencode "r=a b"'],
  // URLs
  ["curl -g 'HOST/a?b[c]=1&d={e,f}'"],
  ["curl 'HOST/a/{id}'", { url: /braces stay/u }],
  [`curl "HOST/a?q=it's"`, { url: /percent-encoded/u }],
  ['curl http://ann:p%40ss@HOST/a'],
  // Headers
  ["curl HOST -A mine -e https://shop.example -r 0-9 -H 'X-Empty;' -H 'X-Gone:'"],
  ["curl HOST -H 'X-A: 1' -H 'x-a: 2'"],
  ["curl HOST -H 'Accept:'", { accept: /cannot leave out/u }],
  ["curl HOST -H 'X-City: Köln'", { 'x-city': /Latin-1/u }],
  [
    "curl HOST -H 'PayPal-Request-Id: 123e4567' --json '{}'",
    { 'paypal-request-id': /this run’s key/u },
  ],
  ['curl HOST -H "X-Idempotency-Key: $(echo 1)"', { 'x-idempotency-key': /this run’s key/u }],
  // Tokens and variables
  ["curl HOST -u 'ann:pä$$'"],
  ['curl HOST -u "$PAY_KEY:" -d amount=1'],
  ['curl HOST -u api:${PAY_KEY} --max-time 60 --retry 3'],
  ['curl "HOST/bot$PAY_KEY/send?key=$PAY_KEY" -H "Authorization: Bearer $PAY_KEY"'],
  ['curl HOST --json "{\\"auth\\":[{\\"token\\":\\"$PAY_KEY\\"}]}"'],
  ['curl HOST -d token=$PAY_KEY -d "fee=\\$5 or 4$"'],
  ['curl HOST --oauth2-bearer made-up-bearer-token'],
  [
    "curl 'HOST/services/T0AAA/B0BBB/q7Zk2LmP9xWv4RtY8nBc1HdF?sort_key=created_at&api_key=made%2Bup-0123456789'",
  ],
  ["curl HOST -d 'client_secret=made-up-0123456789&user=ann@shop.example'"],
];

const POSTED = `curl 'http://HOST/a?b=1&c=%C3%A9' ${JSON_TYPE} -d '{"text":"100% \\"paid\\" & it'\\''s a\\\\b"}'`;

/** Each with the command for bash that means the same. */
const ON_WINDOWS: readonly (readonly [string, string])[] = [
  [
    raw`curl ^"http://HOST/a?b=1^&c=^%^C3^%^A9^" ^` +
      '\r\n' +
      raw`  -H ^"Content-Type: application/json^" ^` +
      '\r\n' +
      raw`  --data-raw ^"^{^\^"text^\^":^\^"100^% ^\^\^\^"paid^\^\^\^" ^& it's a^\^\b^\^"^}^"`,
    POSTED,
  ],
  [raw`curl.exe ^"http://HOST/a^" ^   -H ^"X-A: b c^"`, "curl HOST/a -H 'X-A: b c'"],
  [
    'curl HOST -H ^"Content-Type: text/plain^" ^\n --data-raw ^"a^\n\nb^"',
    "curl HOST -H 'Content-Type: text/plain' -d 'a\nb'",
  ],
  [
    'curl --location "http://HOST/a" ^\n--header "X-Key: %PAY_KEY%" ^\n--json "{\\"a\\":\\"$b\\"}"',
    `curl HOST/a -H "X-Key: $PAY_KEY" --json '{"a":"$b"}'`,
  ],
  ['curl "http://HOST/a" --json "{""a"":1}"', `curl HOST/a --json '{"a":1}'`],
  [
    `curl.exe 'http://HOST/a?b=1&c=%C3%A9' \`\r\n  ${JSON_TYPE} \`\r\n  -d '{"text":"100% \\"paid\\" & it''s a\\\\b"}'`,
    POSTED,
  ],
  [
    'curl.exe HOST -H "X-Key: $env:PAY_KEY" `\n --json "{`"a`":""b""}"',
    `curl HOST -H "X-Key: $PAY_KEY" --json '{"a":"b"}'`,
  ],
  [raw`curl.exe HOST --json '{\"a\":1}'`, `curl HOST --json '{"a":1}'`],
];

describe.skipIf(spawnSync('bash', ['-c', 'curl --json "" --version']).status !== 0)(
  'beside bash and curl',
  () => {
    test.each(IN_BASH.map(([command, differences = {}]) => [command, differences] as const))(
      '%s',
      async (command, differences) => {
        await expectAlike(command, command, differences);
      },
    );

    test.each(ON_WINDOWS)('%s', async (command, inBash) => {
      await expectAlike(command, inBash, {});
    });
  },
);
