/**
 * A tiny npm registry on loopback.
 */
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished, vi } from 'vitest';
import { portOf } from '../startup/serve.ts';

interface Release {
  readonly manifest: { readonly name: string; readonly version: string };
  readonly tarball: Buffer;
}

/** npm asks this registry until the current test ends. */
export async function startTestRegistry() {
  const folder = mkdtempSync(join(tmpdir(), 'registry-test-'));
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
  vi.stubEnv('npm_config_registry', url);
  vi.stubEnv('npm_config_cache', join(folder, 'npm-cache'));
  vi.stubEnv('npm_config_noproxy', '127.0.0.1');
  const close = (): void => {
    server.close();
    server.closeAllConnections();
  };
  onTestFinished(() => {
    vi.unstubAllEnvs();
    close();
    rmSync(folder, { recursive: true });
  });
  return {
    requests,
    /** A temporary folder that the test may use too. */
    scratch: folder,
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
    close,
  };
}
