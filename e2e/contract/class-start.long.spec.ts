/** The server as `npm run class` starts it, but on loopback. */
import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import * as sdk from '@stormglass/client';
import { expect, test } from '../fixtures/contract-fixture.ts';
import { ServerProcess } from '../drivers/server-process.ts';

test('a class gets a token and a link for its owner, and survives a kill', async () => {
  const server = await ServerProcess.start({ env: { STORMGLASS_CLASS: 'yes', HOST: '127.0.0.1' } });
  try {
    const ownerLink = () =>
      /Open this once to be the owner: (?<link>\S+)/u.exec(server.output)?.groups?.['link'] ?? '';
    await expect.poll(ownerLink).toContain(`${server.url}/join#`);
    const file = join(server.dataDir, 'token');
    const token = readFileSync(file, 'utf8').trim();
    expect(statSync(file).mode & 0o777).toBe(0o600);
    expect(server.output).not.toContain(token);
    const anonymous = sdk.createClient({ url: server.url });
    expect(await sdk.getPerson(anonymous)).toHaveProperty('problem.status', 401);
    expect(await sdk.signIn(anonymous, { secret: ownerLink() })).toHaveProperty(
      'value.role',
      'owner',
    );

    const owner = sdk.createClient({ url: server.url, token });
    expect(await sdk.unwrap(sdk.getClass(owner))).toEqual({
      isOpenToNetwork: false,
      isReached: false,
      addresses: [],
    });
    const { link } = await sdk.unwrap(sdk.createInvitation(owner, { role: 'follow' }));
    await sdk.signIn(anonymous, { secret: link, name: 'Tern' });
    const at = { lesson: { id: 'a-cache-hit', step: 2 } };
    const { number } = await sdk.unwrap(sdk.putLead(owner, at));
    await server.killEverything();
    await server.start();
    const lead = await sdk.unwrap(sdk.getLead(owner));
    expect(lead.at).toEqual(at);
    expect(lead.number).toBeGreaterThan(number);
    expect(await sdk.unwrap(sdk.listPeople(owner))).toMatchObject([{ name: 'Tern' }]);
    expect(await sdk.signIn(anonymous, { secret: ownerLink() })).toHaveProperty(
      'problem.status',
      401,
    );
  } finally {
    await server.dispose();
  }
});
