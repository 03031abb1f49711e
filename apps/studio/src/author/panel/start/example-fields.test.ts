import { expect, test } from 'vitest';
import { requestIn } from '../../example/request-example.ts';
import { fieldsOfRequest, undroppedNameOf } from './example-fields.ts';

test.each([
  ['', 'request.body.id'],
  ['request.body.total', 'request.body.id'],
  ['request.body.id', undefined],
])('runs named by id, with repeats told by %j, are offered %j', (key, offered) => {
  const request = requestIn('{"body": {"id": 7, "total": 40}}');
  const [name] = fieldsOfRequest(request, 'request.request');
  expect(undroppedNameOf(request, name, key)?.path).toBe(offered);
  expect(undroppedNameOf(request, undefined, key)).toBeUndefined();
});
