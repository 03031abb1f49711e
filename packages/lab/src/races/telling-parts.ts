/** Shortens the objects in a play to the fields that change, because a story has room for little. Pure. */
import type { PlayResult, Witness } from '@stormglass/contract/lab';
import { canonicalJson } from '@stormglass/core';

const fieldsOf = (value: unknown): Map<string, unknown> | undefined =>
  typeof value === 'object' && value !== null && !Array.isArray(value)
    ? new Map(Object.entries(value))
    : undefined;

/** The names of the fields in which the objects among the values differ. */
function changingFields(values: readonly unknown[]): string[] {
  const objects = values.flatMap((value) => fieldsOf(value) ?? []);
  return [...new Set(objects.flatMap((fields) => [...fields.keys()]))].filter(
    (name) => new Set(objects.map((fields) => canonicalJson([fields.get(name)]))).size > 1,
  );
}

export function withTellingParts(
  play: PlayResult,
  witnesses: readonly Witness[],
): readonly [PlayResult, Witness[]] {
  // The operand of a merge is a part already.
  const isWhole = ({ operation }: { readonly operation?: string }) => operation !== 'merge';
  const changing = new Map(
    [
      ...Map.groupBy(
        play.accesses.filter((access) => isWhole(access)),
        ({ key }) => key,
      ),
    ].map(([key, accesses]) => [
      key,
      changingFields(accesses.flatMap(({ value, siblings }) => [value, ...siblings])),
    ]),
  );
  const partOf = (key: string, value: unknown): unknown => {
    const kept = [...(fieldsOf(value) ?? [])].filter(([name]) => changing.get(key)?.includes(name));
    return kept.length === 0 ? value : Object.fromEntries(kept);
  };
  const shorten = <T extends { key: string; value?: unknown; siblings: unknown[] }>(
    state: T,
  ): T => ({
    ...state,
    value: partOf(state.key, state.value),
    siblings: state.siblings.map((value) => partOf(state.key, value)),
  });
  return [
    {
      ...play,
      accesses: play.accesses.map((access) => (isWhole(access) ? shorten(access) : access)),
      keys: play.keys.map((state) => shorten(state)),
    },
    witnesses.map((witness) =>
      isWhole(witness.access ?? {})
        ? { ...witness, value: partOf(witness.key ?? '', witness.value) }
        : witness,
    ),
  ];
}
