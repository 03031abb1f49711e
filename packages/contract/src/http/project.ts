/**
 * A function's `project`: how the folder that it comes from resolves its imports
 * (docs/guides/packages.md#projects).
 */
import * as z from 'zod';

const texts = z.record(z.string(), z.string());

const dottedName = z.string().regex(/^[\w$.]+$/u);

/** Files are named by their keys in `files`, and the source by the empty name. */
export const project = z.strictObject({
  /** By importing file: specifier → a relative path from the source's folder, or a package's specifier. */
  aliases: z.record(z.string(), texts).optional(),
  /** Specifier → why importing it is refused. Never kept. */
  refused: texts.optional(),
  /** The files that Node takes for ES modules by their name or by `"type": "module"`. */
  modules: z.array(z.string()).optional(),
  /**
   * By file with JSX: the package that has its `jsx-runtime`, or else the functions that its elements call.
   */
  jsx: z
    .record(
      z.string(),
      z.strictObject({
        importSource: z
          .string()
          .regex(/^[^'"\\\s]+$/u)
          .optional(),
        factory: dottedName.optional(),
        fragment: dottedName.optional(),
      }),
    )
    .optional(),
  /** Imported package → its id in `lock`. */
  packages: texts.optional(),
  /** By `NAME@VERSION`, with `#2` for another copy. `dependencies` has name → id. */
  lock: z
    .record(
      z.string(),
      z.strictObject({ integrity: z.string().optional(), dependencies: texts.optional() }),
    )
    .optional(),
});
export type Project = z.infer<typeof project>;
