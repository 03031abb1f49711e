// Installs the packed client in an empty project, and runs the examples of its README there.
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { startStormglass } from '../bench/harness/servers.ts';
import { projectRoot } from '../launch/toolchain.mjs';

const project = mkdtempSync(join(tmpdir(), 'stormglass-client-'));
const installed = join(project, 'node_modules/@stormglass/client');
const inProject = { cwd: project, encoding: 'utf8', timeout: 120_000 } as const;
/** The Node that ran `npm test`, which may be Node 20. */
const usersNode = process.env['npm_node_execpath'] ?? process.execPath;

const readmeExamples = (): string =>
  readFileSync(join(installed, 'README.md'), 'utf8')
    .match(/(?<=```js\n)[^]*?(?=```)/gu)!
    .join('\n');

beforeAll(() => {
  execFileSync(process.execPath, [join(import.meta.dirname, 'build.ts')], inProject);
  const tarball = execFileSync(
    'npm',
    ['pack', '--silent', join(projectRoot, 'packages/client/dist')],
    inProject,
  );
  const options = ['--prefix', project, '--no-audit', '--prefer-offline'];
  execFileSync(
    'npm',
    ['install', ...options, `./${tarball.trim()}`, 'ws@8', '@types/ws@8'],
    inProject,
  );
}, 600_000);
afterAll(() => rmSync(project, { recursive: true }));

test('the package has its licence and needs no private package', () => {
  expect(readdirSync(installed)).toContain('LICENSE');
  expect(readdirSync(join(installed, '..'))).toEqual(['client']);
});

test('the examples print what their comments say', async () => {
  const server = await startStormglass();
  onTestFinished(() => server.dispose());
  const examples = readmeExamples().replaceAll('http://localhost:4600', server.url);
  writeFileSync(join(project, 'examples.mjs'), examples);
  const output = execFileSync(usersNode, ['examples.mjs'], inProject);
  expect(output.trim().split('\n')).toEqual(examples.match(/(?<=console\.log.* \/\/ ).*/gu));
});

test('the declarations accept the examples and reject a mistake', () => {
  const wrongCall = `// @ts-expect-error\nawait invokeFunction(client, 'f', { consistency: 'strong' });`;
  writeFileSync(join(project, 'typed.mts'), readmeExamples() + wrongCall);
  const args = ['--strict', '--noEmit', '--module', 'nodenext', '--target', 'es2023', 'typed.mts'];
  const tsc = spawnSync(join(projectRoot, 'node_modules/.bin/tsc'), args, inProject);
  expect(tsc).toMatchObject({ status: 0, stdout: '' });
});
