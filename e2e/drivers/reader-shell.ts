/**
 * The terminal of somebody who follows a guide: a new folder, the real command `stormglass`, and a shell
 * that keeps its variables and its current folder from one command to the next.
 */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { COMMAND, writeFiles } from './command-process.ts';
import type { Outcome } from './guide-page.ts';

export class ReaderShell {
  readonly #home = mkdtempSync(join(tmpdir(), 'stormglass-guide-'));
  readonly #background: ChildProcess[] = [];
  #env: NodeJS.ProcessEnv;

  /** @param python the interpreter that the reader has as `python3` */
  constructor(serverUrl: string, python: string) {
    const [bin, folder] = [join(this.#home, 'bin'), join(this.#home, 'example')];
    for (const each of [bin, folder]) mkdirSync(each);
    symlinkSync(COMMAND[0], join(bin, 'node'));
    symlinkSync(COMMAND[1], join(bin, 'stormglass'));
    this.#env = {
      PATH: [bin, dirname(python), process.env['PATH']].join(delimiter),
      HOME: this.#home,
      PWD: folder,
      NODE_COMPILE_CACHE: process.env['NODE_COMPILE_CACHE'],
      STORMGLASS_URL: serverUrl,
    };
  }

  write(path: string, content: string): void {
    writeFiles(this.#env['PWD']!, { [path]: content });
  }

  /** A command that ends in `&` continues, and its outcome grows with what it prints. */
  async run(command: string): Promise<Outcome> {
    if (command.endsWith('&')) return this.#start(command.slice(0, -1));
    const saved = join(this.#home, 'variables');
    const child = this.#spawn(`trap 'env -0 > "${saved}"' EXIT; set -a\n${command}`);
    const [stdout, stderr] = await Promise.all([
      text(child.stdout),
      text(child.stderr),
      once(child, 'close'),
    ]);
    const variables = readFileSync(saved, 'utf8').split('\0').filter(Boolean);
    this.#env = Object.fromEntries(variables.map((variable) => variable.split(/=(.*)/su)));
    return { exitCode: child.exitCode, stdout, stderr };
  }

  [Symbol.dispose](): void {
    for (const child of this.#background) child.kill();
    rmSync(this.#home, { recursive: true });
  }

  #spawn(script: string) {
    const options = { cwd: this.#env['PWD'], env: this.#env };
    return spawn('sh', ['-c', script], { ...options, stdio: ['ignore', 'pipe', 'pipe'] });
  }

  #start(command: string): Outcome {
    const child = this.#spawn(`exec ${command}`);
    this.#background.push(child);
    const outcome = { exitCode: 0, stdout: '', stderr: '' };
    for (const name of ['stdout', 'stderr'] as const)
      child[name].setEncoding('utf8').on('data', (part: string) => (outcome[name] += part));
    return outcome;
  }
}
