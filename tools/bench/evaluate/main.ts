import { parseArgs } from 'node:util';
import { evaluations } from '../evaluations/all.ts';
import { Context } from './context.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { quick: { type: 'boolean', default: false } },
});
for (const { name, run } of evaluations) {
  if (positionals.length > 0 && !positionals.includes(name)) continue;
  const context = new Context(values.quick, (text) => console.log(`  ${text}`));
  try {
    console.log(JSON.stringify(await run(context)));
  } finally {
    await context.end();
  }
}
