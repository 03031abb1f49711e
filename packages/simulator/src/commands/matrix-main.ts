/**
 * `npm run matrix`: plays the anomaly schedules at every level, writes the results to
 * docs/reference/levels.md, and prints the table.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { anomalyMatrix } from '../scenarios/anomaly-matrix.ts';

const page = fileURLToPath(new URL('../../../../docs/reference/levels.md', import.meta.url));

const text = await anomalyMatrix();
// The section is the last of its page, and what stands above it is written by hand.
const [above = ''] = readFileSync(page, 'utf8').split(text.slice(0, text.indexOf('\n')));
writeFileSync(page, above + text);
const table = text.split('\n').filter((line) => line.startsWith('|'));
process.stdout.write(`${table.join('\n')}\n\nWritten to docs/reference/levels.md\n`);
