/**
 * Follows each page of docs/guides as its reader would. All pages share the space `main` of one server,
 * as they do for a reader, and their outside services are programs of the page.
 */
import { spawnSync } from 'node:child_process';
import { cpSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { previewFunction, unwrap } from '@stormglass/client';
import { pipWith, pythonForTests } from '../../tools/test/python.mjs';
import type { ApiDriver } from '../drivers/api-driver.ts';
import { isAsShown, stepsOf, type CommandStep, type Outcome } from '../drivers/guide-page.ts';
import { ReaderShell } from '../drivers/reader-shell.ts';
import { reservePort } from '../../tools/bench/harness/reserve-port.ts';
import { HANG_MS, ONE_WORKER, ServerProcess } from '../drivers/server-process.ts';
import { expect, test as shared } from '../fixtures/shared-server-fixture.ts';

const GUIDES = fileURLToPath(new URL('../../docs/guides', import.meta.url));
const INSTALLED = fileURLToPath(new URL('../../node_modules/.pnpm/node_modules', import.meta.url));
const FIRST_HEADING = 'A whole example';
/** The server's two ports, and those of the pages' own services. */
const PORT = /\b(?:460[01]|470\d)\b/gu;
/**
 * These commands change nothing. A run may continue in the background, so they are repeated until it shows.
 */
const LOOKS = /^stormglass (?:get|query|runs|logs|holds)\b/u;

const { python, withoutPython } = pythonForTests();

interface Site {
  readonly server: ServerProcess;
  /** The ports of this test, by those that the pages name. */
  readonly ports: Map<string, number>;
}

const test = shared.extend<object, { site: Site }>({
  site: [
    // oxlint-disable-next-line no-empty-pattern -- Playwright reads this pattern
    async ({}, use) => {
      const endpoints = await reservePort();
      const env = { ENDPOINTS_PORT: String(endpoints), PACKAGES: 'offline', PYTHON: python };
      await using server = await ServerProcess.start({
        env: { ...env, ...ONE_WORKER, ...pipWith(GUIDES) },
      });
      await use({ server, ports: new Map(Object.entries({ 4600: server.port, 4601: endpoints })) });
    },
    { scope: 'worker', timeout: HANG_MS },
  ],
  server: [({ site }, use) => use(site.server), { scope: 'worker' }],
});

// One after the other, so that they share the server.
test.describe.configure({ mode: 'default' });

async function withOwnPorts(page: string, { ports }: Site): Promise<string> {
  for (const port of page.match(PORT) ?? [])
    if (!ports.has(port)) ports.set(port, await reservePort());
  return page.replaceAll(PORT, (port) => String(ports.get(port)));
}

/** The server asks no registry, so its cache gets the checkout's copies of a manifest's packages. */
function providePackages(manifest: string, { server }: Site): void {
  for (const name of Object.keys(JSON.parse(manifest).dependencies ?? {})) {
    const { version } = JSON.parse(readFileSync(join(INSTALLED, name, 'package.json'), 'utf8'));
    const project = join(server.dataDir, 'packages', name.replace('/', '+'), version);
    cpSync(join(INSTALLED, name), join(project, 'node_modules', name), {
      recursive: true,
      dereference: true,
    });
  }
}

async function follow(step: CommandStep, shell: ReaderShell): Promise<void> {
  const check = (outcome: Outcome): void => {
    const { exitCode, stdout, stderr } = outcome;
    const account = `$ ${step.command}\n${stdout}${stderr}\nIt ended with ${exitCode}. The page shows:\n${step.shown.join('\n')}`;
    expect(isAsShown(step, outcome), account).toBe(true);
  };
  const eventually = (look: () => Promise<Outcome> | Outcome) =>
    expect(async () => check(await look())).toPass({ timeout: HANG_MS });
  if (LOOKS.test(step.command)) return eventually(() => shell.run(step.command));
  const outcome = await shell.run(step.command);
  return step.command.endsWith('&') ? eventually(() => outcome) : check(outcome);
}

function expectAccepted(program: string, args: readonly string[], code: string): void {
  const { status, stderr } = spawnSync(program, args, { input: code, encoding: 'utf8' });
  expect(status, `${code}\n${stderr}`).toBe(0);
}

/** Checks any other block: the server would save a function, and all else has valid syntax. */
async function checkExcerpt(language: string, code: string, api: ApiDriver): Promise<void> {
  if (language === 'ts' || (language === 'js' && /^export /mu.test(code))) {
    const body = {
      source: code,
      language: language === 'ts' ? 'typescript' : 'javascript',
    } as const;
    await unwrap(previewFunction(api.client, 'excerpt', body));
  } else if (language === 'js')
    expectAccepted(process.execPath, ['--check', '--input-type=module'], code);
  else if (language === 'json') expect(() => JSON.parse(code), code).not.toThrow();
  else if (language === 'sh') expectAccepted('sh', ['-n'], code);
  else if (language === 'python')
    expectAccepted(python, ['-I', '-c', 'import ast, sys; ast.parse(sys.stdin.read())'], code);
  else expect(language, `No rule checks this block:\n${code}`).toBe('text');
}

for (const name of readdirSync(GUIDES).filter((file) => file !== 'README.md')) {
  const page = readFileSync(join(GUIDES, name), 'utf8');

  test(`${name} begins with a whole example, and does what it shows`, async ({ site, api }) => {
    const [purpose = '', first = ''] = page.split(/^## /mu);
    expect(stepsOf(purpose), 'the blocks before the first heading').toEqual([]);
    expect(first.split('\n')[0], 'the first heading').toBe(FIRST_HEADING);
    const example = stepsOf(first);
    expect(example, 'the first example').toContainEqual(expect.objectContaining({ kind: 'file' }));
    expect(
      example.some((step) => step.kind === 'command' && step.shown.length > 0),
      'the first example shows what a command prints',
    ).toBe(true);

    const steps = stepsOf(await withOwnPorts(page, site));
    const unused = steps.findLast(({ kind }) => kind !== 'excerpt');
    expect(unused, 'a command follows each file').toMatchObject({ kind: 'command' });
    test.skip(spawnSync('curl', ['--version']).status !== 0, 'curl is not installed');
    if (/^```python$/mu.test(page)) test.skip(...withoutPython);
    using shell = new ReaderShell(site.server.url, python);
    for (const step of steps) {
      if (step.kind === 'command') await follow(step, shell);
      else if (step.kind === 'excerpt') await checkExcerpt(step.language, step.code, api);
      else {
        shell.write(step.path, step.text);
        if (step.path === 'package.json') providePackages(step.text, site);
      }
    }
  });
}
