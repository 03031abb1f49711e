import { expect, test } from 'vitest';
import { browserAdvice } from './browser-advice.ts';

test.each<[string, object]>([
  ['groupBy', Map],
  ['union', Set.prototype],
  ['take', Iterator.prototype],
])('only a browser without %s gets the list of supported ones', (name, owner) => {
  const method = Object.getOwnPropertyDescriptor(owner, name)!;
  Reflect.deleteProperty(owner, name);
  const advice = browserAdvice();
  Object.defineProperty(owner, name, method);
  expect(advice).toContain('Firefox 131');
  expect(browserAdvice()).toBeUndefined();
});
