/** Plays *Only new items* and the check of the items' ids on the example, one item after the other. */
import { checkUnique, doneIn, idOf } from '../../base/blocks/kinds/each/run.ts';
import { failUnlessStopping } from '../../base/blocks/code/limit.ts';
import {
  hasUnknown,
  isUnknown,
  type ItemPreview,
  type PreviewError,
} from '../../base/blocks/preview.ts';
import type { Scope } from '../../base/blocks/code/scope.ts';
import type { FormOf } from '../../base/document/forms.ts';
import { errorOf, knownForm } from './play-form.ts';

/** `claim` is the key that will remember the item. */
export type Verdict = Pick<ItemPreview, 'stays' | 'isRemembered' | 'error'> & {
  readonly claim?: string;
};

export class ExampleClaims {
  hasMore = false;
  readonly #claimed = new Set<string>();
  readonly #ids = new Set<string>();
  readonly #form: FormOf<'each'>;
  readonly #read: (key: string) => unknown;

  constructor(form: FormOf<'each'>, read: (key: string) => unknown) {
    this.#form = form;
    this.#read = read;
  }

  /** For an item that has passed the filter. */
  async judge(scope: Scope): Promise<Verdict> {
    const form = this.#form;
    let claim: string;
    try {
      if (!hasUnknown(scope.item)) checkUnique(form, scope.item, this.#ids);
      if (form.onlyNew === undefined) return { stays: true };
      claim = form.onlyNew.prefix + (await idOf(knownForm(form, scope), scope));
    } catch (thrown) {
      return { stays: false, error: errorOf(form, thrown) };
    }
    const stored = isUnknown(claim) ? claim : this.#read(claim);
    if (isUnknown(stored)) return { stays: undefined };
    if ((stored !== undefined && doneIn(stored) === undefined) || this.#claimed.has(claim))
      return { stays: false, isRemembered: true };
    this.hasMore ||= this.#claimed.size === form.onlyNew.atMost;
    if (this.hasMore) return { stays: false };
    this.#claimed.add(claim);
    return { stays: true, claim };
  }

  /** The error of the whole box, if it has more new items than its limit. */
  get error(): PreviewError | undefined {
    const { onlyNew } = this.#form;
    try {
      if (this.hasMore && onlyNew && !onlyNew.thenStop) failUnlessStopping(onlyNew, 'new items');
      return undefined;
    } catch (thrown) {
      return errorOf(this.#form, thrown);
    }
  }
}
