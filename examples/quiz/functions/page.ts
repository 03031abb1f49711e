// GET /: the page of the quiz.
import html from '../lib/page.html';

export default function page() {
  return { statusCode: 200, headers: { 'content-type': 'text/html; charset=utf-8' }, body: html };
}
