/**
 * The checks of format 17, whose recording is a project in the edition 2027. It was deployed twice. The
 * second deploy has replaced the index `by-time` by `by-sku`, and `by-time` was then deleted.
 */
import { expect } from '@playwright/test';
import type { ApiDriver } from '../drivers/api-driver.ts';
import { read } from './history-requests.ts';

export async function keepsItsEdition(api: ApiDriver): Promise<void> {
  expect(await read(api, 'functions/plain')).toMatchObject({
    edition: 2027,
    annotations: 'ignore',
  });
  expect(await read(api, 'dags/quote')).toMatchObject({ edition: 2027 });
  expect(await read(api, 'triggers/quote')).toMatchObject({
    edition: 2027,
    open: ['price.page'],
    closed: ['price.cents'],
  });
  expect((await api.invokeFunction('skus')).result).toEqual(['order:2', 'order:1']);
  const { body } = await api.http.send('POST', '/api/v1/bundles/rollback?project=prices');
  expect(body).toMatchObject({ created: ['indexes/by-time'], updated: ['functions/skus'] });
  expect((await api.invokeFunction('skus')).result).toEqual(['order:1', 'order:2']);
}
