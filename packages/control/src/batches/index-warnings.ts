/**
 * Warns about an index declaration that does not order the existing keys.
 */
import { type DeclarationWarning, fieldOf, hasBrackets, type KeyIndex } from '@stormglass/core';
import type { ControlCluster } from '../ports/cluster.ts';

/** The number of keys that are read at each end of the prefix. */
const SAMPLE_SIZE = 50;

async function sampleUnder(
  { gateway }: Pick<ControlCluster, 'gateway'>,
  prefix: string,
): Promise<unknown[]> {
  const values = new Map<string, string | undefined>();
  for (const order of ['asc', 'desc'] as const) {
    const page = await gateway.query('query', { prefix, where: {}, order, limit: SAMPLE_SIZE });
    for (const { key, value } of page.ok ? page.value.rows : []) values.set(key, value);
  }
  return Array.from(values.values(), (text): unknown => JSON.parse(text ?? 'null'));
}

/** @param stored the space's index of that name, if it has one */
export async function warningsOfIndex(
  cluster: Pick<ControlCluster, 'gateway'>,
  index: KeyIndex,
  stored: KeyIndex | undefined,
): Promise<DeclarationWarning[]> {
  if (stored !== undefined) {
    const detail =
      'This index was built to treat the brackets in its fields as ' +
      'part of a name. To have them read as a path, delete the index and declare it again.';
    return hasBrackets(stored) && stored.readsBrackets !== true ? [{ detail }] : [];
  }
  const values = await sampleUnder(cluster, index.prefix);
  const keys =
    values.length < 2 * SAMPLE_SIZE ? 'No key' : `None of the first and last ${SAMPLE_SIZE} keys`;
  return (values.length === 0 ? [] : index.fields)
    .filter((field) => values.every((value) => fieldOf(value, field) === null))
    .map((field) => ({
      detail:
        `${keys} under ${JSON.stringify(index.prefix)} has a value at ${field}. Without that ` +
        'value, rows come in the order of their keys.',
    }));
}
