/**
 * Builds the publishable `@stormglass/client` into `packages/client/dist`. The workspace packages that it
 * depends on are private, so their code is bundled and their declarations are copied in.
 */
import { execFileSync } from 'node:child_process';
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { build } from 'vite';
import { projectRoot } from '../launch/toolchain.mjs';

const packages = join(projectRoot, 'packages');
const source = join(packages, 'client');
const target = join(source, 'dist');
const WORKSPACE_SPECIFIER = /(?<=(?:from |import\()['"])(?:\.|@stormglass\/)[^'"]+/gu;

async function bundleCode(): Promise<void> {
  await build({
    root: source,
    configFile: false,
    logLevel: 'warn',
    build: {
      target: 'es2023',
      minify: false,
      lib: { entry: 'src/index.ts', formats: ['es'], fileName: 'index' },
      rolldownOptions: { external: ['zod'], treeshake: { moduleSideEffects: false } },
    },
  });
}

/** Copies the declarations that the entry point reaches, and makes their imports relative. */
function copyDeclarations(): void {
  execFileSync(join(projectRoot, 'node_modules/.bin/tsc'), ['-b', source], { stdio: 'inherit' });
  // Each entry is `<package>/<path below src>`. The loop also visits the entries that it adds.
  const modules = new Set(['client/index']);
  for (const module of modules) {
    const emitted = join(packages, `${module.replace('/', '/.cache/types/src/')}.d.ts`);
    const text = readFileSync(emitted, 'utf8').replaceAll(WORKSPACE_SPECIFIER, (specifier) => {
      const imported = specifier.startsWith('.')
        ? join(dirname(module), specifier.replace(/\.[jt]s$/u, ''))
        : `${specifier.replace('@stormglass/', '')}/index`;
      modules.add(imported);
      return `./${relative(dirname(module), imported)}.js`;
    });
    const copy = join(target, `types/${module}.d.ts`);
    mkdirSync(dirname(copy), { recursive: true });
    writeFileSync(copy, text);
  }
}

const manifestIn = (folder: string): Record<string, string> =>
  JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));

function writeManifest(): void {
  const { name, version, description, license } = manifestIn(source);
  const zod = manifestIn(join(packages, 'contract/node_modules/zod'));
  const manifest = {
    name,
    version,
    description,
    license,
    type: 'module',
    sideEffects: false,
    exports: { '.': { types: './types/client/index.d.ts', default: './index.js' } },
    dependencies: { zod: `^${zod['version']}` },
    engines: { node: '>=20' },
    publishConfig: { access: 'public' },
  };
  writeFileSync(join(target, 'package.json'), `${JSON.stringify(manifest, undefined, 2)}\n`);
}

await bundleCode();
copyDeclarations();
writeManifest();
copyFileSync(join(source, 'README.md'), join(target, 'README.md'));
copyFileSync(join(projectRoot, 'LICENSE'), join(target, 'LICENSE'));
