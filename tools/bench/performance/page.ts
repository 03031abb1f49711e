/** Puts a run's figures into docs/results/performance.md. */
import { metadataList, withBlock } from '../report/markdown.ts';
import type { Outcome, Part, Report } from '../report/report.ts';
import { refusalsText } from '../report/wording.ts';
import type { PagePart } from './parts.ts';

export type BenchSection = Part & Outcome<unknown>;

/** A part without figures says so, because the figures of an older run would pass for this one's. */
export function performancePage(
  page: string,
  report: Report<BenchSection>,
  parts: readonly Omit<PagePart, 'measure'>[],
): string {
  let text = withBlock(page, 'run', [metadataList(report)]);
  for (const { name, paragraphsOf } of parts) {
    const section = report.sections.find((candidate) => candidate.name === name);
    if (section === undefined) throw new Error(`The page is unchanged: the run lacks ${name}.`);
    text = withBlock(
      text,
      name,
      section.status === 'measured'
        ? [...paragraphsOf(section.result), ...refusalsText(section.refusals)]
        : [`This bench failed in that run: ${section.reason.split('\n')[0]}`],
    );
  }
  return text;
}
