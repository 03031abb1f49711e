/**
 * The simulated network's state for each directed link between two addresses.
 */
import type { Address, Random } from '@stormglass/runtime';
import { drawChance } from './draws.ts';

/** All links from one machine to another. */
export interface MachinePair {
  /** When the last message in flight arrives. */
  quietAtUs: number;
  /** Messages in transit or waiting for a paused recipient. */
  inFlight: number;
}

export class Link {
  readonly pair: MachinePair;
  /** The arrival time of the last message that must stay in order. */
  arrivedUntilUs = 0;
  readonly #name: string;
  readonly #random: Random;
  readonly #draws = new Map<string, Random>();

  constructor(name: string, random: Random, pair: MachinePair) {
    this.#name = name;
    this.#random = random;
    this.pair = pair;
  }

  /** A separate random stream per purpose, so that adding a fault does not shift other draws. */
  drawsOf(what: string): Random {
    const known = this.#draws.get(what);
    if (known !== undefined) return known;
    const random = this.#random.fork(`${what} ${this.#name}`);
    this.#draws.set(what, random);
    return random;
  }

  /** Draws whether a fault with probability `share` hits the next message. */
  happens(what: string, share: number): boolean {
    return share > 0 && drawChance(this.drawsOf(what), share);
  }
}

export class Links {
  readonly #random: Random;
  readonly #links = new Map<Address, Map<Address, Link>>();
  readonly #pairs = new Map<string, Map<string, MachinePair>>();

  constructor(random: Random) {
    this.#random = random;
  }

  /** Links are cached by address, since an address never moves to another machine. */
  linkOf(from: Address, to: Address, fromMachine: string, toMachine: string): Link {
    const links = inner(this.#links, from);
    const known = links.get(to);
    if (known !== undefined) return known;
    const name = `${from}\n${to}`;
    const link = new Link(name, this.#random, this.pairOf(fromMachine, toMachine));
    links.set(to, link);
    return link;
  }

  pairOf(fromMachine: string, toMachine: string): MachinePair {
    const pairs = inner(this.#pairs, fromMachine);
    const pair = pairs.get(toMachine) ?? { quietAtUs: 0, inFlight: 0 };
    pairs.set(toMachine, pair);
    return pair;
  }
}

function inner<Key, Value>(outer: Map<Key, Map<Key, Value>>, key: Key): Map<Key, Value> {
  const known = outer.get(key);
  if (known !== undefined) return known;
  const made = new Map<Key, Value>();
  outer.set(key, made);
  return made;
}
