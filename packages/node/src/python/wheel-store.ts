/**
 * The installed wheels, each in a folder `NAME==VERSION`. Another wheel of the same version, for which a lock
 * file asks by its hash, is in `NAME==VERSION@HASH`. All of it is a cache, and may be deleted at any time.
 */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fail, oneAtATime, type Result, succeed } from '@stormglass/core';
import { systemCodeOf, WholeEntries } from '../whole-entries.ts';
import { HASH_FILE } from './environments.ts';
import type { Interpreter } from './interpreter.ts';
import { INSTALL_MS_MAX, Pip } from './pip.ts';
import { normalisedName, type PackageTable, type Requirement } from './requirements.ts';
import { runScript } from './scripts.ts';

const FOLDER_NAME = /^(?<name>[^=]+)==(?<version>[^@]+)(?<hash>@.+)?$/u;

export interface Wheel {
  readonly name: string;
  readonly version: string;
  readonly folder: string;
}

interface Unpacked {
  readonly wheels: readonly (Wheel & { readonly sha256: string })[];
}

export class WheelStore {
  readonly #interpreter: Interpreter;
  readonly #entries: WholeEntries;
  /** Those that want the same wheel find it installed when their turn comes. */
  readonly #inTurn = oneAtATime();

  constructor(interpreter: Interpreter, folder: string) {
    this.#interpreter = interpreter;
    this.#entries = new WholeEntries(folder);
  }

  /**
   * The wheels that the hashes of the requirements allow.
   * @param trustsUnknown whether those count that were installed without a record of their hash
   */
  async wheelsFor(
    wanted: readonly Requirement[],
    trustsUnknown = false,
  ): Promise<readonly Wheel[]> {
    const wheels: Wheel[] = [];
    for (const entry of await this.#entries.names()) {
      const { name, version = '', hash } = FOLDER_NAME.exec(entry)?.groups ?? {};
      const folder = this.#entries.pathOf(entry);
      const hashes = wanted.find((one) => one.name === name)?.hashes;
      const own =
        hashes && (await readFile(join(folder, HASH_FILE), 'utf8').catch(() => undefined));
      const isAllowed =
        hashes === undefined
          ? hash === undefined
          : hashes.includes(`sha256:${own}`) || (own === undefined && trustsUnknown);
      if (name !== undefined && isAllowed) wheels.push({ name, version, folder });
    }
    return wheels;
  }

  /**
   * Asks the index, installs what is missing, and resolves to the versions that pip has chosen.
   * @param keptPins lines such as `numpy==2.1.0`, which stay if they can
   */
  install(
    wanted: readonly Requirement[],
    keptPins: readonly string[],
  ): Promise<Result<PackageTable>> {
    const install = () =>
      this.#entries.withUnfinished((folder) => this.#installIn(folder, wanted, keptPins));
    return this.#inTurn(install).catch((error: unknown) => {
      const detail = `The folder of packages cannot be written (${systemCodeOf(error)}).`;
      return fail({ type: 'unavailable', detail });
    });
  }

  async #installIn(
    folder: string,
    wanted: readonly Requirement[],
    keptPins: readonly string[],
  ): Promise<Result<PackageTable>> {
    const pip = new Pip(this.#interpreter, folder);
    let resolved = await pip.resolve(wanted, keptPins);
    // A new range may need another version of a dependency.
    if (!resolved.ok && resolved.failure.type === 'package-not-found' && keptPins.length > 0)
      resolved = await pip.resolve(wanted, []);
    if (!resolved.ok) return resolved;
    const present = await this.wheelsFor(wanted);
    const missing = [...resolved.value]
      .filter(
        ([name, version]) => !present.some((one) => one.name === name && one.version === version),
      )
      .map(([name, version]) => ({
        ...wanted.find((one) => one.name === name),
        name,
        line: `${name}==${version}`,
      }));
    const downloaded = missing.length === 0 ? undefined : await pip.download(missing);
    const added = downloaded?.ok === true ? await this.#unpack(folder) : downloaded;
    return added?.ok === false ? added : succeed(Object.fromEntries(resolved.value));
  }

  async #unpack(downloads: string): Promise<Result<undefined>> {
    const { executable } = this.#interpreter;
    const commandOf = (args: readonly string[]) => [executable, ...args];
    const unpacked = await runScript<Unpacked>(
      'unpack_wheels',
      commandOf,
      downloads,
      INSTALL_MS_MAX,
    );
    if (!unpacked.ok)
      return fail({
        ...unpacked.failure,
        detail: `Installing failed: ${unpacked.failure.detail}.`,
      });
    for (const { name, version, sha256, folder } of unpacked.value.wheels) {
      const pin = `${normalisedName(name)}==${version}`;
      await this.#entries.finish(folder, this.#entries.has(pin) ? `${pin}@${sha256}` : pin);
    }
    return succeed(undefined);
  }
}
