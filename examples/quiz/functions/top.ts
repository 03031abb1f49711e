// GET /top: the ten best players of all rooms, from an index on their counters.
export default async function top(cloud: Cloud) {
  const { rows } = await cloud.query<number>({ index: 'totals', order: 'desc', limit: 10 });
  return rows.map(({ key, value }) => [key.slice('total:'.length), value]);
}
