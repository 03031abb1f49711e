/**
 * The events that the server gives a handler: API Gateway's format 2.0 at a URL, EventBridge's on a schedule.
 * The modules of this folder run inside a function's artifact.
 */
export interface GatewayEvent {
  readonly routeKey?: string;
  readonly rawPath: string;
  readonly rawQueryString?: string;
  readonly cookies?: readonly string[];
  readonly headers?: Readonly<Record<string, string>>;
  /** Only for format 1.0: each name in its sender's spelling, with its values if it came several times. */
  readonly sentHeaders?: readonly (readonly [name: string, values?: readonly string[]])[];
  readonly pathParameters?: Readonly<Record<string, string>>;
  readonly requestContext: {
    readonly http: {
      readonly method: string;
      readonly protocol?: string;
      readonly sourceIp?: string;
      readonly userAgent?: string;
    };
    readonly time?: string;
    readonly timeEpoch?: number;
  };
  readonly body?: string;
  readonly isBase64Encoded?: boolean;
}

export type Fields = Readonly<Record<string, unknown>>;

export const isFields = (value: unknown): value is Fields =>
  typeof value === 'object' &&
  value !== null &&
  !Array.isArray(value) &&
  !(value instanceof Uint8Array);

export const isGatewayEvent = (event: unknown): event is GatewayEvent =>
  isFields(event) &&
  typeof event['rawPath'] === 'string' &&
  isFields(event['requestContext']) &&
  isFields(event['requestContext']['http']);

/** The due time in ISO 8601, if the event is a schedule's. */
export const dueTimeOf = (event: unknown): string | undefined =>
  isFields(event) && event['detail-type'] === 'Scheduled Event' && typeof event['time'] === 'string'
    ? event['time']
    : undefined;

/** Format 2.0 has the cookies beside the headers. */
export const headersOf = ({ headers, cookies }: GatewayEvent): Record<string, string> => ({
  ...headers,
  ...(cookies && { cookie: cookies.join('; ') }),
});

/** The endpoint's path with its parameters in braces. */
export const routeOf = ({ routeKey = '' }: GatewayEvent): string => routeKey.split(' ')[1] ?? '/';

/** The values of each name, in their order. */
export function listsOf(entries: Iterable<readonly [string, string]>): [string, string[]][] {
  const lists = new Map<string, string[]>();
  for (const [name, value] of entries) {
    const list = lists.get(name) ?? [];
    list.push(value);
    lists.set(name, list);
  }
  return [...lists];
}

/** The fields of a query or a form. A name that comes several times has a list. */
export const fieldsOf = (text: string): Fields =>
  Object.fromEntries(
    listsOf(new URLSearchParams(text)).map(([name, all]) => [name, all.length > 1 ? all : all[0]]),
  );
