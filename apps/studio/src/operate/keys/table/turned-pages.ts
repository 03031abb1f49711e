/** The pages that the reader has turned in one view of the table of keys. Pure. */

/** Where a page begins. */
interface Start {
  readonly cursor: string;
  readonly rowsBefore: number;
}

export interface TurnedPages<Page> {
  /** The view, as a text. */
  readonly asked: string;
  readonly starts: readonly Start[];
  /** The page that stays until the next has come, so that its buttons keep the focus. */
  readonly left?: { readonly page: Page; readonly rowsBefore: number };
}

/** Another view begins at its first page. */
export const turnedIn = <Page>(
  last: TurnedPages<Page> | undefined,
  asked: string,
): TurnedPages<Page> => (last?.asked === asked ? last : { asked, starts: [] });

/** The page on the screen, and the state after each button. A button does nothing while a page loads. */
export function pagingOf<
  Page extends { readonly cursor?: string | undefined; readonly rows: readonly unknown[] },
>(turned: TurnedPages<Page>, loaded: Page | undefined, hasProblem: boolean) {
  const { asked, starts } = turned;
  const { rowsBefore = 0 } = starts.at(-1) ?? {};
  const current = loaded && { page: loaded, rowsBefore };
  const shown = current ?? (hasProblem ? undefined : turned.left);
  const turnedTo = (to: readonly Start[]): TurnedPages<Page> =>
    current === undefined ? turned : { asked, starts: to, left: current };
  const { cursor, rows = [] } = shown?.page ?? {};
  return {
    page: shown?.page,
    rowsBefore: shown?.rowsBefore ?? 0,
    next:
      cursor === undefined
        ? undefined
        : turnedTo([...starts, { cursor, rowsBefore: rowsBefore + rows.length }]),
    previous: starts.length === 0 ? undefined : turnedTo(starts.slice(0, -1)),
  };
}
