/** The place that this tab leads to, and whether the class is still in this tab's hands. */
import type { LeadPlace, LeadState } from '@stormglass/contract';
import { leadAddress } from './lead-address.ts';

export class OwnLead {
  #place: LeadPlace | undefined;
  #isCurrent = false;
  /** The addresses led to. They distinguish this tab's places from those of the same person's other tabs. */
  readonly #addresses = new Set<string | undefined>();

  get place(): LeadPlace | undefined {
    return this.#place;
  }

  /** False once the lead is paused or over, or another tab has taken it. */
  get isCurrent(): boolean {
    return this.#isCurrent;
  }

  moveTo(place: LeadPlace): void {
    this.#place = place;
    this.#isCurrent = true;
    this.#addresses.add(leadAddress(place));
  }

  compareWith({ status, person, at }: LeadState, ownPerson: string | undefined): void {
    const isOwn = person === ownPerson && at !== undefined && this.#addresses.has(leadAddress(at));
    this.#isCurrent = isOwn && status !== 'over' && at.isPaused !== true;
  }
}
