/**
 * A function for each usual package, and its result. Tokens and signatures come from Node, so that a package
 * does not only agree with itself.
 */
import { createHmac, generateKeyPairSync, sign } from 'node:crypto';
import { API_KEY, REGION } from './mock-services.ts';

interface Sample {
  /** With their exact versions. */
  readonly packages: Readonly<Record<string, string>>;
  /** Its cell in the manual's table. */
  readonly tried: string;
  readonly source: string;
  readonly result: unknown;
}

const { publicKey, privateKey } = generateKeyPairSync('rsa', { modulusLength: 2_048 });
const part = (value: object): string => Buffer.from(JSON.stringify(value)).toString('base64url');
const signed = `${part({ alg: 'RS256' })}.${part({ sub: 'ann' })}`;
const EVENT = '{"id":"evt_1","object":"event"}';

/** With the headers `HELD`, the mock ends a stream only when `gather` has received its first part. */
const holding = (name: string): string => `const HELD = { 'x-stream': '${name}' };
  const gather = (stream) => Array.fromAsync(stream, async (part, at) =>
    (at === 0 && (await fetch(process.env.MOCK + '/echo?go=${name}')), part));`;

export function environmentFor(host: string): Record<string, string> {
  const now = Math.floor(Date.now() / 1_000);
  const signature = createHmac('sha256', API_KEY).update(`${now}.${EVENT}`).digest('hex');
  return {
    MOCK: `http://${host}`,
    KEY: API_KEY,
    AWS_REGION: REGION,
    AWS_ACCESS_KEY_ID: API_KEY,
    AWS_SECRET_ACCESS_KEY: 'secret',
    PEM: String(publicKey.export({ type: 'spki', format: 'pem' })),
    TOKEN: `${signed}.${sign('sha256', Buffer.from(signed), privateKey).toString('base64url')}`,
    SIGNATURE: `t=${now},v1=${signature}`,
  };
}

const ECHOED = { method: 'POST', search: '?a=1', body: '{"tea":"ü"}', type: 'application/json' };

