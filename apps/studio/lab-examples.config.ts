// Provides the server's examples as modules `virtual:lab-example/<id>`, so the Lab has them without a server.
import type { Plugin } from 'vite';

const SOURCE = new URL('../server/src/spaces/examples/lab-examples.ts', import.meta.url);
const PREFIX = /^.?virtual:lab-example\//u;

export const labExamples: Plugin = {
  name: 'lab-examples',
  // Vitest resolves an id again that is already resolved.
  resolveId: { filter: { id: PREFIX }, handler: (id) => id.replace(/^\0?/u, '\0') },
  load: {
    filter: { id: PREFIX },
    async handler(id) {
      // Node imports the module in place, because it reads the files beside it.
      const { experiments } = await import(SOURCE.href);
      return `export const experiment = ${JSON.stringify(await experiments[id.replace(PREFIX, '')]())};`;
    },
  },
};
