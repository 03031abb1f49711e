/**
 * The entity tag of a key's state. It must survive a restart, so it is derived from the stored writes and
 * not from the version vector, which a restart compacts.
 */
import { mapFold } from '../collections/layered-map.ts';
import { setSum } from '../collections/layered-set.ts';
import { isDeleted } from './capsule-view.ts';
import type { Capsule, CounterCapsule, MapField, SetCapsule } from './capsule.ts';
import { totalShareOf } from './counter-capsule.ts';
import { withoutExpiry } from './register-capsule.ts';
import { hashOfText } from '../text/hash-of-text.ts';

/**
 * Limits of the old tag algorithm for sets (see `hasFormerTag`). A larger set was tagged by its size alone.
 */
const FORMER_ELEMENTS_MAX = 256;
const FORMER_LENGTH_MAX = 256;
const MODULUS = 2 ** 48;

/** A hash of the items that does not depend on their order. */
function sumOf<Item>(items: Iterable<Item>, textOf: (item: Item) => string): number {
  let sum = 0;
  for (const item of items) sum = (sum + hashOfText(textOf(item))) % MODULUS;
  return sum;
}

function totalsOf(counter: CounterCapsule): string {
  const { up, down, upRest, downRest } = totalShareOf(counter);
  const rests = (upRest ?? downRest) === undefined ? '' : ` ${upRest} ${downRest}`;
  return counter.shares.size === 0 ? '' : `${up} ${down}${rests}`;
}

/**
 * Mixes the bits again, because otherwise the sums for `11, 22` and `12, 21` would be equal. The result has
 * 30 bits, so a sum of eight million hashes is still exact, and independent of order.
 */
function hashOfElement(element: string): number {
  let bits = hashOfText(element) >>> 0;
  bits = Math.imul(bits ^ (bits >>> 16), 0x85_eb_ca_6b);
  bits = Math.imul(bits ^ (bits >>> 13), 0xc2_b2_ae_35);
  return (bits ^ (bits >>> 16)) >>> 2;
}

const hashOfElements = setSum(hashOfElement);

/**
 * Hashes the whole content, because after a restore a set can reach the same size with different elements.
 */
const stateOfSet = ({ elements }: SetCapsule): string =>
  `${elements.size} ${hashOfElements(elements)}`;

/** A field changes only with a later timestamp or another writer. */
const hashOfField = ({ timestamp, writer }: MapField): number =>
  ((timestamp % MODULUS) + hashOfText(writer)) % MODULUS;

const hashOfFields = mapFold<MapField>(
  (sum, _, field, replaced) =>
    (sum + hashOfField(field) + MODULUS - (replaced === undefined ? 0 : hashOfField(replaced))) %
    MODULUS,
);

const formerStateOfSet = ({ elements }: SetCapsule): number =>
  elements.size > FORMER_ELEMENTS_MAX
    ? elements.size
    : sumOf(elements, (element) => element.slice(0, FORMER_LENGTH_MAX));

function stateOf(capsule: Exclude<Capsule, { kind: 'register' }>): string | number | undefined {
  switch (capsule.kind) {
    case 'counter':
      return totalsOf(capsule);
    case 'set':
      return capsule.hasFormerTag === true ? formerStateOfSet(capsule) : stateOfSet(capsule);
    case 'map':
      return hashOfFields(capsule.fields);
    case 'max':
      return capsule.max;
    default:
      return capsule satisfies never;
  }
}

const digitsOf = (bits: number): string => bits.toString(36).padStart(5, '0');
const tagOf = (hash: number): string =>
  digitsOf(Math.floor(hash / 2 ** 24)) + digitsOf(hash % 2 ** 24);

/** A content hash of a string, as ten letters and digits. */
export const tagOfText = (text: string): string => tagOf(hashOfText(text));

/**
 * The entity tag, as ten letters and digits. An expiry's tombstone is ignored if there is another write, so
 * that this write keeps the tag that was returned to its writer.
 */
export function etagOf(capsule: Capsule): string {
  const hash =
    capsule.kind === 'register'
      ? sumOf(withoutExpiry(capsule.writes), ({ writer, timestamp }) => `${writer} ${timestamp}`)
      : hashOfText(`${capsule.kind} ${capsule.epoch} ${stateOf(capsule)}`);
  return tagOf(hash);
}

/** `undefined` where the key has no value. */
export const etagOfValue = (capsule: Capsule | undefined): string | undefined =>
  capsule === undefined || isDeleted(capsule) ? undefined : etagOf(capsule);
