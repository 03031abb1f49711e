import { fileURLToPath } from 'node:url';

/** The code that worker-fixture.ts loads. */
export const FIXTURE_JAIL = {
  codePaths: ['packages', 'node_modules'].map((path) =>
    fileURLToPath(new URL(`../../../../${path}`, import.meta.url)),
  ),
};
