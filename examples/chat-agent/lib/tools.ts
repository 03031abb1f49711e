import type { ToolCall } from './conversation.ts';

const PRICES = new Map([
  ['tea', 4],
  ['pot', 25],
  ['samovar', 480],
]);

/** A call whose arguments are checked. With a `question`, a person must agree before it runs. */
interface Action {
  question?: string;
  run(cloud: Cloud, chat: string): Promise<string> | string;
}

interface Tool {
  description: string;
  parameters: object;
  /** Throws if the model has sent wrong arguments. */
  prepare(values: Record<string, unknown>): Action;
}

const TOOLS: Record<string, Tool> = {
  list_prices: {
    description: 'Lists what the shop sells, with prices.',
    parameters: { type: 'object', properties: {} },
    prepare: () => ({
      run: () => [...PRICES].map(([item, euros]) => `${item} ${euros} EUR`).join(', '),
    }),
  },
  place_order: {
    description: 'Orders an item. The customer is asked to approve.',
    parameters: {
      type: 'object',
      properties: {
        item: { type: 'string', enum: [...PRICES.keys()] },
        count: { type: 'integer', minimum: 1, maximum: 100 },
      },
      required: ['item', 'count'],
    },
    prepare({ item, count }) {
      const price = typeof item === 'string' ? PRICES.get(item) : undefined;
      if (price === undefined) throw new Error('The shop has no such item.');
      if (typeof count !== 'number' || !Number.isInteger(count) || count < 1 || count > 100)
        throw new Error('The count is a whole number from 1 to 100.');
      const order = `${count} × ${item} for ${count * price} EUR`;
      return {
        question: `Order ${order}?`,
        // The write commits together with the call's result. A request to another service would need
        // `cloud.invocation.key` as its idempotency key.
        async run(cloud, chat) {
          await cloud.update<object[]>(`orders/${chat}`, (all = []) => [...all, { item, count }]);
          return `Ordered ${order}.`;
        },
      };
    },
  },
};

export const TOOL_DEFINITIONS = Object.entries(TOOLS).map(
  ([name, { description, parameters }]) => ({
    type: 'function',
    function: { name, description, parameters },
  }),
);

/** A mistake of the model becomes the call's result, so that the model can correct it. */
export function actionOf({ function: { name, arguments: text } }: ToolCall): Action {
  try {
    const tool = Object.hasOwn(TOOLS, name) ? TOOLS[name] : undefined;
    if (tool === undefined) throw new Error('There is no such tool.');
    return tool.prepare(JSON.parse(text || '{}'));
  } catch (error) {
    return { run: () => `Not done: ${(error as Error).message}` };
  }
}
