import { runSchedule } from './src/run/run-schedule.ts';
import { drawSweptScenario } from './src/workload/swept-scenario.ts';
const s = drawSweptScenario('15', 'lww');
const go = async (n, scenario) => { const r = await runSchedule({ seed: '15', scenario }, { isStrict: false, keepsEvents: false }); console.log(n, r.violations.map(v=>v.sentence)); return r; };
console.log(s.answerBudgets);
const r = await go('as is', s);
console.log(r.simulation.history.map(e=>JSON.stringify(e)).filter(t=>/c1-0~[23]"/.test(t)).map(t=>t.replaceAll('"','').slice(0,260)).join('\n'));
await go('no limited', { ...s, clients: s.clients.filter(c => !c.some(x => x.do === 'limited')) });
await go('no answers', { ...s, answerBudgets: undefined });
