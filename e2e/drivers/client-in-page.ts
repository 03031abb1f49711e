/** Serves a page that can `import('@stormglass/client')`, from the sources and without a bundler. */
import { readFileSync } from 'node:fs';
import type { RequestListener } from 'node:http';
import { stripTypeScriptTypes } from 'node:module';

const PACKAGES = new URL('../../packages/', import.meta.url);
const imports = {
  '@stormglass/client': '/client/src/index.ts',
  '@stormglass/contract': '/contract/src/index.ts',
  '@stormglass/core': '/core/src/index.ts',
  zod: '/contract/node_modules/zod/index.js',
};

export const servePageWithClient: RequestListener = ({ url = '' }, response) => {
  if (!/\.[jt]s$/u.test(url)) {
    response.setHeader('content-type', 'text/html');
    response.end(`<!doctype html><script type="importmap">${JSON.stringify({ imports })}</script>`);
    return;
  }
  const source = readFileSync(new URL(`.${url}`, PACKAGES), 'utf8');
  response.setHeader('content-type', 'text/javascript; charset=utf-8');
  response.end(url.endsWith('.ts') ? stripTypeScriptTypes(source) : source);
};
