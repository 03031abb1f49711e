/**
 * `cloud.invocation.key`, the idempotency key of one call. A run that is retried after an upgrade must get
 * the keys that it had, so the hash may never change.
 */
import { charCodeAt, imul, indexOf, slice } from './primordials.ts';

const LANES = 4;
const DIGITS_PER_LANE = 6;
const DIGITS = '0123456789abcdefghijklmnopqrstuv';
/** With a hyphen and the hash, a key has 64 characters. */
const RUN_LENGTH_MAX = 39;

/**
 * 30 bits of the text. Each lane has multipliers of its own, so two texts do not collide in all at the same
 * time.
 */
function laneOf(text: string, lane: number): string {
  let hash = lane + 1;
  for (let index = 0; index <= text.length; index += 1) {
    const unit = index < text.length ? charCodeAt(text, index) : text.length;
    hash = imul(hash ^ unit, 0x9e_37_79_b1 + lane * 0x3c_6e_f3_72);
    hash = imul(hash ^ (hash >>> 15), 0x85_eb_ca_6b + lane * 0x1b_87_35_92);
    hash ^= hash >>> 13;
  }
  let digits = '';
  for (let place = 0; place < DIGITS_PER_LANE; place += 1) {
    const digit = (hash >>> (5 * place)) & 31;
    digits += slice(DIGITS, digit, digit + 1);
  }
  return digits;
}

/** The run's id, by which people find the run from a service's records, and a hash of the call's path. */
function callKeyOf(run: string, path: string): string {
  let key = `${slice(run, 0, RUN_LENGTH_MAX)}-`;
  for (let lane = 0; lane < LANES; lane += 1) key += laneOf(`${run} ${path}`, lane);
  return key;
}

/**
 * The facts that a call's address lacks: its run's start and a colon; then, as the source of its key, the
 * first run of its family, and after a space the path. Each may be missing. It crosses into the isolate as
 * one value.
 */
export const callOriginOf = ({
  nominalStartMs,
  firstRun = '',
  keyPath,
}: {
  readonly nominalStartMs?: number | undefined;
  readonly firstRun?: string | undefined;
  readonly keyPath?: string | undefined;
}): string => `${nominalStartMs ?? ''}:${firstRun}${keyPath === undefined ? '' : ` ${keyPath}`}`;

export const startFrom = (callOrigin = ':'): string =>
  slice(callOrigin, 0, indexOf(callOrigin, ':'));

export function keyFrom(callOrigin: string | undefined = ':', run: string, path: string): string {
  const origin = slice(callOrigin, indexOf(callOrigin, ':') + 1);
  const space = indexOf(origin, ' ');
  if (space === -1) return callKeyOf(origin || run, path);
  return callKeyOf(slice(origin, 0, space) || run, slice(origin, space + 1));
}
