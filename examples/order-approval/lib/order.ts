export interface Item {
  name: string;
  count: number;
}

export interface Order {
  id: string;
  card: string;
  items: Item[];
  total: number;
}

export interface Payment {
  order: string;
  amount: string;
  checks: number;
  pending: boolean;
}

/** The counter of the pieces that open orders hold. */
export const reservedKey = (name: string) => `reserved/${name}`;
