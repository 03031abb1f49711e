/**
 * The folders of the installation that a jailed process may read.
 */
import { fileURLToPath } from 'node:url';

export const CODE_PATHS = ['apps/server', 'packages', 'node_modules'].map((path) =>
  fileURLToPath(new URL(`../../../../../${path}`, import.meta.url)),
);
