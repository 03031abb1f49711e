/** A multimap: a list of items for each name. */
export class Multimap<Item> {
  readonly byName = new Map<string, Item[]>();

  add(name: string, item: Item): void {
    const list = this.byName.get(name);
    if (list === undefined) this.byName.set(name, [item]);
    else list.push(item);
  }

  get(name: string): Item[] {
    return this.byName.get(name) ?? [];
  }
}
