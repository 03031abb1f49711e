/**
 * Reads `ENGINE`, a connection URI as libpq has it. No refusal quotes a value of the URL: where it is
 * malformed, any part may belong to the password.
 */
import { existsSync, readFileSync } from 'node:fs';
import { homedir, userInfo } from 'node:os';
import { join } from 'node:path';
import { type ConnectionOptions, getCACertificates } from 'node:tls';
import { EngineRefused } from './engine-refused.ts';
import { passwordOf } from './postgres-password.ts';

export interface PostgresHost {
  /** A name, an address, or the folder of a Unix socket. */
  readonly host: string;
  readonly port: number;
  /** `host:port`, for messages. */
  readonly name: string;
}

export interface PostgresTarget {
  readonly hosts: readonly PostgresHost[];
  readonly user: string;
  readonly database: string;
  /** A function, so that printing a target shows no secret. */
  readonly password: (host: PostgresHost) => string | undefined;
  /** The ways to connect, in the order in which they are tried; `false` is without TLS. */
  readonly transports: () => readonly (ConnectionOptions | false)[];
  readonly applicationName: string;
  readonly options: string | undefined;
  readonly channelBinding: string;
  /** The idle time before TCP's first probe: 0 for the system's default, `undefined` for no probes. */
  readonly keepAliveMs: number | undefined;
  /**
   * The operator vouches that the provider keeps commits by its own means, whatever PostgreSQL's settings
   * say.
   */
  readonly isDurable?: boolean | undefined;
}

export const isSocket = ({ host }: Pick<PostgresHost, 'host'>): boolean => host.startsWith('/');

const DEFAULT_PORT = 5432;
const SSL_MODES = ['disable', 'allow', 'prefer', 'require', 'verify-ca', 'verify-full'];
const PARAMETERS = [
  ...[
    'sslmode',
    'ssl',
    'sslrootcert',
    'sslcert',
    'sslkey',
    'sslpassword',
    'sslcrl',
    'channel_binding',
  ],
  ...['host', 'port', 'user', 'password', 'passfile', 'dbname', 'application_name', 'options'],
  ...['keepalives', 'keepalives_idle', 'gssencmode'],
];
/**
 * These have no effect: the primary is always sought, within the engine's own deadlines, and spoken to in
 * UTF-8.
 */
const IGNORED_PARAMETERS = [
  ...['target_session_attrs', 'load_balance_hosts', 'connect_timeout', 'tcp_user_timeout'],
  ...['keepalives_interval', 'keepalives_count', 'client_encoding', 'fallback_application_name'],
  ...['sslsni', 'sslcompression', 'sslnegotiation'],
];

type Parameters = ReadonlyMap<string, string>;

const loginShape = /(?<user>[^:/?]*)(?::(?<password>[^/?]*))?@/u;
const targetShape = /(?<hosts>[^@/?]*)(?:\/(?<database>[^@?]*))?(?:\?(?<query>[^@]*))?/u;
const urlShape = new RegExp(
  `^postgres(?:ql)?://(?:${loginShape.source})?${targetShape.source}$`,
  'u',
);
const hostShape =
  /^(?:\[(?<bracketed>[\d:a-f.]+(?:%25\w+)?)\]|(?<plain>[\w.-]+|%2F[^:]*))?(?::(?<port>\d+))?$/iu;

const malformed = (cause: string): EngineRefused =>
  new EngineRefused(
    `ENGINE ${cause}. Write it as postgres://user:password@host:port,host:port/database, ` +
      'and percent-encode special characters in the password: %40 for @, %2F for /, %3F for ?, %25 for %.',
  );

function decoded(text: string): string {
  if (text.includes('%00')) throw malformed('contains %00');
  try {
    return decodeURIComponent(text);
  } catch {
    throw malformed('has a % that does not begin a percent-encoded character');
  }
}

const badHost = (): EngineRefused =>
  malformed('has a missing or malformed host or port (an IPv6 address needs brackets)');

/**
 * The parameters `host` and `port` take the place of those before the path. One port stands for all hosts.
 */
function hostsOf(authority: string, parameters: Parameters): readonly PostgresHost[] {
  const written = authority.split(',').map((text) => {
    const { bracketed, plain, port } = hostShape.exec(text)?.groups ?? { port: '0' };
    return { host: decoded(bracketed ?? plain ?? ''), port };
  });
  const ports = parameters.get('port')?.split(',') ?? written.map(({ port }) => port);
  const names = parameters.get('host')?.split(',') ?? written.map(({ host }) => host);
  if (ports.length > 1 && ports.length !== names.length) throw badHost();
  return names.map((host, at) => {
    const port = Number(ports[ports.length > 1 ? at : 0] || DEFAULT_PORT);
    if (host === '' || !Number.isInteger(port) || port < 1 || port > 65_535) throw badHost();
    const isIPv6 = host.includes(':') && !isSocket({ host });
    return { host, port, name: `${isIPv6 ? `[${host}]` : host}:${port}` };
  });
}

