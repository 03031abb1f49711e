/** The code of some blocks, as the releases from 1.1.0 to 1.3.0 stored it. */
import recorded from './recorded-blocks.json' with { type: 'json' };

export const OLDER_SOURCES: ReadonlyMap<string, string> = new Map(
  recorded.map(({ code, lines }) => [code, lines.join('\n')]),
);
