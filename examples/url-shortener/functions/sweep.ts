// Every hour: deletes the counters of links that have expired. A counter cannot expire by itself.

const PAGE_SIZE = 1_000;

export default async function sweep(cloud: Cloud) {
  // One page a run, so that a run stays short however many links there are.
  const after = await cloud.get<string>('swept-until');
  const counters = await cloud.list('clicks/', { after, limit: PAGE_SIZE });
  const links = await cloud.get(counters.map((key) => key.replace('clicks/', 'link/')));
  const orphans = counters.filter((_key, at) => links[at] === undefined);
  for (const key of orphans) await cloud.delete(key);
  if (counters.length === PAGE_SIZE) await cloud.put('swept-until', counters.at(-1));
  else await cloud.delete('swept-until');
  return { deleted: orphans.length };
}
