// The ten newest tweets of those whom a user follows, each reply with its original.
//
// Each of the four reads needs the answer of the one before. With a database those are four round
// trips; here the worker's cache answers them once it is warm.
// An edge into the port `after` only makes this function wait.
export default async function readFeed(user, after = null, cloud) {
  if (after !== null) cloud.log(user, 'reads after', after);
  const followees = (await cloud.get(`follows:${user}`)) ?? [];
  const lists = await cloud.get(followees.map((followee) => `tweets:${followee}`));
  const newest = lists
    .flatMap((ids) => ids ?? [])
    .toSorted()
    .slice(-10)
    .toReversed();
  const tweets = (await cloud.get(newest.map((id) => `tweet:${id}`))).filter(Boolean);

  const replies = tweets.filter((tweet) => tweet.replyTo !== null);
  const originals = await cloud.get(replies.map((reply) => `tweet:${reply.replyTo}`));
  for (const [index, reply] of replies.entries()) reply.original = originals[index]?.text ?? null;
  return tweets;
}
