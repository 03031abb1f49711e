/**
 * `/api/v1/class/rounds`: everybody buys a tea.
 */
import {
  changeRoundRoute,
  getRoundRoute,
  getShopRepairsRoute,
  listRoundsRoute,
  openRoundRoute,
  type roundBody,
  tapRoundRoute,
} from '@stormglass/contract';
import { type Round, shown } from '@stormglass/control';
import { DEFAULT_LEVEL, type Result, succeed } from '@stormglass/core';
import type * as z from 'zod';
import type { Rounds } from '../../class/rounds/rounds.ts';
import {
  answerResult,
  type HttpAnswer,
  privateJson,
  refuse,
  refuseFailure,
} from '../../http/answer.ts';
import { bodyEndpoint, endpoint, type Endpoint, type EndpointInput } from '../../http/endpoint.ts';
import { problemFor } from '../../http/problem-document.ts';
import { inClassSpace, installedShopIn, shopIn } from '../../spaces/class-shop.ts';
import type { SpaceServices } from '../../spaces/space-services.ts';
import { bindDraft } from './bind-draft.ts';
import { dagDetailOf } from './dags.ts';
import { functionDetailOf } from './functions.ts';
import type { ServerContext } from './server-context.ts';

const stateAnswer = { description: 'The round, as the caller may see it.' };
const common = {
  tag: 'Class',
  needs: 'follow',
  answers: { 200: stateAnswer },
  problems: ['not-found'],
} as const;
const leading = { ...common, needs: 'present', action: 'Opening or closing a round' } as const;

async function withRound(
  rounds: Rounds,
  { param, caller }: EndpointInput,
  then: (found: Round) => Result<Round> | Promise<Result<Round>>,
): Promise<HttpAnswer> {
  const found = rounds.get(param('id'));
  if (found === undefined)
    return refuse(problemFor('not-found', `There is no round ${shown(param('id'))}.`));
  return answerResult(await then(found), (round) => privateJson(200, rounds.viewOf(caller, round)));
}

/** @param context that of the class space */
async function open(
  context: ServerContext,
  rounds: Rounds,
  input: EndpointInput,
  { consistency: asked, draft, repair }: z.output<typeof roundBody>,
): Promise<HttpAnswer> {
  const shop = await installedShopIn(context);
  if (!shop.ok) return refuseFailure(shop.failure);
  const { dag, key } = shop.value;
  const drafted = draft && (await bindDraft(context, { ...input, param: () => dag.name }, draft));
  if (drafted !== undefined && 'kind' in drafted) return drafted;
  const consistency = asked ?? (drafted?.definitions.dags[0] ?? dag).consistency ?? DEFAULT_LEVEL;
  const opened = await rounds.open({ dag: dag.name, key, consistency, repair, ...drafted });
  return answerResult(opened, (round) => privateJson(201, rounds.viewOf(input.caller, round)));
}

/** The server finds them, because the wall's page has no room for a parser. */
async function repairsIn(services: SpaceServices): Promise<HttpAnswer> {
  const shop = shopIn(services);
  if (shop === undefined)
    return refuse(problemFor('dag-not-found', 'The class space has no shop. Open a round first.'));
  const { repairsOf } = await import('@stormglass/functions/repair');
  const functions = shop.functions.map((fn) => functionDetailOf(fn));
  const { place, ...found } = repairsOf({ dag: dagDetailOf(shop.dag), functions, key: shop.key });
  // A round counts the puts of the stock, so merges into another key would look like losses.
  const repairs = found.repairs.filter(({ kind }) => kind !== 'merge');
  const source = functions.find(({ name }) => name === place?.function)?.source;
  return privateJson(200, { dag: shop.dag.name, place: place && { ...place, source }, repairs });
}

export const roundRoutes = (context: ServerContext, rounds: Rounds): readonly Endpoint[] => [
  bodyEndpoint({
    ...leading,
    ...openRoundRoute,
    summary: 'Open a round in which everybody may buy a tea',
    description:
      'Closes the previous round and waits for its runs. Installs the example Shop in the ' +
      'class space if it is not there, and sets its stock of tea.',
    answers: { 201: stateAnswer },
    problems: ['syntax-error', 'unsupported-signature', 'space-full', 'unavailable'],
    handle: (input, body) =>
      inClassSpace(context.spaces, (services) =>
        open({ ...context, ...services }, rounds, input, body),
      ),
  }),
  endpoint({
    ...common,
    ...listRoundsRoute,
    summary: 'List the rounds',
    answers: { 200: { description: 'Oldest first.' } },
    problems: [],
    handle: ({ caller }) =>
      privateJson(
        200,
        rounds.all().map((round) => rounds.viewOf(caller, round)),
      ),
  }),
  endpoint({
    ...common,
    ...getRoundRoute,
    summary: 'A round and what happened to its taps',
    handle: (input) => withRound(rounds, input, succeed),
  }),
  bodyEndpoint({
    ...leading,
    ...changeRoundRoute,
    summary: 'Close a round',
    description: 'Answers when the runs of all its taps have ended.',
    handle: (input) =>
      withRound(rounds, input, (round) => rounds.close(round).then(() => succeed(round))),
  }),
  bodyEndpoint({
    ...common,
    ...tapRoundRoute,
    summary: 'Buy a tea',
    description:
      'Answers before the run starts. A second tap changes nothing, unless the run of the first has failed.',
    problems: ['not-found', 'round-closed'],
    handle: (input) => withRound(rounds, input, (round) => rounds.tap(round, input.caller.person)),
  }),
  endpoint({
    ...leading,
    ...getShopRepairsRoute,
    action: 'Repairing the shop',
    summary: "The repairs of the class space's shop, as drafts for a round",
    answers: { 200: { description: 'In the order of Live, without merge.' } },
    problems: ['dag-not-found'],
    handle: () => inClassSpace(context.spaces, repairsIn),
  }),
];
