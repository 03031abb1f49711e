/**
 * Prometheus' text format. Counting bypasses the client library, so an invocation pays only for additions.
 */
export type Labels = Readonly<Record<string, string>>;

/** `suffix` follows the family's name, as `_bucket` does. */
export type Sample = readonly [labels: Labels, value: number, suffix?: string];

/** Values of labels are names and slugs, which JSON quotes as this format does. */
function sampleLine(name: string, [labels, value, suffix = '']: Sample): string {
  const pairs = Object.entries(labels).map(([label, text]) => `${label}=${JSON.stringify(text)}`);
  return `${name}${suffix}${pairs.length === 0 ? '' : `{${pairs.join(',')}}`} ${value}\n`;
}

const familyOf =
  (type: string) =>
  (name: string, help: string, samples: readonly Sample[] | number): string => {
    const all: readonly Sample[] = typeof samples === 'number' ? [[{}, samples]] : samples;
    return (
      `# HELP ${name} ${help}\n` +
      `# TYPE ${name} ${type}\n${all.map((one) => sampleLine(name, one)).join('')}`
    );
  };

export const counter = familyOf('counter');
export const gauge = familyOf('gauge');
export const histogram = familyOf('histogram');

/** Counts by the value of one label. Known values start at 0, so that alerts see the first increment. */
export class Counts {
  readonly #label: string;
  readonly #counts: Map<string, number>;

  constructor(label: string, known: readonly string[]) {
    this.#label = label;
    this.#counts = new Map(known.map((value) => [value, 0]));
  }

  add(value: string, count = 1): void {
    this.#counts.set(value, (this.#counts.get(value) ?? 0) + count);
  }

  samples(labels: Labels = {}): readonly Sample[] {
    return Array.from(this.#counts, ([value, count]) => [
      { ...labels, [this.#label]: value },
      count,
    ]);
  }
}

const BOUNDS_SECONDS = [
  0.000_1,
  0.000_25,
  0.000_5,
  0.001,
  0.002_5,
  0.005,
  0.01,
  0.025,
  0.05,
  0.1,
  0.25,
  0.5,
  1,
  2.5,
  5,
  10,
  60,
  600,
  Infinity,
];

export class Durations {
  readonly #buckets = new Float64Array(BOUNDS_SECONDS.length);
  #sumSeconds = 0;

  add(seconds: number): void {
    const index = BOUNDS_SECONDS.findIndex((bound) => seconds <= bound);
    this.#buckets[index] = (this.#buckets[index] ?? 0) + 1;
    this.#sumSeconds += seconds;
  }

  samples(labels: Labels = {}): readonly Sample[] {
    let count = 0;
    const buckets = BOUNDS_SECONDS.map((bound, index): Sample => {
      count += this.#buckets[index] ?? 0;
      return [{ le: bound === Infinity ? '+Inf' : String(bound), ...labels }, count, '_bucket'];
    });
    return [...buckets, [labels, this.#sumSeconds, '_sum'], [labels, count, '_count']];
  }
}
