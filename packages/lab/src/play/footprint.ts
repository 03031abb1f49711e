/**
 * The resources that a step touches. Steps whose footprints do not conflict can change places.
 */

/** Merges commute with each other, and so do reads. */
type Use = 'read' | 'merge' | 'write';

export class Footprint {
  readonly #uses = new Map<string, Use>();

  add(resource: string, use: Use): void {
    this.#uses.set(resource, (this.#uses.get(resource) ?? use) === use ? use : 'write');
  }

  conflictsWith(other: Footprint): boolean {
    for (const [resource, use] of this.#uses) {
      const otherUse = other.#uses.get(resource);
      if (otherUse !== undefined && (use === 'write' || use !== otherUse)) return true;
    }
    return false;
  }
}
