/**
 * Advice for users whose function uses a global that exists only on other platforms.
 */
import { cloudMembers, isMethod } from '@stormglass/core';
import { FILES, insteadOfModule } from './node-modules.ts';

const methods = Object.entries(cloudMembers).flatMap(([name, member]) =>
  isMethod(member) ? [name] : [],
);

const PAGE = 'This runs on a server, where there is no page. Return what the page should show.';
const STORAGE = 'Use cloud.put and cloud.get: their values are stored durably.';
const REQUIRE = "Import a package or a file with a literal name: import { z } from 'zod'.";
const EXPORTS = 'A source with `export` is an ES module. Use `export` throughout, or not at all.';
const BYTES = 'Use Uint8Array with TextEncoder, TextDecoder, atob and btoa.';
const CLOUD = `cloud has ${methods.slice(0, -1).join(', ')} and ${methods.at(-1)}.`;
const LIMITS = 'It is switched off for functions: it would bypass their limits.';
const CRYPTO =
  "The global crypto is the Web Crypto API. For Node's crypto: import crypto from 'node:crypto'.";
const RUNTIME =
  'This is neither Deno nor Bun. Only their serve and env, and the web standard APIs, are ' +
  'available.';

export const insteadOf: ReadonlyMap<string, string> = new Map([
  ['process', 'Save the function again to get process.env.'],
  ['fs', FILES],
  ['__dirname', FILES],
  ['__filename', FILES],
  ['window', PAGE],
  ['document', PAGE],
  ['alert', PAGE],
  ['location', PAGE],
  ['requestAnimationFrame', 'Nothing is drawn here. Use setTimeout or cloud.sleep to wait.'],
  ['localStorage', STORAGE],
  ['sessionStorage', STORAGE],
  ['require', REQUIRE],
  ['module', EXPORTS],
  ['exports', EXPORTS],
  ['XMLHttpRequest', 'Use fetch.'],
  ['WebSocket', 'A function ends once it has answered. The live stream is at /api/v1/events.'],
  ['Buffer', `Only a function that is saved on a server has it. ${BYTES}`],
  ['global', 'Use globalThis.'],
  ['WebAssembly', LIMITS],
  ['SharedArrayBuffer', LIMITS],
  ['Atomics', LIMITS],
  ['Worker', LIMITS],
  ['WeakRef', LIMITS],
  ['FinalizationRegistry', LIMITS],
  ['Deno', RUNTIME],
  ['Bun', RUNTIME],
  ['caches', 'Keep the response in a key that expires: cloud.put(key, text, { ttlMs }).'],
  ['HTMLRewriter', 'Change the text of the page, or import a package that parses HTML.'],
  ['WebSocketPair', 'A function ends once it has answered.'],
  ['EventSource', 'Use fetch.'],
  ['BroadcastChannel', 'Use cloud.send, or a key.'],
  ['FileReader', 'A Blob has text() and bytes().'],
  ['FixedLengthStream', 'Use TransformStream.'],
  ['IdentityTransformStream', 'Use TransformStream.'],
  ['scheduler', 'Use cloud.sleep to wait.'],
  ['EdgeRuntime', 'Use the waitUntil of the context.'],
  ['cloud', 'Name it as a parameter of the function: (x, cloud) => …'],
]);

/** By the error's name, the message that it has for a missing global. */
const missingNamePatterns: ReadonlyMap<string, RegExp> = new Map([
  ['ReferenceError', /^([\w$]+) is not defined$/u],
  ['TypeError', /^globalThis\.([\w$]+) is not a (?:function|constructor)$/u],
]);

function explainModule(specifier: string, inPackage: () => string | undefined): string {
  if (!specifier.startsWith('.'))
    return (
      `${insteadOfModule(specifier)} A package is bundled only if it is imported with a ` +
      'literal name.'
    );
  const name = inPackage();
  return name === undefined
    ? 'Send it in `files`, and import it with a literal name.'
    : `The package ${name} cannot be bundled, since it loads files by computed names. Use ` +
        'another package, or `fetch`.';
}

/**
 * Appends advice to the message if the error is about a known missing name.
 * @param inPackage gives the package whose code has thrown, if it is one
 */
export function explainMissing(
  name: string,
  message: string,
  inPackage: () => string | undefined,
): string {
  if (name === 'TypeError' && /^cloud\.\w+ is not a function$/u.test(message))
    return `${message}. ${CLOUD}`;
  if (name === 'TypeError' && /^crypto\.\w+ is not a function$/u.test(message))
    return `${message}. ${CRYPTO}`;
  if (name === 'TypeError' && /\bsubtle\.\w+ is not a function$/u.test(message))
    return `${message}. The Lab has only digest, and a server has the standard's methods.`;
  const module = /^Cannot find module '(.*)'$/u.exec(message)?.[1];
  if (module !== undefined) return `${message}. ${explainModule(module, inPackage)}`;
  const missing = missingNamePatterns.get(name)?.exec(message)?.[1] ?? '';
  const instead = insteadOf.get(missing);
  return instead === undefined ? message : `${message}. ${instead}`;
}
