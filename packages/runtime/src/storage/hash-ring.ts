/**
 * The consistent-hash ring that maps each key to its storage node. Every role computes the same owner.
 */
import {
  assert,
  copyOfText,
  type Key,
  MAIN_SPACE,
  must,
  type StorageId,
  unqualify,
} from '@stormglass/core';
import type { Keyspace } from '../protocol/to-storage.ts';
import murmurhash from 'murmurhash';
import type { Ownership } from '../ports/ownership.ts';

/** Size of the owner cache. A lookup costs a hundredth of computing the owner. */
const REMEMBERED_KEYS_MAX = 10_000;
/** Points on the ring for each node; more points even out the shares. */
const POINTS_PER_NODE = 256;
const RING_SIZE = 2 ** 32;

interface Point {
  readonly position: number;
  readonly node: StorageId;
}

const ASCII_MAX = 0x7f;
const asciiBytes = new Uint8Array(256);

/** Hashes short ASCII keys from a reused buffer: the library's UTF-8 allocation costs more than the hash. */
function positionOf(text: string): number {
  if (text.length > asciiBytes.length) return murmurhash.v3(text);
  for (let at = 0; at < text.length; at += 1) {
    const code = text.charCodeAt(at);
    if (code > ASCII_MAX) return murmurhash.v3(text);
    asciiBytes[at] = code;
  }
  return murmurhash.v3(asciiBytes.subarray(0, text.length));
}

export class HashRing implements Ownership {
  readonly nodes: readonly StorageId[];
  readonly #points: readonly Point[];
  /** Cached owners of user keys. */
  readonly #owners = new Map<Key, StorageId>();

  constructor(nodes: readonly StorageId[]) {
    assert(nodes.length > 0, 'A hash ring needs at least one storage node');
    this.nodes = nodes;
    this.#points = nodes
      .flatMap((node) =>
        Array.from({ length: POINTS_PER_NODE }, (_, index) => ({
          position: positionOf(`${node}#${index}`),
          node,
        })),
      )
      .toSorted((a, b) => a.position - b.position || (a.node < b.node ? -1 : 1));
  }

  ownerOf(keyspace: Keyspace, key: Key): StorageId {
    if (keyspace !== 'user') return this.#computeOwner(keyspace, key);
    const known = this.#owners.get(key);
    if (known !== undefined) return known;
    if (this.#owners.size >= REMEMBERED_KEYS_MAX) this.#owners.clear();
    const owner = this.#computeOwner(keyspace, key);
    this.#owners.set(copyOfText(key), owner);
    return owner;
  }

  #computeOwner(keyspace: Keyspace, key: Key): StorageId {
    const { space, name } = unqualify(key);
    // A limited space has one owner, which can then enforce the limits without asking other nodes.
    const position = positionOf(
      space === MAIN_SPACE ? `${keyspace}:${name}` : `${keyspace}@${space}`,
    );
    let low = 0;
    let high = this.#points.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (must(this.#points[middle], 'inside the ring').position < position) low = middle + 1;
      else high = middle;
    }
    return must(this.#points[low % this.#points.length], 'inside the ring').node;
  }

  /** The share of the key space that `node` owns, 0 to 1. */
  shareOf(node: StorageId): number {
    let owned = 0;
    this.#points.forEach((point, index) => {
      if (point.node !== node) return;
      const previous = this.#points[index === 0 ? this.#points.length - 1 : index - 1];
      const from = must(previous, 'inside the ring').position;
      owned += (point.position - from + RING_SIZE) % RING_SIZE;
    });
    return this.nodes.length === 1 ? 1 : owned / RING_SIZE;
  }
}
