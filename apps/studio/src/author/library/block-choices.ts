/** The rows from which a block without code gets its key or its URL, for a typed text. Pure. */
import { type DagNode, foldText, isKey } from '@stormglass/core';
import { blockOf } from '../../base/picture/block-look.ts';

export interface BlockChoice {
  readonly name: string;
  readonly hint: string;
  /** The defaults of the new node. */
  readonly defaults: NonNullable<DagNode['arguments']>;
}

const FIRST_KEY = 'jar';
const STORED_KEYS_MAX = 5;
const METHODS = ['GET', 'POST', 'PUT', 'PATCH', 'DELETE'];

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

/** A service on this machine or at a bare address rarely has a certificate. */
function urlOf(text: string): string {
  if (/^[a-z][a-z\d+.-]*:\/\//iu.test(text)) return text;
  return `${/^(?:localhost\b|[\d.]+(?:[:/]|$)|\[)/u.test(text) ? 'http' : 'https'}://${text}`;
}

/** One row for each method, or only for the one with which the text begins. */
export function requestChoices(text: string): BlockChoice[] {
  const [word = ''] = text.split(/\s/u);
  const named = METHODS.find((method) => method === word.toUpperCase());
  const address = named === undefined ? text : text.slice(word.length).trim();
  return (named === undefined ? METHODS : [named]).map((method) =>
    address === ''
      ? { name: method, hint: 'URL from a line, or the input', defaults: { method } }
      : { name: method, hint: urlOf(address), defaults: { method, url: urlOf(address) } },
  );
}
