/**
 * Looks for this machine's Python when it is first needed, and again only after a temporary failure.
 */
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Result } from '@stormglass/core';
import type { Python } from '@stormglass/node/python';
import type { Config } from '../../config/config.ts';
import { PACKAGES_FOLDER } from '../../data/folder-layout.ts';
import { InstalledPackages } from '@stormglass/node';

const RUNTIME = new URL('../../../../../packages/functions/src/python', import.meta.url);

export type LoadPython = () => Promise<Result<Python>>;

export function pythonLoaderOf({ python, dataDir, arePackagesOffline }: Config): LoadPython {
  let loading: ReturnType<LoadPython> | undefined;
  return () =>
    (loading ??= import('@stormglass/node/python').then(async ({ openPython }) => {
      const opened = await openPython({
        ...python,
        runtimePath: fileURLToPath(RUNTIME),
        dataDir,
        packagesFolder: join(dataDir, PACKAGES_FOLDER),
        isOffline: arePackagesOffline,
      });
      if (!opened.ok && opened.failure.type === 'unavailable') loading = undefined;
      return opened;
    }));
}

/** `undefined` if the machine cannot run Python functions. */
export async function detectPythonVersion(
  load: LoadPython | undefined,
): Promise<string | undefined> {
  const python = await load?.();
  return python?.ok === true ? python.value.version : undefined;
}

export const installedPackagesOf = ({ dataDir, arePackagesOffline }: Config): InstalledPackages =>
  new InstalledPackages(join(dataDir, PACKAGES_FOLDER), arePackagesOffline);
