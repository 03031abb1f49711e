/**
 * The functions of the studio's examples that the benches run.
 */
import { readFile } from 'node:fs/promises';

const EXAMPLES = new URL('../../../../apps/server/src/spaces/examples/', import.meta.url);

export const exampleFiles = {
  postTweet: new URL('retwis/post-tweet.js', EXAMPLES),
  readFeed: new URL('retwis/read-feed.js', EXAMPLES),
  pushSum: new URL('gossip/push-sum.js', EXAMPLES),
};

export const exampleSource = (name: keyof typeof exampleFiles): Promise<string> =>
  readFile(exampleFiles[name], 'utf8');
