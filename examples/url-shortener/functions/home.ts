// GET /: the form, and the newest links with their clicks.
import { type Link, withClicks } from '../lib/links.ts';
import { homePage } from '../lib/pages.ts';
import { NO_REQUEST } from '../lib/request.ts';

export default async function home(cloud: Cloud, request = NO_REQUEST) {
  const newest = await cloud.list('newest/', { limit: 10 });
  const links = await cloud.get<Link>(newest.map((key) => `link/${key.split('/').at(-1)}`));
  return homePage(
    request,
    await withClicks(
      cloud,
      links.filter((link) => link !== undefined),
    ),
  );
}
