/**
 * Simulates disk corruption in a data folder.
 */
import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** Flips a bit `offset` bytes after the start of each occurrence of `text` in the stores. */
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
