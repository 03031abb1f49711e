// Both readers follow the same people. The late one runs after the reply, and its session brings it
// the reply and its original. The early one gets them in the next run, once they have committed.
export default function showFeeds(late, early) {
  const unseen = late.filter(({ id }) => !early.some((tweet) => tweet.id === id));
  return {
    'only the late reader saw': unseen.map(lineOf).join(', '),
    late: late.map(lineOf),
    early: early.map(lineOf),
  };
}

const lineOf = ({ id, user, text, replyTo, original }) =>
  `#${Number(id.split('-')[0])} ${user}: ${text}${replyTo === null ? '' : ` (re: ${original ?? 'a missing tweet'})`}`;
