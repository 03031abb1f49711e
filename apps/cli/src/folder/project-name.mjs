// The project that `init` names after its folder, and how deploys tell two such folders apart.
import { createHash } from 'node:crypto';
import { hostname } from 'node:os';
import { basename, resolve } from 'node:path';

/**
 * A name that npm takes, by which deploys tell this folder from others.
 * @param {string} folder
 */
export function projectNameOf(folder) {
  const words = basename(resolve(folder))
    .toLowerCase()
    .match(/[a-z\d]+/gu);
  const name = words?.join('-') ?? 'functions';
  // A package cannot depend on one of its own name.
  return name === 'stormglass' ? 'stormglass-functions' : name;
}

/**
 * Folders of one name are one project after `init`, though they may be two services. So the server learns
 * which of them deploys, but not where it lies. `undefined` if somebody has chosen the project's name.
 *
 * @param {string} folder
 * @param {string | undefined} project
 */
export const folderIdOf = (folder, project) =>
  project === projectNameOf(folder)
    ? createHash('sha256')
        .update(`${hostname()}\n${resolve(folder)}`)
        .digest('hex')
        .slice(0, 16)
    : undefined;