function parametersOf(query: string): Parameters {
  const parameters = new Map<string, string>();
  for (const pair of query.split('&').filter(Boolean)) {
    const [name = '', ...value] = pair.split('=');
    if (!PARAMETERS.includes(name) && !IGNORED_PARAMETERS.includes(name)) {
      // What follows a password may be the rest of it.
      const mayBeSecret = [...parameters.keys()].at(-1)?.endsWith('password') === true;
      const which =
        mayBeSecret || value.length === 0
          ? 'an unknown parameter'
          : `the unknown parameter ${name}`;
      throw new EngineRefused(`ENGINE has ${which}. Use only these: ${PARAMETERS.join(', ')}.`);
    }
    parameters.set(name, decoded(value.join('=')));
  }
  return parameters;
}

/** The value of a parameter that takes one of `choices`. */
function choiceOf(
  parameters: Parameters,
  name: string,
  choices: readonly string[],
): string | undefined {
  const value = parameters.get(name);
  if (value === undefined || choices.includes(value)) return value;
  throw new EngineRefused(
    `ENGINE has a ${name} that cannot be used. Use one of ${choices.join(', ')}.`,
  );
}

function fileOf(parameter: string, path: string | undefined): string | undefined {
  try {
    return path === undefined ? undefined : readFileSync(path, 'utf8');
  } catch {
    throw new EngineRefused(
      `The file ${path} cannot be read. Correct ${parameter} in ENGINE, or let this user read the file.`,
    );
  }
}

function rootCertificatesOf(named: string | undefined): string | string[] | undefined {
  if (named === 'system') return [...getCACertificates('default'), ...getCACertificates('system')];
  const usual = join(homedir(), '.postgresql', 'root.crt');
  return fileOf('sslrootcert', named ?? (existsSync(usual) ? usual : undefined));
}

const isLocal = (host: PostgresHost): boolean =>
  isSocket(host) || /^(?:localhost|127(?:\.\d+){3}|::1)$/iu.test(host.host);

/** Whoever can pose as the database can join the cluster, so a remote one is verified by default. */
function transportsOf(
  parameters: Parameters,
  hosts: readonly PostgresHost[],
): (ConnectionOptions | false)[] {
  choiceOf(parameters, 'gssencmode', ['disable', 'prefer']);
  const root = parameters.get('sslrootcert');
  const usual = choiceOf(parameters, 'ssl', ['true']) === undefined ? 'prefer' : 'require';
  const stated = choiceOf(parameters, 'sslmode', SSL_MODES);
  const mode = stated ?? (root === 'system' || !hosts.every(isLocal) ? 'verify-full' : usual);
  if (mode === 'disable') return [false];
  if (root === 'system' && mode !== 'verify-full')
    throw new EngineRefused(
      'With sslrootcert=system anybody can get a certificate that passes. Set sslmode=verify-full in ENGINE.',
    );
  const ca = rootCertificatesOf(root);
  if (ca === undefined && mode.startsWith('verify'))
    throw new EngineRefused(
      `sslmode=${mode}${stated === undefined ? ', the default for another host,' : ''} needs a root certificate. ` +
        'Add sslrootcert=FILE to ENGINE, or sslrootcert=system for a public authority. On a network that you ' +
        'trust, state sslmode=prefer.',
    );
  const tls: ConnectionOptions = {
    ca,
    cert: fileOf('sslcert', parameters.get('sslcert')),
    key: fileOf('sslkey', parameters.get('sslkey')),
    passphrase: parameters.get('sslpassword'),
    crl: fileOf('sslcrl', parameters.get('sslcrl')),
    rejectUnauthorized: ca !== undefined,
    ...(mode !== 'verify-full' && { checkServerIdentity: () => undefined }),
  };
  if (mode === 'allow') return [false, tls];
  return mode === 'prefer' ? [tls, false] : [tls];
}

/** Throws {@link EngineRefused}. */
export function parsePostgresUrl(url: string, environment = process.env): PostgresTarget {
  const parts = urlShape.exec(url.trim())?.groups;
  if (parts === undefined) throw malformed('is not a PostgreSQL URL');
  const parameters = parametersOf(parts['query'] ?? '');
  const hosts = hostsOf(parts['hosts'] ?? '', parameters);
  const user = (parameters.get('user') ?? decoded(parts['user'] ?? '')) || userInfo().username;
  const database = (parameters.get('dbname') ?? decoded(parts['database'] ?? '')) || user;
  const given = {
    password: parameters.get('password') ?? decoded(parts['password'] ?? ''),
    passfile: parameters.get('passfile'),
  };
  const transports = transportsOf(parameters, hosts);
  const idleMs = 1_000 * (Number(parameters.get('keepalives_idle')) || 0);
  return {
    hosts,
    user,
    database,
    password: ({ host, port }) =>
      passwordOf([host, String(port), database, user], given, environment),
    transports: () => transports,
    applicationName: parameters.get('application_name') ?? 'stormglass',
    options: parameters.get('options'),
    channelBinding:
      choiceOf(parameters, 'channel_binding', ['disable', 'prefer', 'require']) ?? 'disable',
    keepAliveMs: parameters.get('keepalives') === '0' ? undefined : Math.max(0, idleMs),
  };
}
