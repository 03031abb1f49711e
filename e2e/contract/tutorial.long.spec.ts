/**
 * The shell commands of docs/start/tutorial.md.
 */
import { execFile, spawnSync } from 'node:child_process';
import { promisify } from 'node:util';
import { createApiKey, putSpace, unwrap } from '@stormglass/client';
import { ApiDriver } from '../drivers/api-driver.ts';
import { COMMAND } from '../drivers/command-process.ts';
import { expect, test } from '../fixtures/contract-fixture.ts';
import { sectionOf } from '../drivers/manual-page.ts';

/** The variables and shell functions that a block defines, which a reader's shell would remember. */
const DEFINITION = /^\w+=.*$|^\w+\(\) \{$[^]*?^\}$/gmu;

const SHORTENER = new URL('../../examples/url-shortener/', import.meta.url);

// The first read must miss, and the page's names must be free, so the server is a new one.
test('the commands of the tutorial print what the page shows', async ({ ownServer }) => {
  test.skip(spawnSync('curl', ['--version']).status !== 0, 'curl is not installed');
  const { blocks } = sectionOf('start/tutorial', 'curl');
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
  const { blocks } = sectionOf('start/tutorial', 'Deploy a service');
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
