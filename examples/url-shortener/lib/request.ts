/** The value that a parameter called `request` gets at an HTTP endpoint. */
export interface HttpRequest {
  method: string;
  headers: Record<string, string | undefined>;
}

/** For a run that no endpoint has started, such as one of `stormglass invoke`. */
export const NO_REQUEST: HttpRequest = { method: 'GET', headers: {} };

export const wantsPage = ({ headers }: HttpRequest) =>
  headers.accept?.includes('text/html') === true;

/** The service's own address, also behind a proxy and in a space. */
export function homeOf({ headers }: HttpRequest) {
  const host = headers['x-forwarded-host'] ?? headers.host;
  const scheme = headers['x-forwarded-proto'] === 'https' ? 'https' : 'http';
  return `${host === undefined ? '' : `${scheme}://${host}`}${headers['x-forwarded-prefix'] ?? ''}`;
}
