// GET /{code}: counts the click, and redirects.
import { findLink } from '../lib/links.ts';
import { notFound } from '../lib/pages.ts';
import { NO_REQUEST } from '../lib/request.ts';

export default async function follow(code: string, cloud: Cloud, request = NO_REQUEST) {
  const link = await findLink(cloud, code);
  if (link === undefined) return notFound(request);
  // A counter loses no click, however many come concurrently.
  if (request.method === 'GET') await cloud.merge(`clicks/${code}`, cloud.lattice.counter(1));
  // A browser would remember a 301, and its later clicks would not count.
  return { statusCode: 302, headers: { location: link.url, 'cache-control': 'no-store' } };
}
