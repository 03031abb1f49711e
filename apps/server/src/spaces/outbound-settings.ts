/**
 * The hosts and secrets that the functions of a space may use. A space other than `main` also has the hosts
 * of `class`, so that the owner lists a service once for everybody.
 */
import { CLASS_SPACE } from '@stormglass/control';
import type { SpaceId } from '@stormglass/core';
import type { OutboundSettings } from '@stormglass/outbound';
import { ignoreRefusal } from '@stormglass/runtime';
import type { ServerSpaces } from './server-spaces.ts';

export async function loadOutboundSettings(
  spaces: ServerSpaces,
  id: SpaceId,
): Promise<OutboundSettings | undefined> {
  const space = spaces.findById(id);
  // A space in which a function runs has its services.
  const { outboundHosts, secrets } = space?.openedServices ?? {};
  if (outboundHosts === undefined || secrets === undefined) return undefined;
  const shared = space === spaces.main ? undefined : spaces.find(CLASS_SPACE);
  const ofClass = await shared?.use((services) => services.outboundHosts).catch(ignoreRefusal);
  return { hosts: ofClass === undefined ? [outboundHosts] : [outboundHosts, ofClass], secrets };
}

/** The lists of hosts that are loaded. A request of the space has loaded all that concern it. */
export function loadedHostsOf(spaces: ServerSpaces, id: SpaceId): OutboundSettings['hosts'] {
  const space = spaces.findById(id);
  const shared = space === spaces.main ? undefined : spaces.find(CLASS_SPACE);
  return [space, shared].flatMap((one) => one?.openedServices?.outboundHosts ?? []);
}
