// The name of a new project, and how deploys tell folders without a project apart.
import { createHash, randomBytes } from 'node:crypto';
import { hostname } from 'node:os';
import { basename, resolve } from 'node:path';

/**
 * A name that npm takes.
 * @param {string} folder
 */
export function packageNameOf(folder) {
  const words = basename(resolve(folder))
    .toLowerCase()
    .match(/[a-z\d]+/gu);
  const name = words?.join('-') ?? 'functions';
  // A package cannot depend on one of its own name.
  return name === 'stormglass' ? 'stormglass-functions' : name;
}

/**
 * It has a random ending, since two people's folders may have one name.
 * @param {string} folder
 */
export const newProjectName = (folder) =>
  `${packageNameOf(folder)}-${randomBytes(3).toString('hex')}`;

/**
 * Tells the server which folder deploys, but not where it lies.
 * @param {string} folder
 */
export const folderIdOf = (folder) =>
  createHash('sha256')
    .update(`${hostname()}\n${resolve(folder)}`)
    .digest('hex')
    .slice(0, 16);
