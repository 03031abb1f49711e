/**
 * Headers that are lists with parameters (RFC 9110, section 5.6): `Accept`, `Accept-Encoding` and `Prefer`.
 */
interface Member {
  /** In lower case, without any `=value`. */
  readonly name: string;
  readonly quality: number;
}

const QUOTED = /"(?:[^"\\]|\\.)*"?/gu;

function membersOf(header: string): readonly Member[] {
  // Blank out quoted strings: they are never needed here, and may contain commas or names.
  const members = header.replaceAll(QUOTED, '""').toLowerCase().split(',');
  return members.map((member) => {
    const [name = ''] = member.split(/[;=]/u, 1);
    const quality = Number(/;\s*q=(?<quality>[\d.]+)/u.exec(member)?.groups?.['quality'] ?? 1);
    return { name: name.trim(), quality };
  });
}

/** Whether a `Prefer` header (RFC 7240) contains the preference. */
export const hasPreference = (prefer: string | undefined, preference: string): boolean =>
  prefer !== undefined && membersOf(prefer).some(({ name }) => name === preference);

export const MSGPACK_TYPES = [
  'application/msgpack',
  'application/x-msgpack',
  'application/vnd.msgpack',
];
/** The most specific first. */
const JSON_RANGES = ['application/json', 'application/*', '*/*'];

/** MessagePack is named, and JSON is not rated higher. */
export function prefersMsgpack(accept: string | undefined): boolean {
  if (accept === undefined || !/msgpack/iu.test(accept)) return false;
  const qualities = new Map(membersOf(accept).map(({ name, quality }) => [name, quality]));
  const msgpack = Math.max(...MSGPACK_TYPES.map((type) => qualities.get(type) ?? 0));
  const [json = 0] = JSON_RANGES.flatMap((range) => qualities.get(range) ?? []);
  return msgpack > 0 && msgpack >= json;
}

/** JSON is named, and no type of text is acceptable. */
export function wantsJsonOnly(accept = ''): boolean {
  const names = membersOf(accept).flatMap(({ name, quality }) => (quality > 0 ? name : []));
  return names.includes('application/json') && !names.some((name) => /^(?:text|\*)\//u.test(name));
}

export const acceptsGzip = (acceptEncoding = ''): boolean =>
  membersOf(acceptEncoding).some(({ name, quality }) => name === 'gzip' && quality > 0);
