import { unsignedPlaceholderOf } from '@stormglass/core';
import { expect, test } from 'vitest';
import { placeholderRefusal } from './placeholder-refusal.ts';

test.each(['K', 'KE', 'KEY', 'MY_K-'])('the placeholder of %s is found in a key', (name) => {
  const text = unsignedPlaceholderOf(undefined, name);
  for (const key of [text, Buffer.from(`AWS4${text}`), Buffer.from(text, 'base64')])
    expect(placeholderRefusal(key)).toContain(`secret set ${name} --readable`);
  expect(placeholderRefusal(Buffer.from(`secret-${name}`))).toBeUndefined();
});
