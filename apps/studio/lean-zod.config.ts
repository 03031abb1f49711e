// Plugins that leave out the parts of zod that the lessons' engine does not use. A bundler cannot find them
// itself, because every schema reaches all of zod through its methods.
import { type Plugin, Visitor } from 'vite';
import { OUR_PACKAGES } from './size.config.ts';

/**
 * Every zod schema brings along its conversion to JSON Schema, its messages in English, and a guard against
 * data that refers to itself. The lessons' engine parses only its own JSON, and needs none of them.
 */
const withoutModules: Plugin = {
  name: 'zod-without-modules',
  transform: {
    filter: {
      id: /\/zod\/v4\/(?:core\/(?:to-json-schema|json-schema-processors|memoizer)|locales\/en)\.js$/u,
    },
    handler: (code) =>
      Array.from(
        code.matchAll(
          /^export (?:default function|(?:const|function|class|\{ \w+ as) ([\w$]+))/gmu,
        ),
        ([, name]) => `export ${name === undefined ? 'default function' : `function ${name}`}() {}`,
      ).join('\n'),
  },
};

const SCHEMAS = /\/zod\/v4\/classic\/schemas\.js$/u;

/** Methods of schemas that the engine never calls. Most of them check what users send to the API. */
const UNUSED_METHODS = [
  'email url jwt emoji guid uuid uuidv4 uuidv6 uuidv7 nanoid cuid cuid2 ulid xid ksuid e164',
  'base64 base64url ipv4 ipv6 cidrv4 cidrv6 datetime date time duration',
  'regex lowercase uppercase slugify length nonempty',
  'gt gte lt lte int safe positive nonnegative negative nonpositive multipleOf step',
  'keyof catchall passthrough loose strict safeExtend pick omit exactPartial required',
  'and superRefine exactOptional nonoptional prefault',
  'parseAsync safeParseAsync validateAsync encodeAsync decodeAsync',
  'safeEncode safeDecode safeEncodeAsync safeDecodeAsync',
].flatMap((line) => line.split(' '));

const names = UNUSED_METHODS.join('|');
/** zod writes a method as a member of an object, indented by four spaces. */
const DEFINITION = new RegExp(
  String.raw`^ {4}(?:async )?(?:${names})(?:: (?:async )?function \w+)?\(.*\{\n(?: {8}.*\n)+ {4}\},\n`,
  'gmu',
);
const CALL = new RegExp(String.raw`\.(${names})\(`, 'u');

/** Fails the build if the code that stays in the bundle calls a method of one of these names. */
const withoutMethods: Plugin = {
  name: 'zod-without-methods',
  transform: {
    filter: { id: SCHEMAS },
    handler: (code) => code.replaceAll(DEFINITION, ''),
  },
  renderChunk(_code, { modules }) {
    for (const [id, { code }] of Object.entries(modules)) {
      // Neither zod's core nor ours calls a schema's methods, but both use some of these names.
      if (id.includes('/zod/v4/core/') || id.includes('/packages/core/')) continue;
      const name = CALL.exec(code ?? '')?.[1];
      if (name !== undefined)
        this.error(`${id} calls ${name}(). Remove it from UNUSED_METHODS in lean-zod.config.ts.`);
    }
  },
};

/** zod compiles the parser of an object where `eval` is allowed, which the page's policy forbids. */
const withoutCompiler: Plugin = {
  name: 'zod-without-compiler',
  transform: {
    filter: { id: SCHEMAS },
    handler: (code) => code.replace('$ZodObjectJIT.init', () => '$ZodObject.init'),
  },
};

/** Methods that derive one schema from another, and whose names only zod uses in our packages. */
const DERIVING_METHODS = new Set([
  'optional',
  'nullable',
  'readonly',
  'extend',
  'partial',
  'refine',
]);

/** A bundler keeps a call like `version.optional()` for its possible effects, and so its whole schema. */
const pureSchemas: Plugin = {
  name: 'pure-schemas',
  transform: {
    filter: { id: OUR_PACKAGES, code: [...DERIVING_METHODS].map((name) => `.${name}(`) },
    handler(code) {
      const insertions: { readonly at: number; readonly text: string }[] = [];
      new Visitor({
        CallExpression({ callee, start, end }) {
          if (callee.type !== 'MemberExpression' || callee.property.type !== 'Identifier') return;
          if (!DERIVING_METHODS.has(callee.property.name)) return;
          insertions.push({ at: start, text: '(/* @__PURE__ */ ' }, { at: end, text: ')' });
        },
      }).visit(this.parse(code));
      return insertions
        .toSorted((one, other) => other.at - one.at)
        .reduce((marked, { at, text }) => marked.slice(0, at) + text + marked.slice(at), code);
    },
  },
};

export const leanZod = [withoutModules, withoutMethods, withoutCompiler, pureSchemas];
