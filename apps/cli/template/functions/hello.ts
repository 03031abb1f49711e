import { countVisit } from '../lib/visits.mjs';

// A function is named like its file. Its parameters are its arguments, and `cloud` has the keys.
export default async function hello(cloud: Cloud, name = 'world') {
  const visits = await countVisit(cloud, name);
  console.log(`${name} came by`);
  return `Hello, ${name}! This is visit ${visits}.`;
}
