/** Query strings. */
export type Query = Readonly<Record<string, string | number | boolean | undefined>>;

export type PageQuery = {
  /** The `cursor` of the previous page. */
  readonly cursor?: string | undefined;
  readonly limit?: number | undefined;
};

/** `?a=1&b=2`, without the fields that are absent or empty. */
export function queryText(query: Query): string {
  const fields = new URLSearchParams();
  for (const [name, value] of Object.entries(query)) {
    if (value !== undefined && value !== '') fields.set(name, String(value));
  }
  return fields.size === 0 ? '' : `?${fields}`;
}
