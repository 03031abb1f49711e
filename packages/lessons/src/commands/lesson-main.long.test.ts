import { spawnSync } from 'node:child_process';
import { hash } from 'node:crypto';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { formatSolutionList } from '../solution/solution-list.ts';
import { edited, lessonNumbered } from '../testkit/shipped.ts';

/** Runs the command as npm does for a user who is in a folder with these files. */
function run(command: string, files: Record<string, string | Buffer> = {}) {
  const folder = mkdtempSync(join(tmpdir(), 'course '));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content);
  }
  const args = [join(import.meta.dirname, 'lesson-main.ts'), ...command.split(' ')];
  return spawnSync(process.execPath, args, {
    encoding: 'utf8',
    env: { ...process.env, INIT_CWD: folder },
  });
}

const jsonLines = (stdout: string) =>
  stdout
    .trimEnd()
    .split('\n')
    .map((line): unknown => JSON.parse(line));
const utf16 = (text: string) => Buffer.from(`\uFEFF${text.replaceAll('\n', '\r\n')}`, 'utf16le');

test('check names the file and the line of a lie', () => {
  const truth = lessonNumbered(4).text;
  const { text, line } = edited(truth, '→ 12', '→ 13');
  const { status, stdout } = run('check --ordinary 3 lie.markdown true.markdown', {
    'true.markdown': utf16(truth),
    'lie.markdown': text,
  });
  expect(status).toBe(1);
  expect(stdout).toContain(
    `lie.markdown, line ${line}: At serializable, "cleo.total@C all aboard" gives 12, not 13.`,
  );
  expect(stdout).toContain('A counter for both: holds in all 6 orders of events');
  expect(stdout).toMatch(/3 of 3 ordinary runs\n1 problem\.\n$/u);
});

test('grade prints the counterexample and ends with 1', () => {
  const { status, stdout } = run('grade a-causal-cut in/tern.txt', {
    'in/tern.txt': 'level causal\n',
  });
  expect(status).toBe(1);
  expect(JSON.parse(stdout)).toEqual({
    lesson: 'a-causal-cut',
    solution: 'tern.txt',
    digest: hash('sha256', 'level causal\n').slice(0, 16),
    verdict: 'broken',
    solved: false,
    level: 'causal',
    ways: 5,
    waysTotal: 81,
    rule: 'never cleo audience=everyone and cleo photo=baby',
    schedule: expect.arrayContaining(['init audience=everyone', 'cleo.show@D get photo']),
  });
});

test('grade reads an exported list, and ends with 0 if all hold', () => {
  const solutions = ['Tern', 'Auk'].map((name) => ({ name, solution: 'level causal' }));
  const { lesson, text } = lessonNumbered(6);
  const { status, stdout } = run('grade own.markdown all', {
    'own.markdown': text,
    all: utf16(formatSolutionList(lesson.id, solutions)),
  });
  expect(jsonLines(stdout)).toMatchObject([{ solution: 'all#Tern' }, { solution: 'all#Auk' }]);
  expect(status).toBe(0);
});

test('grade ends with 1 for a solution that holds with a remark', () => {
  const { status, stdout } = run('grade 9 tern.txt', {
    'tern.txt': 'cleo.pay@A put books=0-and-0\ndan.check@D get books',
  });
  expect(JSON.parse(stdout)).toMatchObject({
    verdict: 'holds',
    solved: false,
    remarks: [expect.any(String)],
  });
  expect(status).toBe(1);
});

test('grade continues after files that it cannot read, and tells equal names apart', () => {
  const { status, stdout } = run('grade 6 gone.txt in', {
    'in/.DS_Store': '',
    'in/auk/task.docx': 'PK\u0003\u0004',
    'in/eider/task.txt': '\r\n',
    'in/fulmar/task.txt': '## Ann (p1)\nlevel causal\n## Ben (p2)\nben continues ann',
    'in/gull/task.txt': 'cleo.look@C get gate',
    'in/tern/task.txt': utf16('level causal\n'),
  });
  expect(jsonLines(stdout)).toMatchObject([
    { verdict: 'unreadable', reason: 'The file does not exist.' },
    { verdict: 'unreadable', reason: expect.stringContaining('plain text') },
    { verdict: 'unreadable', reason: 'The file is empty.' },
    { verdict: 'unreadable', reason: expect.stringContaining('several people') },
    { solution: 'in/gull/task.txt', verdict: 'not-allowed', fixed: ['cleo'] },
    { solution: 'in/tern/task.txt', verdict: 'holds' },
  ]);
  expect(status).toBe(2);
});

test.each([
  ['grade a-casual-cut x.txt', 'one of: why-a-cache, a-cache-hit'],
  ['check --ordinary many', 'takes a number'],
])('%s is refused on stderr', (command, message) => {
  expect(run(command)).toMatchObject({
    status: 2,
    stdout: '',
    stderr: expect.stringContaining(message),
  });
});
