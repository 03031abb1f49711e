/** Reads the words of a `curl` command as options. One that is not known may change the request. Pure. */
import { Refusal } from './shell-words.ts';

/** By its long name. */
export type Option = readonly [name: string, value: string];

const namesIn = (text: string): ReadonlySet<string> => new Set(text.split(/\s+/u));

const LONG_NAMES = new Map(
  Object.entries({
    A: 'user-agent',
    b: 'cookie',
    c: 'cookie-jar',
    d: 'data',
    D: 'dump-header',
    e: 'referer',
    f: 'fail',
    F: 'form',
    g: 'globoff',
    G: 'get',
    H: 'header',
    i: 'include',
    I: 'head',
    k: 'insecure',
    L: 'location',
    m: 'max-time',
    N: 'no-buffer',
    o: 'output',
    O: 'remote-name',
    r: 'range',
    s: 'silent',
    S: 'show-error',
    T: 'upload-file',
    u: 'user',
    v: 'verbose',
    w: 'write-out',
    X: 'request',
    '#': 'progress-bar',
  }),
);

export const DATA = namesIn('data data-raw data-binary data-ascii data-urlencode json');

/** These change how curl connects or tries again, which the server decides for a block. */
export const LEFT_OUT = namesIn(`insecure http1.0 http1.1 http2 http3 connect-timeout max-redirs
  cookie-jar retry retry-delay retry-max-time retry-all-errors retry-connrefused`);

const WITH_VALUE = namesIn(`${[...DATA].join(' ')} request header user url url-query oauth2-bearer
  user-agent referer cookie range form form-string upload-file max-time connect-timeout max-redirs
  cookie-jar retry retry-delay retry-max-time output write-out dump-header`);

/** Most of them change only what curl prints. */
const WITHOUT_VALUE = namesIn(`get head location globoff compressed basic silent show-error verbose
  include fail fail-with-body no-buffer remote-name progress-bar no-progress-meter`);

/** Throws a {@link Refusal}. */
export function optionsOf(all: readonly string[]): Option[] {
  const [words, options]: [string[], Option[]] = [[...all], []];
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    const isShort = /^-[^-]/u.test(word);
    const name = isShort ? (LONG_NAMES.get(word.charAt(1)) ?? '') : word.slice(2);
    const [written, rest] = isShort ? [word.slice(0, 2), word.slice(2)] : [word, ''];
    if (!word.startsWith('-')) options.push(['url', word]);
    else if (WITH_VALUE.has(name)) {
      const value = rest || words.shift();
      if (value === undefined) throw new Refusal(`The option ${written} lacks its value.`);
      options.push([name, value]);
    } else if (WITHOUT_VALUE.has(name) || LEFT_OUT.has(name)) {
      options.push([name, '']);
      if (rest !== '') words.unshift(`-${rest}`);
    } else throw new Refusal(`This block has no equivalent of curl’s option ${written}.`);
  }
  return options;
}

export const valuesOf = (options: readonly Option[], wanted: string): string[] =>
  options.flatMap(([name, value]) => (name === wanted ? [value] : []));
