/**
 * The fields of functions, DAGs and triggers that were added since the last release. A machine that still
 * runs that release would drop them, so a cluster refuses them until its rolling upgrade has ended.
 */

/** From the body to the field, as `['http', 'stream']`. A list on the way stands for each of its entries. */
type FieldPath = readonly string[];

const unreleasedFields: readonly FieldPath[] = [];

function hasField(value: unknown, [name, ...below]: FieldPath): boolean {
  if (name === undefined) return value !== undefined;
  return [value]
    .flat()
    .some(
      (entry) =>
        typeof entry === 'object' && entry !== null && hasField(Reflect.get(entry, name), below),
    );
}

/** The path of the first unreleased field that this body has, as `http.stream`. */
export const unreleasedFieldOf = (body: object): string | undefined =>
  unreleasedFields.find((path) => hasField(body, path))?.join('.');
