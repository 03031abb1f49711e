// A merge says "one more" and not "now it is eleven", so any replica can take it without asking the others.
export default async (photo, cloud) => {
  await cloud.merge(`likes:${photo}`, cloud.lattice.counter(1));
  return photo;
};
