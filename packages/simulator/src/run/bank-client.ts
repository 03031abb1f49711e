/**
 * The client of a bank. It sends all runs side by side, each to the next machine, and records every statement
 * that it receives as a chunk.
 */
import { type InvocationId, must, type Result, succeed } from '@stormglass/core';
import type { RequestedEntry } from '../history/controller-entries.ts';
import type { Services } from '../machines/sim-services.ts';
import { bankKeyOf, type BankRun, type BankStep, functionOf } from '../schedule/bank-step.ts';
import { exitNameOf } from '../schedule/exit-step.ts';
import type { ServiceLine, ServiceLineOptions } from './service-line.ts';
import { valuesOf } from './service-requests.ts';

export async function sendBankRuns(
  line: ServiceLine,
  { queue, hosts, record }: ServiceLineOptions,
  client: number,
  step: BankStep,
): Promise<void> {
  const call = async (own: Services, name: string, run: BankRun): Promise<Result<InvocationId>> => {
    const { manner, workMs } = run;
    const show = (value: string): void => record({ kind: 'chunk', atUs: queue.nowUs, name, value });
    const dag = functionOf(manner);
    const streams = manner.startsWith('streams');
    const id = own.invocations.newId(true);
    const stop = own.cluster.client.outbound.listen(id, {
      hungUp: Promise.withResolvers<void>().promise,
      write: async (chunk) => {
        if (chunk.kind === 'response') show(chunk.response);
        if (chunk.kind === 'event')
          for (const one of [chunk.value, ...(chunk.more ?? [])]) show(one);
        return true;
      },
    });
    const request = succeed({
      target: { kind: 'dag', dag: must(own.catalog.dags.named(dag), 'The scenario has the DAG') },
      arguments: new Map([[dag, valuesOf({ name, bank: step.name, manner, workMs })]]),
      consistency: 'serializable',
      trace: false,
      ...((streams || manner === 'responds early') && { stream: 'live' as const }),
    } as const);
    const made = await own.invocations.submit(request, undefined, false, { id }).finally(stop);
    if (!made.ok) return made;
    if (made.value.status === 'accepted') return succeed(id);
    const { failure, results, attempts } = made.value.answer;
    if (failure !== undefined) return { ok: false, failure };
    if (!streams) {
      const statement = must(results.get(dag), 'The function returns a statement');
      show(JSON.stringify({ ...JSON.parse(statement), attempts }));
    }
    return succeed(id);
  };
  const send = async (run: BankRun, index: number): Promise<void> => {
    await line.wait(run.afterMs);
    const [name, sinceUs] = [exitNameOf(step.name, index), queue.nowUs];
    const host = hosts.serving[index % hosts.serving.length];
    if (host === undefined) return;
    const answer = await line.ask(host, (own) => call(own, name, run));
    const failure = answer?.ok === false ? answer.failure : undefined;
    const isAnswered = answer !== undefined;
    const outcome: RequestedEntry['outcome'] = failure?.type ?? (isAnswered ? 'ok' : 'unanswered');
    const times = { atUs: queue.nowUs, sinceUs };
    // `checkBanks` judges these two failures, and `checkLiveness` all others.
    const isOwn = outcome === 'stream-broken' || outcome === 'not-serializable';
    record({ kind: 'waited', ...times, client, key: name, isAnswered, ...(!isOwn && { failure }) });
    record({
      kind: 'requested',
      ...times,
      what: 'bank',
      name,
      outcome,
      ...(answer?.ok === true && { run: answer.value }),
    });
  };
  const close = async (): Promise<void> => {
    await line.wait(step.closesAfterMs);
    await line.requestAgain({ client, what: 'bank', name: step.name }, ({ cluster }) =>
      cluster.gateway.write({ key: bankKeyOf(step.name, 'closed'), value: 'true' }),
    );
  };
  await Promise.all([...step.runs.map(send), close()]);
}
