/**
 * The URLs at which other machines reach a server that listens on all interfaces.
 */
import { networkInterfaces } from 'node:os';

function externalAddresses(): readonly string[] {
  try {
    return Object.values(networkInterfaces())
      .flatMap((addresses) => addresses ?? [])
      .filter(({ internal, family }) => !internal && family === 'IPv4')
      .map(({ address }) => address);
  } catch {
    // Some sandboxes forbid listing the interfaces.
    return [];
  }
}

export function networkUrls(url: string, addresses = externalAddresses): readonly string[] {
  const port = /^http:\/\/(?:0\.0\.0\.0|\[::\]):(?<port>\d+)$/u.exec(url)?.groups?.['port'];
  return port === undefined ? [] : addresses().map((address) => `http://${address}:${port}`);
}
