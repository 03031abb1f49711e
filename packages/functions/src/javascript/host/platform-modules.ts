/**
 * The modules of other platforms in whose place an artifact has a file of `platforms`.
 */
import { DENO_SERVER, DENO_SERVES } from '../source/platform-globals.ts';
import { LIBRARIES } from '../source/registrations.ts';

export interface PlatformModule {
  /** The file's name. */
  readonly form: string;
  /** Absent if any name may be imported. */
  readonly names?: readonly string[];
}

const OF_NEXT: ReadonlyMap<string, readonly string[]> = new Map([
  ['next/server', ['NextRequest', 'NextResponse', 'after', 'connection']],
  ['next/headers', ['cookies', 'headers']],
]);
const DENO_TYPES = /^(?:jsr|https):.*\.d\.ts$/u;

export function platformModuleOf(specifier: string): PlatformModule | undefined {
  const form = LIBRARIES.get(specifier);
  if (form !== undefined) return { form };
  const names = OF_NEXT.get(specifier.replace(/\.js$/u, ''));
  if (names !== undefined) return { form: 'next', names };
  if (DENO_SERVER.test(specifier)) return { form: 'fetch-listener', names: DENO_SERVES };
  // A file of types is imported only for the editor, so any module can take its place.
  return DENO_TYPES.test(specifier) ? { form: 'fetch-listener', names: [] } : undefined;
}

/** Why a module that exists only on its own platform cannot be imported. */
export function checkPlatformModule(specifier: string): string | undefined {
  if (specifier.startsWith('cloudflare:'))
    return `${specifier} is a module of Cloudflare's own runtime. Export an object with \`fetch(request, env, context)\`, and keep data with cloud.`;
  if (/^next\/(?:cache|navigation|og)$/u.test(specifier))
    return (
      `${specifier} needs the server of Next.js. The available modules are ` +
      `${[...OF_NEXT.keys()].join(' and ')}.`
    );
  return /^(?:jsr|https?|npm):/u.test(specifier)
    ? `${specifier} cannot be imported: packages come from npm only. Import one by its name, or as npm:name@1.2.3.`
    : undefined;
}
