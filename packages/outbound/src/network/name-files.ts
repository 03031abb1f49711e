/**
 * The system's files on host names: the addresses in `hosts`, and the search list in `resolv.conf`.
 * They are read on this thread, since the shared pool may be busy.
 */
import { readFileSync, statSync } from 'node:fs';
import { isIP } from 'node:net';
import { join } from 'node:path';
import { orUndefined } from '@stormglass/core';

export interface NameFilePaths {
  readonly hosts: string;
  readonly resolvConf: string;
}

export const SYSTEM_NAME_FILES: NameFilePaths = {
  hosts:
    process.platform === 'win32'
      ? join(process.env['SystemRoot'] ?? 'C:\\Windows', 'System32/drivers/etc/hosts')
      : '/etc/hosts',
  resolvConf: '/etc/resolv.conf',
};

type Lines = readonly (readonly string[])[];

/**
 * Gives what `parse` makes of the words of each line, again when the file has changed. A missing file is
 * empty.
 */
function following<T>(path: string, parse: (lines: Lines) => T): () => T {
  let known: { readonly stamp: string; readonly value: T } | undefined;
  return () => {
    const stats = orUndefined(() => statSync(path));
    const stamp = `${stats?.ino} ${stats?.size} ${stats?.mtimeMs}`;
    if (known?.stamp !== stamp) {
      const lines = (orUndefined(() => readFileSync(path, 'utf8')) ?? '').toLowerCase().split('\n');
      const words = lines.map((line) => line.replace(/[#;].*/u, '').match(/\S+/gu) ?? []);
      known = { stamp, value: parse(words) };
    }
    return known.value;
  };
}

function parseHosts(lines: Lines): ReadonlyMap<string, ReadonlySet<string>> {
  const addresses = new Map<string, Set<string>>();
  for (const [address = '', ...names] of lines) {
    if (isIP(address) === 0) continue;
    for (const name of names)
      addresses.set(name, (addresses.get(name) ?? new Set<string>()).add(address));
  }
  return addresses;
}

function parseSearch(lines: Lines): {
  readonly domains: readonly string[];
  readonly ndots: number;
} {
  const [, ...domains] = lines.findLast(([word]) => word === 'search' || word === 'domain') ?? [];
  const options = lines.filter(([word]) => word === 'options').flat();
  const ndots = options.findLast((option) => /^ndots:\d+$/u.test(option))?.split(':')[1];
  return { domains: domains.filter((domain) => domain !== '.'), ndots: Number(ndots ?? 1) };
}

export class NameFiles {
  readonly #hosts: () => ReturnType<typeof parseHosts>;
  readonly #search: () => ReturnType<typeof parseSearch>;

  constructor({ hosts, resolvConf }: NameFilePaths) {
    this.#hosts = following(hosts, parseHosts);
    this.#search = following(resolvConf, parseSearch);
  }

  /** @param name in lower case */
  addressesOf(name: string): readonly string[] {
    return [...(this.#hosts().get(name.replace(/\.$/u, '')) ?? [])];
  }

  /** The names to ask DNS for, in the order of the C library. */
  candidatesOf(name: string): readonly string[] {
    if (name.endsWith('.')) return [name];
    const { domains, ndots } = this.#search();
    const searched = domains.map((domain) => `${name}.${domain}`);
    return name.split('.').length > ndots ? [name, ...searched] : [...searched, name];
  }
}
