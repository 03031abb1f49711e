/**
 * Where other machines reach a server that listens on all interfaces: `0.0.0.0` is no address to pass on.
 */
import { networkInterfaces } from 'node:os';

function externalAddresses(): readonly string[] {
  try {
    return Object.values(networkInterfaces())
      .flatMap((addresses) => addresses ?? [])
      .filter(({ internal, family }) => !internal && family === 'IPv4')
      .map(({ address }) => address);
  } catch {
    // Some sandboxes forbid the question.
    return [];
  }
}

export function networkUrls(url: string, addresses = externalAddresses): readonly string[] {
  const port = /^http:\/\/(?:0\.0\.0\.0|\[::\]):(?<port>\d+)$/u.exec(url)?.groups?.['port'];
  return port === undefined ? [] : addresses().map((address) => `http://${address}:${port}`);
}
