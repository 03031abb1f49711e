/**
 * A class with a DAG that tests copy into other spaces.
 */
import { makeTestClass } from './test-class.ts';

export const VISIT = `export default async (cloud, who) => {
  await cloud.merge('visits', cloud.lattice.counter(1));
  await cloud.merge('guests', cloud.lattice.set([who]));
  return [await cloud.get(who), await cloud.get('room/' + who), await cloud.get('visits')];
}`;

export async function startWithHotel() {
  const server = await makeTestClass();
  const { owner } = server;
  await owner.send('PUT', '/spaces/class/functions/visit', { source: VISIT });
  await owner.send('PUT', '/spaces/class/dags/hotel', {
    nodes: [{ id: 'desk', function: 'visit' }],
  });
  for (const [key, value] of Object.entries({ ann: 'Ann', 'room/ann': 1, 'room/ben': 2, other: 0 }))
    await owner.send('PUT', `/spaces/class/keys/${key}`, { value });
  const { send, space } = await server.join('edit', 'Ann');
  const copy = (body: object, query = '') => send('POST', `/spaces/${space}/copies${query}`, body);
  return { ...server, send, space, copy };
}
