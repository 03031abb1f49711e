// Zod's schemas carry every method, so a bundler cannot drop the code behind those that nobody calls.
import type { Plugin } from 'vite';
import { blank } from './size.config.ts';

/** Methods that no page calls. Each keeps a kind of schema or the export as JSON Schema alive. */
const UNUSED_METHODS =
  `toJSONSchema and exactOptional prefault email url jwt emoji guid uuid uuidv4 uuidv6
  uuidv7 nanoid cuid cuid2 ulid base64 base64url xid ksuid ipv4 ipv6 cidrv4 cidrv6 e164 datetime date time
  duration slugify lowercase uppercase multipleOf step parseAsync encodeAsync decodeAsync safeEncode
  safeDecode safeEncodeAsync safeDecodeAsync validateAsync`.replaceAll(/\s+/gu, '|');

const UNUSED_CODE = [
  new RegExp(
    String.raw`^ {4}(?:async )?(?:${UNUSED_METHODS})(?:\(|: ).*\{\n(?: {8}.*\n)+ {4}\},$`,
    'gmu',
  ),
  /^ {4}inst\._zod\.processJSONSchema = .*;$/gmu,
  /^ {12}jsonSchema: \{[^}]*\},$/gmu,
  // Getters that describe a schema, such as `minLength`.
  /(?<=util\.derived\(\{\n)(?= {4}(?:format|minValue): )(?: {4}.*\n)+/gu,
  // The memoizer guards against cycles in the input, and JSON has none.
  /^ {4}_ensureDefaultMemoizer\(\);$/gmu,
  // The pages' policy forbids `eval`, so `$ZodObjectJIT` would only fall back on `$ZodObject`.
  /(?<=core\.\$ZodObject)JIT/gu,
];

/** Functions such as `z.url()` and `z.iso.date()` stay. */
const CALL = new RegExp(String.raw`(?<!\bz|\bz\.iso)\.(?:${UNUSED_METHODS})\(`, 'u');

/** Cuts the unused methods out of Zod, and fails the build if a file of schemas calls one. */
export const leanZod: Plugin = {
  name: 'lean-zod',
  apply: 'build',
  transform: {
    filter: { code: [/from ['"]zod['"]/u, 'processJSONSchema'] },
    handler(code, id) {
      if (id.endsWith('/zod/v4/classic/schemas.js')) {
        return {
          code: UNUSED_CODE.reduce((rest, part) => rest.replace(part, blank), code),
          map: null,
        };
      }
      const call = id.includes('/node_modules/') ? null : CALL.exec(code);
      if (call !== null) this.error(`${id} calls ${call[0]}), which lean-zod.config.ts cuts out.`);
      return null;
    },
  },
};
