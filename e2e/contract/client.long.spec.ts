/** `@stormglass/client` against a real server. */
import { hash } from 'node:crypto';
import * as sdk from '@stormglass/client';
import { expect, test } from '../fixtures/contract-fixture.ts';
import { publishedOperations } from '../drivers/published-api.ts';
import { ServerProcess } from '../drivers/server-process.ts';

const ADD = `export default (cloud) => cloud.merge('count', cloud.lattice.counter(1))`;

async function callClassRoutes(client: sdk.Client): Promise<void> {
  const invitation = await sdk.unwrap(sdk.createInvitation(client, { role: 'follow' }));
  await sdk.changeInvitation(client, invitation.id, { title: 'Systems' });
  await sdk.previewSignIn(client, invitation.link);
  const { person } = await sdk.unwrap(sdk.signIn(client, { secret: invitation.link }));
  await sdk.changePerson(client, person, { role: 'edit' });
  await sdk.changeMyName(client, 'Eva');
  await sdk.putLead(client, { lesson: { id: 'a-cache-hit', step: 1 } });
  const { id } = await sdk.unwrap(
    sdk.openQuestion(client, { text: 'Which?', answers: ['a', 'b'] }),
  );
  await sdk.answerQuestion(client, id, { answer: 1 });
  await sdk.setQuestionStatus(client, id, 'shown');
  await sdk.getQuestion(client, id);
  const { round } = await sdk.unwrap(sdk.openRound(client));
  for (const route of [sdk.tapRound, sdk.closeRound, sdk.getRound])
    await sdk.unwrap(route(client, round));
  for (const route of [
    sdk.listRounds,
    sdk.getShopRepairs,
    sdk.getSignInOptions,
    sdk.listInvitations,
    sdk.listPeople,
    sdk.getLead,
    sdk.endLead,
    sdk.getClass,
    sdk.pollClass,
    sdk.exportClass,
  ])
    await route(client);
  // The owner has no personal link, and the client keeps no cookie.
  const joined = await fetch(new URL('/api/v1/sign-in', invitation.link), {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ secret: invitation.link }),
  });
  const headers = { authorization: '', cookie: joined.headers.get('set-cookie')!.split(';')[0]! };
  await sdk.getPersonalLink(client, { headers });
  await sdk.revokePersonalLink(client, { headers });
  await sdk.removePerson(client, person);
  await sdk.endInvitation(client, invitation.id);
  await sdk.closeClass(client);
}

async function callLessonRoutes(client: sdk.Client): Promise<void> {
  const id = 'a-cache-hit';
  await sdk.listLessons(client);
  const text = await sdk.unwrap(sdk.getLesson(client, id));
  await sdk.addLesson(client, text);
  await sdk.putLesson(client, id, text);
  await sdk.putSolution(client, id, { solution: 'level causal', verdict: 'broken', ways: 1 });
  for (const route of [sdk.listSolutions, sdk.exportSolutions, sdk.deleteLesson])
    await route(client, id);
  await sdk.listLectures(client);
  const lecture = await sdk.unwrap(sdk.getLecture(client, 'stateful-serverless'));
  await sdk.addLecture(client, lecture);
  await sdk.putLecture(client, 'stateful-serverless', lecture);
  await sdk.deleteLecture(client, 'stateful-serverless');
}

