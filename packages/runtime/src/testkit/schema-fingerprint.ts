/**
 * Hashes schemas, so that a test notices a change that needs a new version.
 */
import * as z from 'zod';
import { createHash } from 'node:crypto';

/** JSON Schema cannot express maps and sets, so the schemas of their entries are added to it. */
function jsonSchemaOf(schema: z.core.$ZodType): unknown {
  return z.toJSONSchema(schema, {
    io: 'input',
    unrepresentable: 'any',
    override: ({ zodSchema, jsonSchema }) => {
      if (zodSchema instanceof z.ZodMap) {
        jsonSchema['map'] = [zodSchema.keyType, zodSchema.valueType].map(entrySchemaOf);
      } else if (zodSchema instanceof z.ZodSet) {
        jsonSchema['set'] = entrySchemaOf(zodSchema.def.valueType);
      }
    },
  });
}

const visiting = new Set<z.core.$ZodType>();

function entrySchemaOf(schema: z.core.$ZodType): unknown {
  if (visiting.has(schema)) return 'recursive';
  visiting.add(schema);
  const json = jsonSchemaOf(schema);
  visiting.delete(schema);
  return json;
}

export const fingerprintOf = (schemas: readonly z.core.$ZodType[]): string =>
  createHash('sha256')
    .update(JSON.stringify(schemas.map(jsonSchemaOf)))
    .digest('hex')
    .slice(0, 8);
