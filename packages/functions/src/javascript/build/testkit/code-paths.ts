/**
 * The folders of the installation that a test's build may read.
 */
import { fileURLToPath } from 'node:url';

export const CODE_PATHS = ['packages', 'node_modules'].map((path) =>
  fileURLToPath(new URL(`../../../../../../${path}`, import.meta.url)),
);
