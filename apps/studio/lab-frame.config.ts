// Builds lab-frame.html, the closed frame in which the Lab runs users' code. The file holds its scripts and
// its policy, so it needs no further request and is just as closed on any web server or on a disk.
import { createHash } from 'node:crypto';
import { fileURLToPath } from 'node:url';
import { build, type Plugin } from 'vite';

const FILE_NAME = 'lab-frame.html';

async function bundle(name: string): Promise<string> {
  const built = await build({
    configFile: false,
    logLevel: 'error',
    build: {
      write: false,
      target: 'es2024',
      rolldownOptions: {
        input: fileURLToPath(new URL(`src/base/backend/simulator/frame/${name}`, import.meta.url)),
        output: { format: 'iife', strict: true },
      },
    },
  });
  if (!('output' in built)) throw new Error(`The build of ${name} has no single output.`);
  return built.output[0].code;
}

async function buildFrame(): Promise<string> {
  const [script, worker] = await Promise.all([
    bundle('frame-main.ts'),
    bundle('simulator.worker.ts'),
  ]);
  // A worker from a blob inherits this policy.
  const policy = [
    "default-src 'none'",
    `script-src 'sha256-${createHash('sha256').update(script).digest('base64')}' 'unsafe-eval'`,
    'worker-src blob:',
    "base-uri 'none'",
    "form-action 'none'",
  ].join('; ');
  // Stacks that users see leave out the frames with this name.
  const workerJson = JSON.stringify(`${worker}\n//# sourceURL=stormglass:simulator`);
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta http-equiv="content-security-policy" content="${policy}">
<title>Closed frame of the Lab</title>
<script type="application/json" id="worker">${workerJson.replaceAll('<', String.raw`\u003c`)}</script>
<script>${script}</script>
</html>
`;
}

export const labFrame: Plugin = {
  name: 'lab-frame',
  async generateBundle() {
    this.emitFile({ type: 'asset', fileName: FILE_NAME, source: await buildFrame() });
  },
  configureServer({ middlewares }) {
    middlewares.use(`/${FILE_NAME}`, (_request, response, next) => {
      buildFrame().then((page) => response.setHeader('content-type', 'text/html').end(page), next);
    });
  },
};
