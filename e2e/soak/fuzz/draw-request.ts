/**
 * Mutates one part of a valid request, so that the request gets as deep into the server as possible.
 */
import { pack } from '../../contract/msgpack.ts';
import type { Operation } from '../../drivers/published-api.ts';
import type { Dice } from './dice.ts';
import {
  arrayPart,
  drawOddPart,
  objectPart,
  oddNames,
  oddNumbers,
  textPart,
  type Format,
} from './odd-parts.ts';
import type { ValidRequest } from './valid-requests.ts';

export interface DrawnRequest {
  /** Describes the mutation. */
  readonly what: string;
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Buffer | undefined;
}

type Replace = (place: string, usual: Buffer) => Buffer;

function encode(format: Format, value: unknown, replace: Replace, place = ''): Buffer {
  if (typeof value === 'number' || typeof value === 'boolean') {
    return replace(
      place,
      format === 'json' ? Buffer.from(String(value)) : Buffer.from(pack(value)),
    );
  }
  if (typeof value !== 'object' || value === null)
    return replace(place, textPart(format, String(value)));
  const fields = Object.entries(value).map(
    ([name, part]) => [name, encode(format, part, replace, `${place}/${name}`)] as const,
  );
  return replace(
    place,
    Array.isArray(value)
      ? arrayPart(
          format,
          fields.map(([, part]) => part),
        )
      : objectPart(format, fields),
  );
}

function oddBody(dice: Dice, format: Format, valid: object): Pick<DrawnRequest, 'what' | 'body'> {
  const places = new Map<string, Buffer>();
  const whole = encode(format, valid, (place, usual) => {
    places.set(place, usual);
    return usual;
  });
  const at = dice.below(whole.length);
  if (dice.chance(8)) return { what: `${format} cut at ${at}`, body: whole.subarray(0, at) };
  if (dice.chance(8))
    return { what: `${format} changed at ${at}`, body: whole.fill(dice.below(256), at, at + 1) };
  const [chosen, replaced] = dice.oneOf([...places]);
  const odd = drawOddPart(dice, format, replaced);
  const body = encode(format, valid, (place, usual) => (place === chosen ? odd.bytes : usual));
  return { what: `${format} at "${chosen}": ${odd.what}`, body };
}

const oddHeaders: Readonly<Record<string, readonly string[]>> = {
  accept: ['application/msgpack;q=0', 'msgpack', 'text/html', 'application/msgpack;q=..'],
  'content-type': ['text/javascript', 'text/plain', 'application/json; charset=utf-16'],
  'content-encoding': ['gzip'],
  prefer: ['respond-async', 'Respond-Async, wait=1'],
  'idempotency-key': ['one', 'two'],
  'if-match': ['*', '"other"', 'W/"1"'],
  'if-none-match': ['*'],
  origin: ['null', 'http://['],
  cookie: ['=', 'a=%'],
  authorization: ['Bearer'],
  'accept-encoding': ['gzip', 'identity;q=0'],
};
const ANY_HEADER = ['', '"', ',;=', 'ä', '"\\'.repeat(4_000), 'x'.repeat(20_000)];

const oddInAddress = (dice: Dice): string =>
  dice.chance(10)
    ? dice.oneOf(['%', '%ff', '%ed%a0%80', '%00', 'a;b'])
    : encodeURIComponent(dice.oneOf([...oddNames, ...oddNumbers]).toWellFormed());

const pathOf = (path: string, params: ValidRequest['params']): string =>
  path.replaceAll(/\{(?<name>\w+)\}/gu, (_text, name: string) => params[name] ?? '');

export function validRequest(
  operation: Operation,
  { params, query, body, bytes }: ValidRequest,
  format: Format,
): DrawnRequest {
  const type = `application/${format}`;
  return {
    what: 'valid',
    path: pathOf(operation.path, params) + (query === undefined ? '' : `?${query}`),
    headers: body === undefined ? { accept: type } : { accept: type, 'content-type': type },
    body: body && encode(format, body, (_place, usual) => usual),
    ...(bytes !== undefined && {
      headers: { accept: type, 'content-type': 'application/octet-stream' },
      body: Buffer.from(bytes),
    }),
  };
}

export function drawRequest(dice: Dice, operation: Operation, valid: ValidRequest): DrawnRequest {
  const format = dice.oneOf(['json', 'msgpack'] as const);
  const request = validRequest(operation, valid, format);
  if (valid.body !== undefined && dice.chance(80)) {
    const idempotent = dice.chance(20) ? { 'idempotency-key': String(dice.below(1e9)) } : {};
    const later = dice.chance(20) ? { prefer: 'respond-async' } : {};
    return {
      ...request,
      ...oddBody(dice, format, valid.body),
      headers: { ...request.headers, ...idempotent, ...later },
    };
  }
  const parameters = operation.parameters?.filter((parameter) => parameter.in !== 'header') ?? [];
  if (parameters.length > 0 && dice.chance(70)) {
    const { name, in: where } = dice.oneOf(parameters);
    const odd = oddInAddress(dice);
    const query = `${name}=${odd}${dice.chance(10) ? `&${name}=1` : ''}`;
    const others = valid.query?.startsWith(`${name}=`) === false ? `${valid.query}&` : '';
    const path =
      where === 'path'
        ? pathOf(operation.path, { ...valid.params, [name]: odd })
        : `${pathOf(operation.path, valid.params)}?${others}${query}`;
    return { ...request, what: where, path };
  }
  const [name, values] = dice.oneOf(Object.entries(oddHeaders));
  const value = dice.oneOf(dice.chance(60) ? values : ANY_HEADER);
  return {
    ...request,
    what: `${name}: ${value.slice(0, 30)}`,
    headers: { ...request.headers, [name]: value },
  };
}
