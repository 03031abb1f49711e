/**
 * A tiny npm registry on loopback.
 */
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { portOf } from '../startup/serve.ts';

interface Release {
  readonly manifest: { readonly name: string; readonly version: string };
  readonly tarball: Buffer;
}

/** @param folder for temporary files, which the caller removes */
export async function startTestRegistry(folder: string) {
  const releases: Release[] = [];
  /** The decoded paths that were asked for. */
  const requests: string[] = [];
  const server = createServer((request, response) => {
    const path = decodeURIComponent(request.url ?? '').slice(1);
    requests.push(path);
    const tarball = releases[Number(/^-\/(\d+)\.tgz$/u.exec(path)?.[1])]?.tarball;
    const versions = releases.flatMap(({ manifest }, index) =>
      manifest.name === path
        ? [[manifest.version, { ...manifest, dist: { tarball: `${url}-/${index}.tgz` } }] as const]
        : [],
    );
    const latest = versions.at(-1)?.[0];
    response.writeHead((tarball ?? latest) === undefined ? 404 : 200, {
      'cache-control': 'no-store',
    });
    response.end(
      tarball ??
        JSON.stringify({
          name: path,
          'dist-tags': { latest },
          versions: Object.fromEntries(versions),
        }),
    );
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const url = `http://127.0.0.1:${portOf(server)}/`;
  return {
    requests,
    /** The variables that point npm here. */
    environment: {
      npm_config_registry: url,
      npm_config_cache: join(folder, 'npm-cache'),
      npm_config_noproxy: '127.0.0.1',
    },
    publish: (manifest: Release['manifest'] & Record<string, unknown>, code: string): void => {
      const work = mkdtempSync(join(folder, 'release-'));
      mkdirSync(join(work, 'package'));
      writeFileSync(join(work, 'package/package.json'), JSON.stringify(manifest));
      writeFileSync(join(work, 'package/index.js'), code);
      releases.push({ manifest, tarball: execFileSync('tar', ['-cz', 'package'], { cwd: work }) });
    },
    /** Publishes an installed package that has no dependencies. */
    publishFolder: (installed: string): void => {
      const work = mkdtempSync(join(folder, 'release-'));
      // The installed files are hard links, which npm would leave out.
      cpSync(installed, join(work, 'package'), { recursive: true });
      const manifest = JSON.parse(readFileSync(join(installed, 'package.json'), 'utf8'));
      const tarball = execFileSync('tar', ['-cz', 'package'], { cwd: work, maxBuffer: 2 ** 26 });
      releases.push({ manifest, tarball });
    },
    close: (): void => {
      server.close();
      server.closeAllConnections();
    },
  };
}
