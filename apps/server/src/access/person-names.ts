/**
 * The names of people: those that they type, and birds for those who type none.
 */
const BIRDS = `
Curlew Tern Heron Gull Albatross Auk Avocet Bittern Blackbird Bluebird Bobolink Brambling Bulbul
Bunting Buzzard Canary Cardinal Chaffinch Chickadee Condor Cormorant Crane Crossbill Dipper Dove
Dunlin Dunnock Eagle Egret Eider Emu Falcon Fieldfare Finch Firecrest Flamingo Fulmar Gadwall Gannet
Godwit Goldcrest Goldfinch Goshawk Grebe Grouse Guillemot Harrier Hawk Hoopoe Hornbill Hummingbird
Ibis Jackdaw Jay Junco Kestrel Kingfisher Kite Kittiwake Kiwi Kookaburra Lapwing Lark Linnet
Lorikeet Macaw Magpie Mallard Merlin Nightingale Nightjar Nuthatch Oriole Osprey Owl Parakeet
Partridge Pelican Penguin Petrel Pheasant Pintail Pipit Plover Puffin Quail Quetzal Raven Redstart
Redwing Robin Rook Sanderling Sandpiper Shearwater Siskin Skua Skylark Sparrow Spoonbill Starling
Stork Swan Swift Tanager Teal Toucan Turnstone Wagtail Warbler Waxwing Whimbrel Wigeon Wren
`
  .trim()
  .split(/\s+/u);

/**
 * Removes line breaks, the controls that reverse the text around a name, and halves of characters, which the
 * store cannot keep. `undefined` if nothing visible is left.
 */
export function cleanName(typed = ''): string | undefined {
  const name = typed.replaceAll(/[\p{Cc}\p{Cs}\p{Bidi_Control}\s]+/gu, ' ').trim();
  return /[^\p{Default_Ignorable_Code_Point} ]/u.test(name) ? name : undefined;
}

/** Offers the birds in turn, so that people who look at the join page together get different ones. */
export class BirdNames {
  #offered = 0;

  next(people: readonly { readonly name: string }[]): string {
    const taken = new Set(people.map(({ name }) => name));
    for (;;) {
      const lap = Math.floor(this.#offered / BIRDS.length);
      const name = `${BIRDS[this.#offered % BIRDS.length]}${lap === 0 ? '' : ` ${lap + 1}`}`;
      this.#offered += 1;
      if (!taken.has(name)) return name;
    }
  }
}
