/**
 * The examples of the manual: the shell commands of docs/tutorial.md, and the functions of docs/cloud.md.
 */
import { execFile, spawnSync } from 'node:child_process';
import { promisify } from 'node:util';
import { createApiKey, putSecret, putSpace, unwrap } from '@stormglass/client';
import { cloudMembers, latticeMembers } from '@stormglass/core';
import { ApiDriver } from '../api-driver.ts';
import { COMMAND } from '../command-process.ts';
import { expect, test } from '../contract-fixture.ts';
import { sectionOf, sectionsOf } from '../manual-page.ts';

/** The variables and shell functions that a block defines, which a reader's shell would remember. */
const DEFINITION = /^\w+=.*$|^\w+\(\) \{$[^]*?^\}$/gmu;
const SHOWN_RESULT = /\n\/\/ → (?<json>.+)$/u;

const SHORTENER = new URL('../../examples/url-shortener/', import.meta.url);

// The first read must miss, and the page's names must be free, so the server is a new one.
test('the commands of the tutorial print what the page shows', async ({ ownServer }) => {
  test.skip(spawnSync('curl', ['--version']).status !== 0, 'curl is not installed');
  const { blocks } = sectionOf('tutorial', 'curl');
  expect(blocks.length).toBeGreaterThan(0);
  const definitions: string[] = [];
  let invocation = '';
  for (let index = 0; index < blocks.length; index += 2) {
    const [command, shown] = [blocks[index]!, blocks[index + 1]!];
    expect(command.language, 'commands and outputs take turns').toBe('sh');
    const script = command.code
      .replace('http://127.0.0.1:4600', ownServer.url)
      .replace('RUN_ID', invocation);
    const { stdout } = await promisify(execFile)(
      'sh',
      ['-ec', [...definitions, script].join('\n')],
      { env: { PATH: process.env['PATH'] } },
    );
    definitions.push(...(script.match(DEFINITION) ?? []));
    if (shown.language === 'json') {
      const answer = JSON.parse(stdout);
      expect(answer, script).toMatchObject(JSON.parse(shown.code));
      invocation = answer.invocation ?? invocation;
    } else expect(stdout.trim(), script).toBe(shown.code);
  }
});

test('the tutorial’s service answers as the page shows', async ({ server, api, unique }) => {
  test.skip(spawnSync('curl', ['--version']).status !== 0, 'curl is not installed');
  const space = unique('tutorial');
  await unwrap(putSpace(api.client, space));
  const { url: endpoints } = await unwrap(
    createApiKey(new ApiDriver(server.url, space).client, {}),
  );
  const { blocks } = sectionOf('tutorial', 'Deploy a service');
  const textOf = (language: string, separator: string): string =>
    blocks
      .flatMap((block) => (block.language === language ? block.code : []))
      .join(separator)
      .replaceAll('http://127.0.0.1:4601', endpoints);
  const script = textOf('sh', '\necho\n').replaceAll('npx stormglass', '"$0" "$1"');
  const { stdout } = await promisify(execFile)('sh', ['-ec', script, ...COMMAND], {
    cwd: new URL('../..', SHORTENER),
    env: { PATH: process.env['PATH'], STORMGLASS_URL: server.url, STORMGLASS_SPACE: space },
  });
  const shown = textOf('text', '\n').split('\n');
  expect(stdout.split('\n').filter(Boolean)).toEqual(
    shown.map((line) =>
      line.includes('…') ? expect.stringContaining(line.replace('…', '')) : line,
    ),
  );
});

test('every member of cloud has a row in the table, and a section with the row’s example', async ({
  api,
  unique,
}) => {
  const name = unique('members');
  await api.putFunction(
    name,
    `export default (cloud) => [
      ...Object.keys(cloud).map((name) => 'cloud.' + name),
      ...Object.keys(cloud.lattice).map((name) => 'cloud.lattice.' + name),
    ]`,
  );
  const members = (await api.invokeFunction(name)).result as string[];
  const rows = new Map([
    ...Object.entries(cloudMembers).map(
      ([member, row]) => [`cloud.${member}`, row.example] as const,
    ),
    ...Object.entries(latticeMembers).map(
      ([member, row]) => [`cloud.lattice.${member}`, row.example] as const,
    ),
  ]);
  expect(new Set(rows.keys())).toEqual(new Set(members));
  const documented = new Map(
    sectionsOf('cloud').flatMap(({ heading, blocks }) => {
      const member = /^`(?<member>cloud\.[\w.]+)`$/u.exec(heading)?.groups?.['member'];
      return member === undefined ? [] : [[member, blocks[0]?.code] as const];
    }),
  );
  expect(new Set(documented.keys()), 'the sections of docs/cloud.md').toEqual(new Set(members));
  for (const [member, example] of rows) {
    expect(example).toContain(member);
    expect(documented.get(member), `the example of ${member}`).toContain(example);
  }
});

test('the examples of cloud return what the page shows', async ({ api, unique }) => {
  // The page supposes two concurrent carts. Puts that continue one token know nothing of each other.
  const [look, fill] = [unique('look'), unique('fill')];
  const causal = { consistency: 'causal' } as const;
  await api.putFunction(look, `export default (cloud) => cloud.siblings('cart:ann')`);
  await api.putFunction(fill, `export default (item, cloud) => cloud.put('cart:ann', [item])`);
  await api.invokeFunction(fill, { item: 'nothing yet' }, causal);
  const { session } = await api.invokeFunction(look, {}, causal);
  for (const item of ['tea', 'milk'])
    await api.invokeFunction(fill, { item }, { ...causal, session });

  await unwrap(putSecret(api.client, 'HOOK', { value: 'key', hosts: [] }));

  const examples = sectionsOf('cloud').flatMap(({ heading, blocks }) =>
    blocks.map(({ code }) => ({ heading, code, name: unique('example') })),
  );
  expect(examples.length).toBeGreaterThan(0);
  for (const { name, code } of examples) await api.putFunction(name, code);
  // A session that has seen both carts finds them on any cache.
  const afterBoth = { ...causal, session };
  await expect
    .poll(async () => {
      const answer = await api.invokeFunction(look, {}, afterBoth);
      afterBoth.session = answer.session;
      return answer.result;
    })
    .toHaveLength(2);
  // All at once, because the examples of `send` and `recv` talk to each other.
  await Promise.all(
    examples.map(async ({ heading, code, name }) => {
      const shown = SHOWN_RESULT.exec(code)?.groups?.['json'];
      expect(shown, `the example of ${heading} ends with its result`).toBeDefined();
      const options = heading.includes('siblings') ? afterBoth : {};
      expect((await api.invokeFunction(name, {}, options)).result, heading).toEqual(
        JSON.parse(shown!),
      );
    }),
  );
});
