/**
 * What a failing disk does to the files of a data folder.
 */
import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** Flips a bit wherever the stores have this text, or so many bytes after its start. */
export function flipBit(dataDir: string, text: string, offset = 0): void {
  let flips = 0;
  for (const file of globSync(join(dataDir, '**/data.mdb'))) {
    const bytes = readFileSync(file);
    for (let at = bytes.indexOf(text); at >= 0; at = bytes.indexOf(text, at + 1)) {
      bytes.writeUInt8(bytes.readUInt8(at + offset) ^ 1, at + offset);
      flips += 1;
    }
    writeFileSync(file, bytes);
  }
  if (flips === 0) throw new Error(`No store has ${text}`);
}