export const SAMPLES: readonly Sample[] = [
  {
    packages: { jose: '6.3.1' },
    tried: 'signing, checking and encrypting tokens',
    source: `import * as jose from 'jose';
      export default async () => {
        const { PEM, TOKEN } = process.env;
        const key = await jose.importSPKI(PEM, 'RS256');
        const seen = [(await jose.jwtVerify(TOKEN, key)).payload.sub];
        seen.push(await jose.jwtVerify(TOKEN.slice(0, -8) + 'AAAAAAAA', key).catch((error) => error.code));
        for (const alg of ['ES256', 'EdDSA']) {
          const pair = await jose.generateKeyPair(alg);
          const token = await new jose.SignJWT({ alg }).setProtectedHeader({ alg }).sign(pair.privateKey);
          const keys = jose.createLocalJWKSet({ keys: [await jose.exportJWK(pair.publicKey)] });
          seen.push((await jose.jwtVerify(token, keys)).payload.alg);
        }
        const pair = await jose.generateKeyPair('ECDH-ES+A256KW');
        const sealed = await new jose.EncryptJWT({ sub: 'ben' })
          .setProtectedHeader({ alg: 'ECDH-ES+A256KW', enc: 'A256GCM' }).encrypt(pair.publicKey);
        return [...seen, (await jose.jwtDecrypt(sealed, pair.privateKey)).payload.sub];
      }`,
    result: ['ann', 'ERR_JWS_SIGNATURE_VERIFICATION_FAILED', 'ES256', 'EdDSA', 'ben'],
  },
  {
    packages: { jsonwebtoken: '9.0.3' },
    tried: '`sign` and `verify`',
    source: `const jwt = require('jsonwebtoken');
      const { generateKeyPairSync } = require('node:crypto');
      module.exports = () => {
        const { PEM, TOKEN, KEY } = process.env;
        const pair = generateKeyPairSync('ec', { namedCurve: 'P-256' });
        const seen = [jwt.verify(TOKEN, PEM).sub, jwt.verify(jwt.sign({ sub: 'ben' }, KEY), KEY).sub,
          jwt.verify(jwt.sign({ sub: 'cy' }, pair.privateKey, { algorithm: 'ES256' }), pair.publicKey).sub];
        try { jwt.verify(jwt.sign({}, 'other'), KEY) } catch (error) { return [...seen, error.message] }
      }`,
    result: ['ann', 'ben', 'cy', 'invalid signature'],
  },
  {
    packages: { stripe: '23.4.0' },
    tried:
      '`constructEvent`, `constructEventAsync`, a request. Pass an idempotency key, since it otherwise generates its own',
    source: `import Stripe from 'stripe';
      const { MOCK, KEY, SIGNATURE } = process.env;
      const stripe = new Stripe(KEY, { host: '127.0.0.1', port: new URL(MOCK).port, protocol: 'http' });
      export default async () => [
        stripe.webhooks.constructEvent('${EVENT}', SIGNATURE, KEY).id,
        (await stripe.webhooks.constructEventAsync('${EVENT}', SIGNATURE, KEY)).id,
        await stripe.webhooks.constructEventAsync('{}', SIGNATURE, KEY).catch((error) => error.type),
        (await stripe.customers.create({ name: 'Ann' })).name]`,
    result: ['evt_1', 'evt_1', 'StripeSignatureVerificationError', 'Ann'],
  },
  {
    packages: { '@aws-sdk/client-dynamodb': '3.1189.0', '@aws-sdk/lib-dynamodb': '3.1186.0' },
    tried: 'put and get',
    source: `import { DynamoDBClient } from '@aws-sdk/client-dynamodb';
      import { DynamoDBDocumentClient, GetCommand, PutCommand } from '@aws-sdk/lib-dynamodb';
      const credentials = { accessKeyId: process.env.KEY, secretAccessKey: 'secret' };
      const client = DynamoDBDocumentClient.from(new DynamoDBClient({ endpoint: process.env.MOCK,
        credentials }));
      export default async () => {
        await client.send(new PutCommand({ TableName: 'teas', Item: { id: 'a', grams: 50 } }));
        return (await client.send(new GetCommand({ TableName: 'teas', Key: { id: 'a' } }))).Item;
      }`,
    result: { id: 'a', grams: 50 },
  },
  {
    packages: { '@aws-sdk/client-s3': '3.1194.0' },
    tried: 'put, get and list',
    source: `const { GetObjectCommand, ListObjectsV2Command, PutObjectCommand, S3Client } = require('@aws-sdk/client-s3');
      const client = new S3Client({ endpoint: process.env.MOCK, forcePathStyle: true });
      module.exports = async () => {
        const get = (Key) => client.send(new GetObjectCommand({ Bucket: 'shop', Key }));
        await client.send(new PutObjectCommand({ Bucket: 'shop', Key: 'a.txt', Body: 'grüße' }));
        const { Contents } = await client.send(new ListObjectsV2Command({ Bucket: 'shop' }));
        return [await (await get('a.txt')).Body.transformToString(), Contents,
          await get('b').catch((error) => error.name)];
      }`,
    result: ['grüße', [{ Key: 'a.txt' }], 'NoSuchKey'],
  },
  {
    packages: { aws4fetch: '1.0.20' },
    tried: 'a signed request',
    source: `import { AwsClient } from 'aws4fetch';
      export default async () => {
        const { MOCK, KEY, AWS_REGION: region } = process.env;
        const aws = new AwsClient({ accessKeyId: KEY, secretAccessKey: 'secret', service: 's3', region });
        await aws.fetch(MOCK + '/other/b', { method: 'PUT', body: 'tea' });
        return (await aws.fetch(MOCK + '/other/b')).text();
      }`,
    result: 'tea',
  },
  {
    packages: { '@aws-lambda-powertools/logger': '2.36.0' },
    tried: 'a line in the log',
    source: `import { Logger } from '@aws-lambda-powertools/logger';
      export const handler = async (event, context) => {
        const [lines, { log }] = [[], console];
        const logger = new Logger({ serviceName: 'shop' });
        logger.addContext(context);
        console.log = (line) => { lines.push(JSON.parse(line)); log(line) };
        logger.info('paid', { cents: 5 });
        return lines.map(({ level, message, service, cents }) => [level, message, service, cents]);
      }`,
    result: [['INFO', 'paid', 'shop', 5]],
  },
  {
    packages: { hono: '5.0.6' },
    tried: 'routes, JWT, streamed and compressed responses',
    source: `import { Hono } from 'hono';
      import { compress } from 'hono/compress';
      import { jwt } from 'hono/jwt';
      import { streamText } from 'hono/streaming';
      const app = new Hono().use(compress(), jwt({ secret: process.env.PEM, alg: 'RS256' }))
        .post('/teas/:id', async (c) => c.json([c.req.param('id'), await c.req.json(), c.get('jwtPayload').sub]))
        .get('/slow', (c) => streamText(c, async (out) => { await out.write('a'); await out.sleep(1);
          await out.write('b') }));
      export default async () => {
        const headers = { authorization: 'Bearer ' + process.env.TOKEN };
        const packed = await app.request('/teas/7', { method: 'POST', body: '1', headers: { ...headers, 'accept-encoding': 'gzip' } });
        return [await new Response(packed.body.pipeThrough(new DecompressionStream('gzip'))).json(),
          await (await app.request('/slow', { headers })).text(), (await app.request('/slow')).status];
      }`,
    result: [['7', 1, 'ann'], 'ab', 401],
  },
  {
    packages: { express: '5.3.0', 'serverless-http': '4.0.0' },
    tried: 'routes and JSON bodies, as a Lambda handler; no `listen`',
    source: `const express = require('express');
      const app = express().use(express.json());
      app.post('/teas/:id', (req, res) => res.status(201).json([req.params.id, req.query.a, req.body]));
      const handler = require('serverless-http')(app);
      module.exports = async () => {
        const event = { httpMethod: 'POST', path: '/teas/7', queryStringParameters: { a: '1' }, body: '{"b":2}',
          headers: { 'content-type': 'application/json' }, requestContext: { identity: {} } };
        const { statusCode, headers, body } = await handler(event, {});
        return [statusCode, headers['content-type'], body, (await handler({ ...event, path: '/' }, {})).statusCode];
      }`,
    result: [201, 'application/json; charset=utf-8', '["7","1",{"b":2}]', 404],
  },
  {
    packages: { axios: '1.23.0' },
    tried: 'requests and their errors',
    source: `import axios from 'axios';
      export default async () => [
        (await axios.post(process.env.MOCK + '/echo', { tea: 'ü' }, { params: { a: 1 }, timeout: 5000 })).data,
        await axios.get(process.env.MOCK).catch((error) => error.response.status)]`,
    result: [ECHOED, 403],
  },
  {
    packages: { 'node-fetch': '3.3.2' },
    tried: 'a request',
    source: `import fetch from 'node-fetch';
      const init = { method: 'POST', body: '{"tea":"ü"}', headers: { 'content-type': 'application/json' } };
      export default async () => (await fetch(process.env.MOCK + '/echo?a=1', init)).json()`,
    result: ECHOED,
  },
  {
    packages: { openai: '7.79.0' },
    tried: 'a completion, also streamed',
    source: `import OpenAI from 'openai'; ${holding('openai')}
      const { completions } = new OpenAI({ apiKey: process.env.KEY, baseURL: process.env.MOCK }).chat;
      export default async () => {
        const asked = { model: 'm', messages: [{ role: 'user', content: 'hi' }] };
        const stream = await completions.create({ ...asked, stream: true }, { headers: HELD });
        const parts = await gather(stream);
        return [(await completions.create(asked)).choices[0].message.content,
          parts.map((one) => one.choices[0].delta.content)];
      }`,
    result: ['HI', ['H', 'I']],
  },
  {
    packages: { '@anthropic-ai/sdk': '1.25.0' },
    tried: 'a streamed message',
    source: `import Anthropic from '@anthropic-ai/sdk'; ${holding('anthropic')}
      const { messages } = new Anthropic({ apiKey: process.env.KEY, baseURL: process.env.MOCK });
      export default async () => {
        const asked = { model: 'm', max_tokens: 9, stream: true, messages: [] };
        return (await gather(await messages.create(asked, { headers: HELD }))).map((one) => one.delta.text);
      }`,
    result: ['H', 'I'],
  },
  {
    packages: { ai: '7.1.5', '@ai-sdk/openai-compatible': '3.0.103' },
    tried: '`streamText`',
    source: `import { streamText } from 'ai'; ${holding('ai')}
      import { createOpenAICompatible } from '@ai-sdk/openai-compatible';
      const { KEY: apiKey, MOCK: baseURL } = process.env;
      const provider = createOpenAICompatible({ name: 'mock', apiKey, baseURL });
      export default () =>
        gather(streamText({ model: provider('m'), prompt: 'hi', headers: HELD }).textStream)`,
    result: ['H', 'I'],
  },
  {
    packages: { '@supabase/supabase-js': '2.120.1' },
    tried: 'a query; no Realtime',
    source: `import { createClient } from '@supabase/supabase-js';
      const supabase = createClient(process.env.MOCK, process.env.KEY);
      export default async () => (await supabase.from('teas').select('name').eq('id', 7)).data`,
    result: [{ search: '?select=name&id=eq.7' }],
  },
];
