/**
 * HTTP over a raw socket, for clients that share the cores with their server. A library's client costs
 * more for a request than a server does for a refusal.
 */
import { connect, type Socket } from 'node:net';

export function connectTo(url: string): Socket {
  const { hostname, port } = new URL(url);
  return connect(Number(port), hostname).setEncoding('latin1').setNoDelay(true);
}

/** @param headers further lines, each with its line break */
export function requestText(method: string, path: string, json?: string, headers = ''): string {
  const head = `${method} ${path} HTTP/1.1\r\nhost: 127.0.0.1\r\n${headers}`;
  if (json === undefined) return `${head}\r\n`;
  return `${head}content-type: application/json\r\ncontent-length: ${Buffer.byteLength(json)}\r\n\r\n${json}`;
}

/** Sends one request, and resolves with its whole response. Assumes `content-length`, and no pipelining. */
export const exchange = (socket: Socket, text: string): Promise<string> =>
  new Promise((done, fail) => {
    let answer = '';
    const stop = (): void => {
      socket.off('data', read).off('close', lose);
    };
    const read = (chunk: string): void => {
      answer += chunk;
      const head = answer.indexOf('\r\n\r\n');
      if (head < 0) return;
      const length = /content-length: (?<length>\d+)/iu.exec(answer)?.groups?.['length'];
      if (answer.length < head + 4 + Number(length ?? 0)) return;
      stop();
      done(answer);
    };
    const lose = (): void => {
      stop();
      fail(new Error('The server closed the connection before it had answered'));
    };
    socket.on('data', read).on('close', lose);
    socket.write(text);
  });
