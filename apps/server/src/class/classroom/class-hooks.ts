/**
 * Connects the class to the services that keep data about its people, such as spaces and solutions.
 */
import type { PersonDetail } from '@stormglass/contract';

interface ClassPart {
  /** An invited person has left or was removed. Not called when a sign-in expires or the class closes. */
  readonly onPersonLeft?: (person: PersonDetail) => Promise<unknown>;
  /** Deletes the class's data. Everybody but the owner is signed out by then. */
  readonly onClosed?: () => Promise<unknown>;
  /** The fields that this part adds to the export. A long array can be an async iterable. */
  readonly exportFields?: () => Promise<Readonly<Record<string, unknown>>>;
}

export class ClassHooks {
  readonly #parts: ClassPart[] = [];

  add(part: ClassPart): void {
    this.#parts.push(part);
  }

  async personLeft(person: PersonDetail): Promise<void> {
    await Promise.all(this.#parts.flatMap((part) => part.onPersonLeft?.(person) ?? []));
  }

  async closed(): Promise<void> {
    await Promise.all(this.#parts.flatMap((part) => part.onClosed?.() ?? []));
  }

  async exportFields(): Promise<Readonly<Record<string, unknown>>> {
    const parts = await Promise.all(this.#parts.flatMap((part) => part.exportFields?.() ?? []));
    return Object.fromEntries(parts.flatMap((fields) => Object.entries(fields)));
  }
}
