/**
 * The steps that clients have begun and not ended. They tell a run that hangs from one that is only slow.
 */
import type { ClientStep } from '../schedule/scenario.ts';

const seconds = (us: number): string => `${(us / 1e6).toFixed(1)} s`;

function nameOf(step: ClientStep): string {
  if ('invocation' in step) return `${step.do} ${step.invocation}`;
  return 'key' in step ? `${step.do} ${step.key}` : step.do;
}

export class OpenSteps {
  readonly #nowUs: () => number;
  /** By client, oldest first. */
  readonly #open = new Map<number, { readonly step: ClientStep; readonly sinceUs: number }>();
  #lastEnded: { readonly step: ClientStep; readonly atUs: number } | undefined;

  constructor(nowUs: () => number) {
    this.#nowUs = nowUs;
  }

  begin(client: number, step: ClientStep): void {
    this.#open.set(client, { step, sinceUs: this.#nowUs() });
  }

  end(client: number): void {
    const step = this.#open.get(client)?.step;
    this.#open.delete(client);
    if (step !== undefined && step.do !== 'wait') this.#lastEnded = { step, atUs: this.#nowUs() };
  }

  describe(): string {
    const nowUs = this.#nowUs();
    const waits = Array.from(
      this.#open,
      ([client, { step, sinceUs }]) =>
        `client ${client} (${nameOf(step)}, for ${seconds(nowUs - sinceUs)})`,
    );
    const last = this.#lastEnded;
    return [
      `At ${seconds(nowUs)},`,
      waits.length === 0
        ? 'no client waits: the cluster starts or comes to rest.'
        : `these wait: ${waits.join(', ')}.`,
      last === undefined
        ? 'No request has ended.'
        : `The last request (${nameOf(last.step)}) ended ${seconds(nowUs - last.atUs)} before.`,
    ].join(' ');
  }
}
