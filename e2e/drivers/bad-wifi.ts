/** A TCP proxy whose outages are silent: it closes nothing, and no connection survives one. */
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';

export async function startBadWifi(serverPort: number) {
  const sockets = new Set<Socket>();
  const browsers: Socket[] = [];
  let isOn = true;
  let refusesWebSockets = false;
  const keep = (socket: Socket) => {
    sockets.add(socket);
    return socket.on('error', () => socket.destroy());
  };
  const proxy = createServer((browser) => {
    browsers.push(keep(browser));
    if (isOn) browser.pipe(keep(connect(serverPort, '127.0.0.1'))).pipe(browser);
    else browser.resume();
    browser.prependListener('data', (bytes) => {
      if (refusesWebSockets && /^upgrade: websocket/imu.test(bytes.toString('latin1')))
        browser.destroy();
    });
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  return {
    port: (proxy.address() as AddressInfo).port,
    /** All bytes that browsers have received, including headers and frames. */
    downloadedBytes: () => browsers.reduce((sum, { bytesWritten }) => sum + bytesWritten, 0),
    /** Like a filtering proxy. Sockets that are open stay so. */
    refuseWebSockets(isRefusing: boolean) {
      refusesWebSockets = isRefusing;
    },
    turnOff() {
      isOn = false;
      for (const socket of sockets) socket.unpipe().resume();
    },
    turnOn() {
      isOn = true;
      // Like a router that has forgotten them, it resets old connections only when they are used.
      for (const socket of sockets) socket.on('data', () => socket.destroy());
    },
    close() {
      proxy.close();
      for (const socket of sockets) socket.destroy();
    },
  };
}
