/** Taps as the shared picture's updates, and a line of the shop in colours. Pure. */
import type { Tap } from '@stormglass/contract';
import type { Pieces } from '../../../base/step-picture/CodePane.tsx';
import type { Update } from '../../../base/step-picture/Race.tsx';

export const nameOf = ({ name }: Tap): string => name ?? '(has left)';

export const updateOf = (
  { worker, read, wrote, readVersion = {}, version = {} }: Tap,
  name: string,
): Update => ({
  name,
  worker,
  read: String(read ?? '?'),
  wrote: String(wrote ?? '?'),
  readVersion,
  version,
});

const KINDS = ['', 'keyword', 'call', 'string', 'number'];
const TOKEN =
  /\b(const|let|await|return|async)\b|(\bcloud\.\w+)|('[^']*'|"[^"]*"|`[^`]*`)|(\b\d+\b)|(\/\/.*)|\w+|./gu;

/** A parser would be too heavy for this page. The line's comment is left out. */
export const piecesOf = (line: string): Pieces =>
  [...line.matchAll(TOKEN)]
    .filter((match) => match[5] === undefined)
    .map((match) => [match[0], KINDS[match.findLastIndex((group) => group !== undefined)] ?? '']);
