/** The rows from which a block without code gets its key or its URL, for a typed text. Pure. */
import { type DagNode, foldText, isKey } from '@stormglass/core';
import { blockOf } from '../../base/picture/block-look.ts';
import { looksRandom } from '../../base/text/looks-random.ts';
import { readCurl } from './curl/read-curl.ts';
import { isCurl, urlOf } from './pasted-text.ts';

export interface BlockChoice {
  readonly name: string;
  readonly hint: string;
  /** The defaults of the new node. */
  readonly defaults: NonNullable<DagNode['arguments']>;
  /** The command with which the block's form then opens. */
  readonly curl?: string;
}

const FIRST_KEY = 'jar';
const STORED_KEYS_MAX = 5;
export const METHODS = ['GET', 'POST', 'PUT', 'PATCH', 'DELETE'];

/**
 * The typed key, the keys of the DAG's other blocks with the newest first, and some of the store's.
 * @param stored keys of the store that begin with the text
 */
export function keyChoices(
  text: string,
  nodes: readonly DagNode[],
  stored: readonly string[],
): BlockChoice[] {
  const used = nodes.toReversed().flatMap((node) => {
    const key = blockOf(node) && node.arguments?.['key'];
    return typeof key === 'string' && foldText(key).includes(foldText(text)) ? key : [];
  });
  const first = text === '' && used.length === 0 ? FIRST_KEY : text;
  const keys = new Set([first, ...used, ...stored.slice(0, STORED_KEYS_MAX)].filter(isKey));
  const hintOf = (key: string) =>
    used.includes(key) ? 'Used in this DAG' : stored.includes(key) ? 'In the store' : 'A new key';
  return [
    ...Array.from(keys, (key) => ({ name: key, hint: hintOf(key), defaults: { key } })),
    { name: 'No fixed key', hint: 'From a line, or the input', defaults: {} },
  ];
}

/** The node gets only the address. Tokens stay in the form until it has offered to keep them secret. */
export function curlChoice(curl: string): BlockChoice {
  const read = readCurl(curl);
  const [start] = typeof read === 'string' ? [] : read.url;
  const url = typeof start === 'string' ? URL.parse(start) : undefined;
  if (typeof read === 'string' || !url)
    return { name: 'From curl', hint: '', defaults: { method: 'GET' }, curl };
  const segments = url.pathname.split('/');
  const token = segments.findIndex(looksRandom);
  const path = token === -1 ? url.pathname : `${segments.slice(0, token).join('/')}/`;
  const defaults = { method: read.method, url: url.origin + path };
  return { name: 'From curl', hint: `${defaults.method} ${defaults.url}`, defaults, curl };
}

/** One row for each method, or only for the one with which the text begins. */
export function requestChoices(text: string): BlockChoice[] {
  if (isCurl(text)) return [curlChoice(text)];
  const [word = ''] = text.split(/\s/u);
  const named = METHODS.find((method) => method === word.toUpperCase());
  const address = named === undefined ? text : text.slice(word.length).trim();
  return (named === undefined ? METHODS : [named]).map((method) =>
    address === ''
      ? { name: method, hint: 'URL from a line, or the input', defaults: { method } }
      : { name: method, hint: urlOf(address), defaults: { method, url: urlOf(address) } },
  );
}
