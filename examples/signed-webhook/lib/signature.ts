/** Takes the same time wherever the texts differ, so that a signature cannot be guessed letter by letter. */
function areEqual(expected: string, given: string) {
  let difference = expected.length ^ given.length;
  for (let at = 0; at < expected.length; at += 1)
    difference |= expected.charCodeAt(at) ^ given.charCodeAt(at);
  return difference === 0;
}

/** Whether the header is `sha256=` and the HMAC of the body. The server computes that, and keeps the key. */
export async function isSigned(cloud: Cloud, body: string, header = '') {
  return areEqual(`sha256=${await cloud.hmac('WEBHOOK_KEY', body)}`, header.toLowerCase());
}