async function callEveryRoute(client: sdk.Client, secret: string): Promise<void> {
  await callClassRoutes(client);
  await callLessonRoutes(client);
  await sdk.putFunction(client, 'f', { source: ADD }, { ifAbsent: true });
  await sdk.previewFunction(client, 'f', { source: ADD });
  await sdk.putDag(client, 'f', { nodes: [{ id: 'n', function: 'f' }] });
  for (const route of [
    sdk.getFunction,
    sdk.getDag,
    sdk.getDagTraffic,
    sdk.getFunctionTraffic,
    sdk.listFunctionVersions,
    sdk.listDagVersions,
    sdk.invokeFunction,
    sdk.startFunction,
    sdk.startDag,
  ])
    await route(client, 'f');
  for (const route of [sdk.getFunctionVersion, sdk.getDagVersion]) await route(client, 'f', 1);

  await sdk.putTrigger(client, 't', { dag: 'f', http: { method: 'POST', path: '/t' } });
  await sdk.listTriggers(client);
  await sdk.getTraffic(client);
  await sdk.getFunctionUsage(client);
  const apiKey = await sdk.unwrap(sdk.createApiKey(client, { triggers: ['t'], functions: ['f'] }));
  await sdk.listApiKeys(client);
  await sdk.createToken(client, { name: 'ci', role: 'deploy' });
  await sdk.listTokens(client);
  await sdk.forget(client, { keys: ['nobody'] });
  await sdk.getUsage(client, { prefix: 'a' });
  await sdk.deleteToken(client, 'ci');
  await sdk.deleteApiKey(client, apiKey.id);
  await sdk.putOutboundHosts(client, ['api.pay.example']);
  await sdk.putSecret(client, 'PAY', {
    value: 'v',
    hosts: await sdk.unwrap(sdk.getOutboundHosts(client)),
  });
  await sdk.listSecrets(client);
  await sdk.previewBundle(client, await sdk.unwrap(sdk.getDagBundle(client, 'f')));
  await sdk.importBundle(client, await sdk.unwrap(sdk.getBundle(client, { data: true })));
  for (const n of [1, 2]) {
    const functions = [{ name: 'deployed', source: `export default () => ${n}` }];
    await sdk.importBundle(client, {
      stormglass: 1,
      functions,
      onConflict: 'replace',
      deploy: true,
    });
  }
  await sdk.listProjects(client);
  const { versions } = await sdk.unwrap(sdk.listPublishes(client, 'f'));
  for (const route of [sdk.getPublish, sdk.restorePublish])
    await route(client, 'f', versions[0].id);
  await sdk.rollBack(client);
  for (const route of [sdk.getSecret, sdk.deleteSecret]) await route(client, 'PAY');
  for (const route of [sdk.getTrigger, sdk.deleteTrigger]) await route(client, 't');

  const { invocation } = await sdk.unwrap(sdk.invokeDag(client, 'f'));
  await sdk.unwrap(sdk.invokeDagConcurrently(client, 'f'));
  await sdk.compareInvocations(client, invocation, invocation);
  await sdk.replayRuns(client, { invocations: [invocation] });
  await sdk.getReach(client, { key: 'count' });
  await sdk.pinInvocation(client, invocation, true);
  await sdk.dismissInvocation(client, invocation, false);
  await sdk.listRunsOfGroup(client, 'g');
  await sdk.putDag(client, 'waiting', { nodes: [{ id: 'w', wait: {} }] });
  const waiting = await sdk.unwrap(sdk.invokeDagUntilWait(client, 'waiting'));
  await sdk.resumeInvocation(client, waiting.invocation, 'w', true);
  await sdk.putDag(client, 'named', { runName: 'w.question', nodes: [{ id: 'w', wait: {} }] });
  await sdk.invokeDagUntilWait(client, 'named', { arguments: { w: { question: 7 } } });
  await sdk.unwrap(sdk.resumeByName(client, { dag: 'named', name: 7 }, 'w', true));
  // No host is listed, so the recorded outcome is the refusal.
  await sdk.putFunction(client, 'asking', {
    source: `import url from './url'; export default () => fetch(url).catch((error) => error.code)`,
    files: { 'url.json': '"http://127.0.0.1:1"' },
  });
  await sdk.getFunctionArtifact(client, 'asking');
  const asked = await sdk.unwrap(sdk.invokeFunction(client, 'asking'));
  await sdk.getRecordedRequest(client, asked.invocation, 1);
  await sdk.getRecordedResponse(client, asked.invocation, 1);
  for (const route of [sdk.getInvocation, sdk.getTrace, sdk.getProgram, sdk.cancelInvocation])
    await route(client, invocation);
  for (const route of [sdk.getEffects, sdk.getWaits]) await route(client, waiting.invocation);
  await sdk.moveInvocations(client, { ids: [waiting.invocation] });
  await sdk.cancelInvocations(client, { ids: [waiting.invocation] });
  for (const target of [{ all: true }, { dag: 'f' }, { function: 'f' }])
    for (const route of [sdk.putHold, sdk.deleteHold]) await route(client, target);
  await sdk.listHolds(client);
  for (const route of [sdk.renameDag, sdk.renameFunction]) await route(client, 'f', 'g');
  for (const route of [sdk.deleteDag, sdk.deleteFunction]) await route(client, 'g');

  for (const key of ['a', 'a/b']) {
    await sdk.putKey(client, key, 1);
    await sdk.lookUpKeys(client, [{ key }]);
    await sdk.summarizeKeys(client, [key]);
    await sdk.listKeyPrefixes(client);
    await sdk.putIndex(client, 'by-value', { prefix: key, fields: ['$value'] });
    await sdk.getIndex(client, 'by-value');
    await sdk.listIndexes(client);
    await sdk.queryKeys(client, { prefix: key });
    await sdk.countKeys(client, { prefix: key });
    await sdk.deleteIndex(client, 'by-value');
    await sdk.putKeyReplicas(client, key, 2);
    for (const route of [sdk.getKeyReplicas, sdk.deleteKeyReplicas]) await route(client, key);
    for (const route of [sdk.getKey, sdk.getKeyHistory, sdk.deleteKey]) await route(client, key);
  }
  await sdk.installExample(client, 'composition');
  await sdk.putSpace(client, 'team');
  for (const route of [sdk.previewCopy, sdk.takeCopy])
    await route(client, 'team', { from: { space: 'main', dag: 'composition' } });
  for (const route of [sdk.getSpace, sdk.listCandidates, sdk.deleteSpace])
    await route(client, 'team');
  await sdk.signIn(client, { secret });
  for (const route of [
    sdk.listFunctions,
    sdk.listDags,
    sdk.listDeleted,
    sdk.listInvocations,
    sdk.listLatestInvocations,
    sdk.listRunGroups,
    sdk.listKeys,
    sdk.listExamples,
    sdk.listSpaces,
    sdk.getCluster,
    sdk.getClusterHistory,
    sdk.getScaling,
    sdk.getScalingHistory,
    sdk.getHealth,
    sdk.getReadiness,
    sdk.getMetrics,
    sdk.getPerson,
    sdk.signOut,
    sdk.dropDamagedRecords,
    sdk.compactCluster,
    sdk.addWorker,
  ])
    await route(client);
  await sdk.putScaling(client, { machinesMax: 4 });
  const sha256 = hash('sha256', 'model');
  expect(await sdk.unwrap(sdk.lookUpBlobs(client, [sha256]))).toEqual([sha256]);
  await sdk.putBlob(client, sha256, new Blob(['model']));
  expect(await new Response(await sdk.unwrap(sdk.getBlob(client, sha256))).text()).toBe('model');
  const backup = await sdk.unwrap(sdk.takeBackup(client));
  expect(await new Response(backup).text()).toMatch(/^Stormglass backup 1\n/u);
  await sdk.listCachedKeys(client, 'w1');
  await sdk.drainWorker(client, 'w1');
  await sdk.killWorker(client, 'w2');
  for (const route of [sdk.stopMachine, sdk.killMachine])
    expect(await route(client, 'm1')).toMatchObject({ problem: { type: 'no-engine' } });
}

