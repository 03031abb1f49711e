/**
 * Reads `ENGINE`, a connection URI as libpq has it. No refusal quotes the URL: where it is malformed, any part
 * may belong to the password.
 */
import { existsSync, readFileSync } from 'node:fs';
import { homedir, userInfo } from 'node:os';
import { join } from 'node:path';
import { type ConnectionOptions, getCACertificates } from 'node:tls';
import { EngineRefused } from './engine-refused.ts';

export interface PostgresHost {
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
  readonly password: () => string | undefined;
  /** The ways to connect, in the order in which they are tried; `false` is without TLS. */
  readonly transports: () => readonly (ConnectionOptions | false)[];
  readonly applicationName: string;
  readonly options: string | undefined;
}

const DEFAULT_PORT = 5432;
const SSL_MODES = ['disable', 'allow', 'prefer', 'require', 'verify-ca', 'verify-full'];
/** The last two have no effect: the primary is always sought, within the engine's own deadlines. */
const PARAMETERS = [
  'sslmode',
  'sslrootcert',
  'sslcert',
  'sslkey',
  'user',
  'password',
  'dbname',
  'application_name',
  'options',
  'target_session_attrs',
  'connect_timeout',
];

const loginShape = /(?<user>[^:/?]*)(?::(?<password>[^/?]*))?@/u;
const targetShape = /(?<hosts>[^@/?]*)(?:\/(?<database>[^@?]*))?(?:\?(?<query>[^@]*))?/u;
const urlShape = new RegExp(
  `^postgres(?:ql)?://(?:${loginShape.source})?${targetShape.source}$`,
  'u',
);
const hostShape =
  /^(?:\[(?<bracketed>[\d:a-f.]+(?:%25\w+)?)\]|(?<plain>[\w.-]+))(?::(?<port>\d+))?$/iu;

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
    throw malformed('has a % that begins no percent-encoded character');
  }
}

function hostOf(text: string): PostgresHost {
  const { bracketed, plain, port: digits } = hostShape.exec(text)?.groups ?? {};
  const host = bracketed === undefined ? plain : decoded(bracketed);
  const port = Number(digits ?? DEFAULT_PORT);
  if (host === undefined || port < 1 || port > 65_535)
    throw malformed('has a missing or malformed host or port (an IPv6 address needs brackets)');
  return { host, port, name: `${bracketed === undefined ? host : `[${host}]`}:${port}` };
}

function parametersOf(query: string): ReadonlyMap<string, string> {
  const parameters = new Map<string, string>();
  for (const pair of query.split('&').filter(Boolean)) {
    const [name = '', ...value] = pair.split('=');
    if (!PARAMETERS.includes(name))
      throw new EngineRefused(
        `ENGINE has an unknown parameter. Use only these: ${PARAMETERS.join(', ')}.`,
      );
    parameters.set(name, decoded(value.join('=')));
  }
  return parameters;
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

function transportsOf(parameters: ReadonlyMap<string, string>): (ConnectionOptions | false)[] {
  const root = parameters.get('sslrootcert');
  const mode = parameters.get('sslmode') ?? (root === 'system' ? 'verify-full' : 'prefer');
  if (!SSL_MODES.includes(mode))
    throw new EngineRefused(`ENGINE has an unknown sslmode. Use one of ${SSL_MODES.join(', ')}.`);
  if (mode === 'disable') return [false];
  if (root === 'system' && mode !== 'verify-full')
    throw new EngineRefused(
      'With sslrootcert=system anybody can get a certificate that passes. Set sslmode=verify-full in ENGINE.',
    );
  const ca = rootCertificatesOf(root);
  if (ca === undefined && mode.startsWith('verify'))
    throw new EngineRefused(
      `sslmode=${mode} needs a root certificate. Add sslrootcert=FILE to ENGINE, or sslrootcert=system for a public authority.`,
    );
  const tls: ConnectionOptions = {
    ca,
    cert: fileOf('sslcert', parameters.get('sslcert')),
    key: fileOf('sslkey', parameters.get('sslkey')),
    rejectUnauthorized: ca !== undefined,
    ...(mode !== 'verify-full' && { checkServerIdentity: () => undefined }),
  };
  if (mode === 'allow') return [false, tls];
  return mode === 'prefer' ? [tls, false] : [tls];
}

/** Throws {@link EngineRefused}. */
export function parsePostgresUrl(url: string): PostgresTarget {
  const parts = urlShape.exec(url.trim())?.groups;
  if (parts === undefined) throw malformed('is not a PostgreSQL URL');
  const hosts = (parts['hosts'] ?? '').split(',').map(hostOf);
  const parameters = parametersOf(parts['query'] ?? '');
  const user = (parameters.get('user') ?? decoded(parts['user'] ?? '')) || userInfo().username;
  const password = (parameters.get('password') ?? decoded(parts['password'] ?? '')) || undefined;
  const transports = transportsOf(parameters);
  return {
    hosts,
    user,
    database: (parameters.get('dbname') ?? decoded(parts['database'] ?? '')) || user,
    password: () => password,
    transports: () => transports,
    applicationName: parameters.get('application_name') ?? 'stormglass',
    options: parameters.get('options'),
  };
}
