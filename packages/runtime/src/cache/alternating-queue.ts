/**
 * A queue that alternates between its newest and its oldest item. A new item does not wait behind
 * thousands, and an old one does not starve.
 */
export class AlternatingQueue<Item> {
  #items: Item[] = [];
  #first = 0;
  #isLastNext = true;

  add(item: Item): void {
    this.#items.push(item);
  }

  take(): Item | undefined {
    if (this.#first === this.#items.length) {
      this.#items = [];
      this.#first = 0;
      return undefined;
    }
    this.#isLastNext = !this.#isLastNext;
    if (!this.#isLastNext) return this.#items.pop();
    this.#first += 1;
    return this.#items[this.#first - 1];
  }
}
