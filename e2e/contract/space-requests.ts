/** Requests shared by the tests of spaces. */
import * as sdk from '@stormglass/client';
import { ApiDriver } from '../drivers/api-driver.ts';

const SWAP = `export default async (cloud, key, value) => {
  const before = await cloud.get(key);
  await cloud.put(key, value);
  return before;
}`;

export async function newSpace(url: string, space: string): Promise<ApiDriver> {
  const api = new ApiDriver(url, space);
  await sdk.unwrap(sdk.putSpace(api.client, space));
  return api;
}

/** Gives the space one of each thing, called `name`, and returns a run that swaps the key. */
export async function fill(api: ApiDriver, name: string, value: string, source = SWAP) {
  await api.putFunction(name, `${source} // ${value}`, { files: { 'swap.js': SWAP } });
  await api.putDag(name, { nodes: [{ id: 'n', function: name }] });
  await sdk.unwrap(
    sdk.putTrigger(api.client, name, { dag: name, http: { method: 'GET', path: `/${name}` } }),
  );
  await sdk.unwrap(sdk.putOutboundHosts(api.client, [`${value}.example`]));
  await sdk.unwrap(sdk.putSecret(api.client, name, { value, hosts: [] }));
  await api.putKey(name, `old ${value}`);
  return api.invokeDag(name, { n: { key: name, value } }, { consistency: 'causal' });
}
