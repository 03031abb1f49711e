/** The bars of `square(increment(x))`, and the sentences that follow from the evaluation's figures. Pure. */
import type { PictureBlock } from '@stormglass/lessons';
import type { CompositionFigures, Latency } from 'virtual:measured-reads';

export type CompositionPart = Extract<PictureBlock, { name: 'composition' }>['part'];

export interface CompositionBar extends Latency {
  readonly note: string;
  readonly isOwn: boolean;
  /** The median, as a share of the longest on its side. */
  readonly length: number;
}

export interface CompositionSide {
  readonly title: string;
  readonly setting: string;
  readonly bars: readonly CompositionBar[];
  readonly finding: string;
  readonly footnote: string;
}

/** The rows to show, by their names in the evaluation, each with its note. */
const PUBLISHED = new Map([
  ['Cloudburst', 'in Python'],
  ['Dask', 'in Python'],
  ['AWS Lambda', ''],
  ['SAND', ''],
  ['AWS Step Functions', ''],
]);
const MEASURED = new Map([
  ['Fastify alone', 'no isolation'],
  ['workerd', 'isolated, no trace'],
  ['Stormglass', 'isolated and traced'],
  ['Stormglass, Python', 'in Python'],
  ['Dask', 'in Python'],
]);
/** The evaluation counts two figures within a tenth of each other as equal. */
const EQUAL_RATIO = 1.1;

export const figureText = (ms: number): string => ms.toLocaleString('en');

function barsOf(rows: readonly Latency[], notes: ReadonlyMap<string, string>): CompositionBar[] {
  const known = rows.filter(({ name }) => notes.has(name));
  const longestMs = Math.max(...known.map(({ medianMs }) => medianMs));
  return known
    .toSorted((a, b) => a.medianMs - b.medianMs)
    .map((row) => ({
      ...row,
      name: row.name.replace(/, Python$/u, ''),
      note: notes.get(row.name) ?? '',
      isOwn: /^(?:Cloudburst|Stormglass)/u.test(row.name),
      length: row.medianMs / longestMs,
    }));
}

const medianOf = (rows: readonly Latency[], name: string): number | undefined =>
  rows.find((row) => row.name === name)?.medianMs;

/** Names the slower of two first. Empty if the evaluation has left one of them out. */
function comparisonOf(rows: readonly Latency[], names: readonly string[], verb: string): string {
  const [slow, fast] = rows
    .filter(({ name }) => names.includes(name))
    .toSorted((a, b) => b.medianMs - a.medianMs);
  if (slow === undefined || fast === undefined) return '';
  const ratio = slow.medianMs / fast.medianMs;
  const factor =
    ratio < EQUAL_RATIO ? 'about' : `${figureText(Number(ratio.toPrecision(2)))} times`;
  return `${slow.name} ${verb} ${factor} as long as ${fast.name}.`.replace(', Python', '');
}

export function sidesOf(figures: CompositionFigures, part: CompositionPart): CompositionSide[] {
  const { published, measured, source, cores } = figures;
  const isEarly = part === 'lambda';
  const quoted = {
    title: isEarly ? 'Published' : 'Published: Cloudburst',
    setting: 'On AWS, in ms',
    bars: barsOf(published, PUBLISHED).filter(({ name }) => !isEarly || name.startsWith('AWS')),
    finding: comparisonOf(
      published,
      ['AWS Lambda', isEarly ? 'AWS Step Functions' : 'Cloudburst'],
      'took',
    ),
    footnote: source,
  };
  if (part !== 'all') return [quoted];
  const inPython = comparisonOf(measured, ['Stormglass, Python', 'Dask'], 'takes');
  const own = {
    title: 'Measured: Stormglass',
    setting: `One machine with ${cores} cores, in ms`,
    bars: barsOf(measured, MEASURED),
    finding: comparisonOf(measured, ['Stormglass', 'workerd'], 'takes'),
    footnote: inPython && `In Python, ${inPython}`,
  };
  return [quoted, own];
}

export function headlineOf(
  { published, measured }: CompositionFigures,
  part: CompositionPart,
): string {
  const quoted = (name: string) => `${figureText(medianOf(published, name) ?? Number.NaN)} ms`;
  if (part === 'lambda') return `Two tiny functions take ${quoted('AWS Lambda')}`;
  if (part === 'published') return `Cloudburst took ${quoted('Cloudburst')}`;
  const [ownMs = Number.NaN, otherMs] = ['Stormglass', 'workerd'].map((name) =>
    medianOf(measured, name),
  );
  const start = `Stormglass takes ${ownMs < 1 ? 'under a millisecond' : 'milliseconds'}`;
  if (otherMs === undefined) return start;
  const verdict =
    ownMs / otherMs >= EQUAL_RATIO
      ? 'faster'
      : otherMs / ownMs >= EQUAL_RATIO
        ? 'slower'
        : 'as fast';
  return `${start}, and workerd is ${verdict}`;
}
