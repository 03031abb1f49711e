import { runSchedule } from './src/run/run-schedule.ts';
import { drawSweptScenario } from './src/workload/swept-scenario.ts';
for (const [seed, level] of [['15','lww'],['55','lww'],['55','single-key-causal'],['63','causal-cut']])
console.log((await runSchedule({ seed, scenario: drawSweptScenario(seed, level) }, { isStrict: false, keepsEvents: false })).violations.map(v=>v.sentence));
