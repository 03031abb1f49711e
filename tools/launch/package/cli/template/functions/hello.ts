// A function is named like its file. Its parameters are its arguments, and `cloud` has the keys.
export default async function hello(cloud: Cloud, name = 'world') {
  await cloud.merge(`visits:${name}`, cloud.lattice.counter(1));
  const visits = await cloud.get<number>(`visits:${name}`);
  console.log(`${name} came by`);
  return `Hello, ${name}! This is visit ${visits}.`;
}
