/** The lower bound: square(increment(x)) computed inside the route. */
import { addComposition, listen } from './serve.ts';

addComposition((x) => (x + 1) ** 2);
await listen();
