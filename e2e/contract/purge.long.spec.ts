/**
 * The data of a removed person, a deleted space or a closed class is in no file after a stop, and in no
 * later backup.
 */
import { gunzipSync } from 'node:zlib';
import * as sdk from '@stormglass/client';
import { expect, test } from '../fixtures/contract-fixture.ts';
import { filesIn, readableIn } from '../fixtures/data-files.ts';
import { RawHttp } from '../drivers/raw-http.ts';
import { ServerProcess } from '../drivers/server-process.ts';

const token = 'a-token-of-sixteen-characters';
const WORDS = /(?:follower|student|team|owner)_[a-z]+/gu;

const wordsIn = (contents: readonly Buffer[]): string[] => [
  ...new Set(
    contents
      .flatMap((bytes) => [...readableIn(bytes)])
      .flatMap((bytes) => bytes.toString('latin1').match(WORDS) ?? [])
      .map((word) => word.split('_')[0] ?? ''),
  ),
];

const whoseIn = ({ dataDir }: ServerProcess): string[] => wordsIn(filesIn(dataDir)).toSorted();

/** Leaves words that begin with `who` wherever a space keeps something. */
async function work(client: sdk.Client, who: string): Promise<void> {
  const source = `export default async (value, cloud) => {
    console.log('${who}_log');
    await cloud.put('${who}_key', value);
    await cloud.merge('${who}_set', cloud.lattice.set([value]));
    return '${who}_result';
  }`;
  const name = `${who}_function`;
  const body = { arguments: { value: `${who}_value` }, consistency: 'causal' } as const;
  await sdk.unwrap(sdk.putFunction(client, name, { source: `export default () => '${who}_old'` }));
  await sdk.unwrap(sdk.putFunction(client, name, { source }));
  await sdk.unwrap(sdk.invokeFunction(client, name, body, { idempotencyKey: `${who}_once` }));
  const { invocation } = await sdk.unwrap(sdk.startFunction(client, name, body));
  await sdk.unwrap(sdk.getInvocation(client, invocation, { wait: 20_000 }));
  await sdk.unwrap(sdk.deleteKey(client, `${who}_key`));
}

test('a removed person, a deleted space and a closed class leave nothing in the files', async () => {
  const server = await ServerProcess.start({ env: { STORMGLASS_TOKEN: token, LOG_LEVEL: 'info' } });
  const { url } = server;
  const owner = sdk.createClient({ url, token });
  const signIn = async (role: 'follow' | 'edit', name: string) => {
    const { code: secret } = await sdk.unwrap(sdk.createInvitation(owner, { role }));
    const answer = await new RawHttp(url).send<{ person: string }>('POST', '/api/v1/sign-in', {
      secret,
      name,
    });
    const headers = { cookie: answer.headers.getSetCookie()[0]?.split(';')[0] ?? '' };
    const { request } = sdk.createClient({ url });
    const client: sdk.Client = {
      request: (method, path, options) => request(method, path, { ...options, headers }),
    };
    return { client, person: answer.body.person };
  };
  try {
    const follower = await signIn('follow', 'follower_name');
    const student = await signIn('edit', 'student_name');
    const solution = { solution: 'student_solution', verdict: 'broken', ways: 1 } as const;
    await sdk.unwrap(sdk.putSolution(student.client, 'a-cache-hit', solution));
    await sdk.unwrap(sdk.putSpace(owner, 'team'));
    await work(student.client, 'student');
    await work(sdk.createClient({ url, token, space: 'team' }), 'team');
    await work(owner, 'owner');
    await sdk.unwrap(sdk.removePerson(owner, follower.person));
    expect(whoseIn(server)).toEqual(['follower', 'owner', 'student', 'team']);
    await server.killEverything();
    await server.start();
    expect(whoseIn(server)).toEqual(['owner', 'student', 'team']);

    await sdk.unwrap(sdk.deleteSpace(owner, 'team'));
    await server.stop();
    expect(whoseIn(server)).toEqual(['owner', 'student']);

    await server.start();
    await work(student.client, 'student_again');
    await sdk.unwrap(sdk.closeClass(owner));
    const backup = Buffer.from(await new Response(await sdk.unwrap(sdk.takeBackup(owner))).bytes());
    expect(wordsIn([gunzipSync(backup.subarray(backup.indexOf('\n') + 1))])).toEqual(['owner']);
    await server.stop();
    expect(whoseIn(server)).toEqual(['owner']);
    expect(wordsIn([Buffer.from(server.output)])).toEqual(['owner']);
  } finally {
    await server.dispose();
  }
});
