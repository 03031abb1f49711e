// The total includes this run's like. One that another replica has just taken may still be on its way.
export default async (photo, cloud) => await cloud.get(`likes:${photo}`);
