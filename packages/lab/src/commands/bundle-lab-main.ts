/**
 * Writes the bundle of the Lab's engine into the file that is named, so that `stormglass races` need not
 * build it at each call.
 */
import { mkdirSync, renameSync, writeFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { bundleLab } from './bundle-lab.ts';

const file = resolve(process.argv[2] ?? '');
mkdirSync(dirname(file), { recursive: true });
// Commands may build it side by side, and none may read half of it.
writeFileSync(`${file}.${process.pid}`, await bundleLab());
renameSync(`${file}.${process.pid}`, file);
