import { writeFileSync } from 'node:fs';
import { allLevels } from '@stormglass/core';
import { drawSweptScenario } from './src/workload/swept-scenario.ts';
import { limitDefects } from './src/defects/limit-defects.ts';
import { brokenByDefect } from './src/defects/search-for-defect.ts';
import { shrinkSchedule } from './src/shrink/shrink-schedule.ts';
import { scheduleText } from './src/schedule/schedule-text.ts';
const lim = (s) => s.clients.flat().filter((x) => x.do === 'limited');
const fits = {
 'slot-without-handler': (s) => lim(s).some((x) => x.runs.some((r) => r.fails) && x.limits[0].concurrent === 1 && x.limits[0].whileSuspended),
 'cancelled-in-turn': (s) => lim(s).some((x) => x.finally === 'cancels all'),
 'kept-room': (s) => s.budgets?.queue?.waitingMax < 5 && lim(s).some((x) => x.runs.some((r) => r.manner === 'cancelled')),
 'sleeping-resume': (s) => s.budgets?.queue && lim(s).some((x) => x.finally === 'resumes all'),
 'forgotten-started-run': (s) => s.budgets?.historyRuns !== undefined && s.clients.flat().some((x) => x.do === 'start'),
};
for (const name of process.argv.slice(2)) { const d = limitDefects.find((x) => x.name === name.replace('!', '')); let n = 0;
 o: for (let seed = 1; seed <= 200; seed += 4) for (const level of allLevels) {
  const scenario = drawSweptScenario(`${seed}`, level); if (!fits[d.name](scenario)) continue; n++;
  const schedule = { seed: `${seed}`, scenario }; const [violation] = await brokenByDefect(d, schedule); if (!violation) continue;
  console.log(name, 'seed', seed, level, 'tried', n, violation.sentence.slice(0, 120));
  if (name.endsWith('!')) break o;
  const r = await shrinkSchedule(schedule, { violation, violationsOf: (s) => brokenByDefect(d, s) });
  writeFileSync(`packages/simulator/src/regressions/planted/${name}.json`, scheduleText(r.schedule ?? r)); console.log('kept'); break o; }
 console.log('end', name, n); }