test('with a token the client reaches every published operation and the stream', async () => {
  const token = 'correct-horse-battery';
  const server = await ServerProcess.start({ env: { STORMGLASS_TOKEN: token } });
  const stream = new sdk.LiveStream({ url: server.url, token });
  try {
    stream.open();
    await expect.poll(() => stream.connection.getState().status).toBe('live');
    const client = sdk.createClient({ url: server.url, token });
    const called = ['GET /api/v1/events'];
    const recording: sdk.Client = {
      async request(method, path, request) {
        called.push(`${method} ${path.split('?')[0]}`);
        const result = await client.request(method, path, request);
        if (!path.includes('/machines/'))
          expect(result, `${method} ${path}`).not.toHaveProperty('problem');
        return result;
      },
    };
    await callEveryRoute(recording, token);
    for (const { method, path } of await publishedOperations(server.url, {
      authorization: `Bearer ${token}`,
    })) {
      // The option `space` adds the prefix to the same calls.
      const plain = path.replace(/\/spaces\/\{space\}(?=\/(?!copies|candidates))/u, '');
      const pattern = `^${method} ${plain.replaceAll(/\{\w+\}/gu, '[^/]+')}$`;
      expect.soft(called).toContainEqual(expect.stringMatching(pattern));
    }
  } finally {
    stream.close();
    await server.dispose();
  }
});

test('an invocation whose response is lost in a crash is retried and takes effect once', async ({
  ownServer,
}) => {
  const client = sdk.createClient({ url: ownServer.url });
  await sdk.unwrap(sdk.putFunction(client, 'add', { source: ADD }));
  let hasCrashed = false;
  const crashingOnce: sdk.Client = {
    async request(method, path, request) {
      const result = await client.request(method, path, request);
      if (hasCrashed) return result;
      hasCrashed = true;
      expect(result.ok).toBe(true);
      await ownServer.killEverything();
      const unreachable = await client.request(method, path, request);
      await ownServer.start();
      return unreachable;
    },
  };
  await sdk.unwrap(sdk.invokeFunction(sdk.withRetries(crashingOnce), 'add'));
  expect(await sdk.unwrap(sdk.getKey(client, 'count'))).toMatchObject({ value: 1 });
});
