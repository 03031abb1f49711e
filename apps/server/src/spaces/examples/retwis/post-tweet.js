// A tweet costs two writes, however many people follow its author: readers collect it themselves.
//
// Its id begins with a Lamport time, later than the author's last tweet and than the one that it
// answers. So ids sort a reply after its original, without a counter that all authors share.
export default async function postTweet(user, text, replyTo = null, now = 1, cloud) {
  const ids = (await cloud.get(`tweets:${user}`)) ?? [];
  const time = Math.max(now, timeOf(ids.at(-1)) + 1, timeOf(replyTo) + 1);
  const id = `${String(time).padStart(7, '0')}-${user}`;
  await cloud.put(`tweet:${id}`, { id, user, text, replyTo });
  await cloud.put(`tweets:${user}`, [...ids, id].slice(-10));
  return id;
}

const timeOf = (id) => (id ? Number(id.split('-')[0]) : 0);
