// The files of docs/guides/queries.md are deployed, and its commands give what the page shows.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { makeTestApp } from '../../testkit/test-app.ts';

const GUIDE = readFileSync(
  new URL('../../../../../docs/guides/queries.md', import.meta.url),
  'utf8',
);
const FILE = /^`(\w+)\/([\w-]+)\.\w+`:\n\n```\w+\n(.*?)\n```$/gmsu;
const COMMAND =
  /^npx stormglass (invoke|get|query) (\S+)(?: '(.*)')?(?: --count)?(?: +# → (.*))?$/gmu;

test('the guide to queries works as written', async () => {
  await using app = await makeTestApp();
  const send = async (method, path: string, body?: unknown) =>
    (await app.send(method, `/api/v1/${path}`, body)).json();
  const files = [...GUIDE.matchAll(FILE)];
  const commands = [...GUIDE.matchAll(COMMAND)];
  expect(files).toHaveLength(GUIDE.match(/^```js/gmu)!.length);
  expect(commands).toHaveLength(GUIDE.match(/^npx stormglass (?!deploy)/gmu)!.length);
  const entriesIn = (folder: string) =>
    files
      .filter((file) => file[1] === folder)
      .map(([, , name, text]) => ({
        name,
        ...(folder === 'functions' ? { source: text } : JSON.parse(text!)),
      }));
  const [indexes, functions, dags] = ['indexes', 'functions', 'dags'].map(entriesIn);
  expect(
    (await send('POST', 'bundles', { stormglass: 1, indexes, functions, dags })).created,
  ).toHaveLength(files.length);

  async function invoke(name: string, values: object) {
    const dag = dags!.find((one) => one.name === name);
    const path = `${dag ? 'dags' : 'functions'}/${name}/invocations`;
    const { invocation } = await send('POST', path, {
      arguments: dag ? { [dag.nodes[0].id]: values } : values,
    });
    await expect
      .poll(async () => (await send('GET', `invocations/${invocation}`)).status)
      .toBe('succeeded');
    return (await send('GET', `invocations/${invocation}`)).result;
  }
  for (const [line, verb, name = '', json = '{}', shown] of commands) {
    const given = JSON.parse(json);
    const answers = {
      invoke: () => invoke(name, given),
      get: async () => (await send('GET', `keys/${name}`)).value,
      query: async () => (await send('POST', 'count', { index: name, where: given })).count,
    };
    const answer = await answers[verb!]();
    if (shown !== undefined) expect([line, answer]).toEqual([line, JSON.parse(shown)]);
  }
});
