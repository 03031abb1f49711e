/**
 * The additions of `npm run class` to a start: a token if there is none, and the owner's one-time link.
 */
import { join } from 'node:path';
import { networkAddresses } from '../class/network/network-addresses.ts';
import { isWildcard } from '../config/setting-texts.ts';
import { joinLink, linkSecretOf } from '../access/secrets.ts';
import { wslAdvice } from '../class/network/wsl.ts';
import type { Config } from '../config/config.ts';
import { readOrMakeToken, TOKEN_FILE } from '../data/token-file.ts';

/** @param importedToken becomes the token file if there is none */
export function prepareClass(config: Config, importedToken?: Uint8Array) {
  const ownerSecret = linkSecretOf();
  const tokenPlace =
    config.token === undefined ? join(config.dataDir, TOKEN_FILE) : 'STORMGLASS_TOKEN';
  const bannerOf = (url: string): readonly string[] => {
    const port = Number(url.split(':').at(-1));
    // The owner's cookie stays off the network wherever loopback can be used.
    const local = isWildcard(config.host) ? `http://127.0.0.1:${port}` : url;
    return [
      `Stormglass is ready at ${local}`,
      ...networkAddresses(config.host, port).map(
        (other) => `Your class reaches it at ${other.url}/join  ${other.network}`,
      ),
      ...wslAdvice(),
      '',
      `Open this once to be the owner: ${joinLink(local, ownerSecret)}`,
      '',
      `The link works for ten minutes. Later, sign in with the token in ${tokenPlace}`,
    ];
  };
  return {
    config: {
      ...config,
      token: config.token ?? readOrMakeToken(config.dataDir, importedToken),
      ownerSecret,
    },
    bannerOf,
  };
}
