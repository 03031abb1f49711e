import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { browserAdvice } from './browser-advice.ts';

const VERSIONS = /(?:Edge|Firefox|Safari) \d+(?:\.\d+)?/gu;
const INSTALL_PAGE = readFileSync(
  new URL('../../../../../docs/start/install.md', import.meta.url),
  'utf8',
);

test.each<[string, object]>([
  ['groupBy', Map],
  ['union', Set.prototype],
  ['take', Iterator.prototype],
])('only a browser without %s gets the list of supported ones', (name, owner) => {
  const method = Object.getOwnPropertyDescriptor(owner, name)!;
  Reflect.deleteProperty(owner, name);
  const advice = browserAdvice();
  Object.defineProperty(owner, name, method);
  expect(advice?.match(VERSIONS)).toEqual(INSTALL_PAGE.match(VERSIONS)?.slice(0, 3));
  expect(browserAdvice()).toBeUndefined();
});
