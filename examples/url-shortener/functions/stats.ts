// GET /links/{code}: a link with its clicks, as a page or as JSON.
import { findLink, withClicks } from '../lib/links.ts';
import { linkPage, notFound } from '../lib/pages.ts';
import { NO_REQUEST, wantsPage } from '../lib/request.ts';

export default async function stats(code: string, cloud: Cloud, request = NO_REQUEST) {
  const link = await findLink(cloud, code);
  if (link === undefined) return notFound(request);
  const [counted] = await withClicks(cloud, [link]);
  return wantsPage(request) ? linkPage(request, counted) : counted;
}
