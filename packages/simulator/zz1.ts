import { runSchedule } from './src/run/run-schedule.ts';
import { drawSweptScenario } from './src/workload/swept-scenario.ts';
const [seed, level, re] = process.argv.slice(2);
const scenario = drawSweptScenario(seed, level);
const R = new RegExp(re);
console.log(
  JSON.stringify(scenario.clients.flat().filter((s) => R.test(s.name ?? ''))),
  scenario.sharesMachine,
);
const r = await runSchedule({ seed, scenario }, { isStrict: false, keepsEvents: false });
console.log(
  r.violations,
  r.simulation.history
    .map((e) => JSON.stringify(e))
    .filter((t) => R.test(t) || /"disturbance"/.test(t))
    .map((t) => t.replaceAll('"', '').slice(0, 330))
    .join('\n'),
);
