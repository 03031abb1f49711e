import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { Database } from './database.ts';

const BUDGET_BYTES = 1024 * 1024;

/** A history whose one number is 1 in `stopped`, and 2 in `killed`, where only the log has it. */
function folders() {
  const root = mkdtempSync(join(tmpdir(), 'history-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const live = mkdtempSync(join(root, 'live-'));
  const [stopped, killed] = [join(root, 'stopped'), join(root, 'killed')];
  const count = () => {
    const database = new Database(join(live, 'history'), BUDGET_BYTES);
    database.statement('UPDATE dropped SET runs = runs + 1').run();
    return database;
  };
  count().close();
  cpSync(live, stopped, { recursive: true });
  const database = count();
  cpSync(live, killed, { recursive: true });
  database.close();
  return { stopped, killed };
}

const READ = `
  import { Database } from ${JSON.stringify(import.meta.resolve('./database.ts'))};
  const database = new Database(process.argv[1], ${BUDGET_BYTES});
  console.log(database.number('SELECT runs FROM dropped'));
  database.close();`;

test.skipIf(spawnSync('prlimit').status !== 0)(
  'a history is read where nothing can be written',
  () => {
    const read = (folder: string) => {
      const node = [process.execPath, '--input-type=module', '-e', READ, join(folder, 'history')];
      return Number(execFileSync('prlimit', ['--fsize=0', ...node], { stdio: 'pipe' }));
    };
    const { stopped, killed } = folders();
    expect([read(stopped), read(killed)]).toEqual([1, 2]);
  },
);

test('the log of a crash is applied to its own database, and not to an older copy', () => {
  const read = (folder: string) => {
    const database = new Database(join(folder, 'history'), BUDGET_BYTES);
    onTestFinished(() => database.close());
    expect(database.value('PRAGMA auto_vacuum')).toBe(2);
    return database.number('SELECT runs FROM dropped');
  };
  expect(read(folders().killed)).toBe(2);
  const { stopped, killed } = folders();
  cpSync(stopped, killed, { recursive: true });
  expect(read(killed)).toBe(1);
  expect(readdirSync(killed)).not.toContain('history-shm');
});
