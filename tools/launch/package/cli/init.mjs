// `stormglass init`: the first files of a folder.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { entryPathsOf } from './folder-layout.mjs';
import { remark } from './output.mjs';

const TYPES = 'stormglass.d.ts';
const HELLO = 'functions/hello.ts';

/** @param {import('./command-call.mjs').CommandCall} call */
export async function init({ operands: [folder = '.'] }) {
  for (const file of [HELLO, TYPES, 'tsconfig.json']) {
    const rivals = file === HELLO ? entryPathsOf('hello') : [file];
    const present = rivals.find((rival) => existsSync(join(folder, rival)));
    if (present !== undefined && file !== TYPES) {
      await remark(`kept   ${present}`);
      continue;
    }
    mkdirSync(dirname(join(folder, file)), { recursive: true });
    writeFileSync(join(folder, file), readFileSync(new URL(`template/${file}`, import.meta.url)));
    await remark(`wrote  ${file}`);
  }
  const operand = folder === '.' ? '' : ` ${/^[\w./-]+$/u.test(folder) ? folder : `"${folder}"`}`;
  await remark(`
With a server running:
  stormglass deploy${operand}
  stormglass invoke hello '{"name": "Ada"}'`);
}
