/** Reads the vectors that a page draws, and checks its verdicts and joins against them as a reader would. */
import { expect, type Page } from '@playwright/test';

/** Names and counts as they are drawn, without zeros. */
export type Drawn = Readonly<Record<string, string>>;

export function parseLabel(label: string): Drawn {
  const entries = label
    .slice(1, -1)
    .split(', ')
    .map((entry) => entry.split(': '));
  return Object.fromEntries(entries.filter(([, count]) => count !== '0'));
}

/** Orders the counts of one column: numbers, `2M+8`, or times. */
const rankOf = (count = '0'): string =>
  count.includes(':')
    ? count.padStart(30, '9')
    : (count.includes('M+') ? count : `0M+${count}`).replaceAll(/\d+/gu, (digits) =>
        digits.padStart(9, '0'),
      );

export const coversDrawn = (a: Drawn, b: Drawn): boolean =>
  Object.entries(b).every(([name, count]) => name in a && rankOf(a[name]) >= rankOf(count));

function verdictOn(a: Drawn, b: Drawn): string {
  const [down, up] = [coversDrawn(a, b), coversDrawn(b, a)];
  return down && up ? 'same' : down || up ? 'covers' : 'concurrent';
}

export const readVectors = (page: Page) =>
  page.evaluate(() => {
    const labelsIn = (element: Element | null | undefined) =>
      Array.from(
        element?.querySelectorAll('[data-testid=version]') ?? [],
        (vector) => vector.ariaLabel ?? '',
      );
    const all = (selector: string) => [...document.querySelectorAll<HTMLElement>(selector)];
    const isCutOff = (cell: HTMLElement) => {
      const { left, right, width } = cell.getBoundingClientRect();
      const frame = cell
        .closest('[data-vector-room], [data-testid=version-columns]')
        ?.getBoundingClientRect();
      const [start, end] = [
        Math.max(0, frame?.left ?? 0),
        Math.min(innerWidth, frame?.right ?? Infinity),
      ];
      return width > 0 && (left < start - 1 || right > end + 1 || cell.scrollWidth > width + 3);
    };
    return {
      labels: labelsIn(document.body),
      copies: all('[data-holder]').map(({ dataset, ariaLabel }) => ({
        holder: dataset['holder'] ?? '',
        label: ariaLabel ?? '',
      })),
      verdicts: all('[data-verdict]').map((element) => ({
        verdict: element.dataset['verdict'],
        rows: labelsIn(element),
      })),
      joins: all('[data-join]').map((element) => ({
        rows: labelsIn(element),
        siblings: labelsIn(
          element
            .closest('[data-testid=version-columns]')
            ?.querySelector('[data-verdict=concurrent]'),
        ),
      })),
      cutOff: all('[data-testid=version] [title]')
        .filter(isCutOff)
        .map(({ title }) => title),
    };
  });

/** Returns what it has checked. */
export async function expectTrueVectors(page: Page, where: string) {
  const drawn = await readVectors(page);
  for (const { verdict, rows } of drawn.verdicts) {
    const versions = rows.map(parseLabel);
    const verdicts = versions.flatMap((a, at) =>
      versions.slice(at + 1).map((b) => verdictOn(a, b)),
    );
    expect([...new Set(verdicts)], `${where}: ${rows.join(' ')}`).toEqual([verdict]);
  }
  for (const { rows, siblings } of drawn.joins) {
    const entries = siblings.flatMap((label) => Object.entries(parseLabel(label)));
    const largest = entries.toSorted(([, a], [, b]) => (rankOf(a) < rankOf(b) ? -1 : 1));
    expect(rows.map(parseLabel), `${where}: the join`).toEqual([Object.fromEntries(largest)]);
  }
  expect(drawn.cutOff, `${where}: cells that are cut off`).toEqual([]);
  return drawn;
}
