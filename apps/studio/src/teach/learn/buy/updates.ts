/** Taps as the shared picture's updates, and a line of the shop in colours. Pure. */
import type { Tap } from '@stormglass/contract';
import type { Pieces } from '../../../base/step-picture/CodePane.tsx';
import type { Update } from '../../../base/step-picture/Race.tsx';

export const nameOf = ({ name }: Tap): string => name ?? '(has left)';

const SHORT_LENGTH_MAX = 10;

function shortNameOf(name: string, hasInitial: boolean): string {
  const [first = [], ...others] = name
    .trim()
    .split(/\s+/u)
    .map((word) => Array.from(word));
  const short =
    first.length > SHORT_LENGTH_MAX ? [...first.slice(0, SHORT_LENGTH_MAX - 1), '…'] : first;
  const initial = hasInitial ? others.at(-1)?.[0] : undefined;
  return `${short.join('')}${initial === undefined ? '' : ` ${initial}.`}`;
}

/** The wall has room for first names. Equal ones get an initial, or else a number. */
export function withShortNames(taps: readonly Tap[]): Tap[] {
  const firsts = taps.map(({ name }) => name && shortNameOf(name, false));
  const names = taps.map(
    ({ name }, at) =>
      name && shortNameOf(name, firsts.filter((one) => one === firsts[at]).length > 1),
  );
  return taps.map((tap, at) => {
    const same = names.flatMap((name, index) => (name === names[at] ? index : []));
    return {
      ...tap,
      name: names[at] && (same.length > 1 ? `${names[at]} ${same.indexOf(at) + 1}` : names[at]),
    };
  });
}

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
