/**
 * Bundles the Lab's engine into one module, which an isolate can run.
 */
import { fileURLToPath } from 'node:url';
import { rolldown } from 'rolldown';

export async function bundleLab(): Promise<string> {
  await using build = await rolldown({
    input: fileURLToPath(new URL('isolated/isolated-lab.ts', import.meta.url)),
    platform: 'browser',
    tsconfig: false,
    logLevel: 'silent',
    transform: { define: { 'process.env.NODE_ENV': '"production"' } },
  });
  const { output } = await build.generate({ codeSplitting: false, comments: false });
  return output[0].code;
}
