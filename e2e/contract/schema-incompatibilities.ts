/**
 * Finds what one JSON Schema allows and another refuses, for the keywords that the server's answers use.
 */
export interface JsonSchema {
  readonly $ref?: string;
  readonly type?: string | readonly string[];
  readonly const?: unknown;
  readonly enum?: readonly unknown[];
  readonly oneOf?: readonly JsonSchema[];
  readonly anyOf?: readonly JsonSchema[];
  readonly items?: JsonSchema;
  readonly required?: readonly string[];
  readonly properties?: Readonly<Record<string, JsonSchema>>;
  readonly additionalProperties?: JsonSchema;
}

const branchesOf = (schema: JsonSchema) => schema.oneOf ?? schema.anyOf;
const valuesOf = (schema: JsonSchema) => ('const' in schema ? [schema.const] : schema.enum);
const typesOf = ({ type }: JsonSchema) => (type === undefined ? undefined : [type].flat());

/** The members of `sent` that `accepted` lacks. `undefined` stands for all there are. */
function surplus(sent: readonly unknown[] | undefined, accepted: readonly unknown[] | undefined) {
  if (accepted === undefined) return [];
  return (sent ?? ['anything']).filter((member) => !accepted.includes(member));
}

/** @param isWithheld whether a branch of a union is never sent to the reader */
export function incompatibilities(
  sent: JsonSchema,
  accepted: JsonSchema,
  path: string,
  isWithheld: (branch: JsonSchema) => boolean,
): readonly string[] {
  const sentBranches = branchesOf(sent)?.filter((branch) => !isWithheld(branch));
  if (sentBranches !== undefined) {
    return sentBranches.flatMap((branch) => incompatibilities(branch, accepted, path, isWithheld));
  }
  const tries = branchesOf(accepted)?.map((branch) =>
    incompatibilities(sent, branch, path, isWithheld),
  );
  if (tries !== undefined) {
    const [closest = []] = tries.toSorted((a, b) => a.length - b.length);
    return closest.slice(0, 1);
  }
  const inside = (name: string, part: JsonSchema | undefined, other: JsonSchema | undefined) =>
    part === undefined || other === undefined
      ? []
      : incompatibilities(part, other, `${path}.${name}`, isWithheld);
  const allowed = [
    ...surplus(typesOf(sent), typesOf(accepted)),
    ...surplus(valuesOf(sent), valuesOf(accepted)),
  ];
  return [
    ...allowed.map((value) => `${path} may be ${JSON.stringify(value)}`),
    ...(accepted.required ?? [])
      .filter((name) => sent.required?.includes(name) !== true)
      .map((name) => `${path} may lack ${name}`),
    ...inside('*', sent.items, accepted.items),
    ...inside('*', sent.additionalProperties, accepted.additionalProperties),
    ...Object.entries(accepted.properties ?? {}).flatMap(([name, schema]) =>
      inside(name, sent.properties?.[name], schema),
    ),
  ];
}
