import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import * as z from 'zod';
import { linkFrame } from './link-frame.ts';
import { PROTOCOL_VERSION, protocolMismatch } from './protocol-version.ts';
import { threadReport } from './thread-report.ts';

/**
 * The hash of each version's schemas. When the schemas change, raise `PROTOCOL_VERSION`, describe the
 * change in its history, and add a line here. Never change the line of a released version.
 */
const fingerprints: Readonly<Record<number, string>> = {
  10: '3e94eae6',
};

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

test('the schemas between processes are those of this protocol version', () => {
  const schemas = JSON.stringify([jsonSchemaOf(linkFrame), jsonSchemaOf(threadReport)]);
  const fingerprint = createHash('sha256').update(schemas).digest('hex').slice(0, 8);
  expect(fingerprint).toBe(fingerprints[PROTOCOL_VERSION]);
  expect(Math.max(...Object.keys(fingerprints).map(Number))).toBe(PROTOCOL_VERSION);
});

test('a peer is refused if its version is too old or newer than this one', () => {
  expect(protocolMismatch(PROTOCOL_VERSION)).toBeUndefined();
  expect(protocolMismatch(9)).toContain('not 9');
  expect(protocolMismatch(PROTOCOL_VERSION + 1)).toBeDefined();
});
