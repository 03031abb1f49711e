/** Keeps the class's store in step with the server, and sends this tab's place and answers. */
import type { Down, LeadPlace, PersonDetail, Problem } from '@stormglass/contract';
import { throttle } from '../backend/throttle.ts';
import { tabStorage } from '../storage/safe-storage.ts';
import { call, serverHasClass } from './api.ts';
import { recallAside } from './aside-memory.ts';
import { ClassSocket } from './class-socket.ts';
import { type ClassState, classStore, mayPresent } from './class-store.ts';
import { Outbox } from './outbox.ts';

const LEAD_INTERVAL_MS = 100;
const HERE_INTERVAL_MS = 2_000;
const RETRY_MS = 1_000;
const LED_STORED_AS = 'stormglass.was-led';

const { getState, setState } = classStore;

let isStarted = false;
let socket: ClassSocket | undefined;
let outbox: Outbox | undefined;
/** The place that this tab leads to. It is sent again on each new connection. */
let ownPlace: LeadPlace | undefined;
/** The highest number of each type of frame on the current connection. */
const numbers = new Map<string, number>();

export const sendLead = throttle(LEAD_INTERVAL_MS, () => {
  if (ownPlace !== undefined && mayPresent(getState()))
    socket?.send({ type: 'lead', at: ownPlace });
});

const sendHere = throttle(HERE_INTERVAL_MS, () => {
  const { isAside, step } = getState();
  socket?.send({ type: 'here', status: isAside ? 'aside' : 'with', step });
});

function reportMove(now: ClassState, before: ClassState): void {
  if (now.isAside !== before.isAside || now.step !== before.step) sendHere();
}

export function setOwnPlace(at: LeadPlace): void {
  if (JSON.stringify(at) === JSON.stringify(ownPlace) && getState().isLeading) return;
  ownPlace = at;
  sendLead();
}

export const sendReliably: Outbox['put'] = (path, body) => outbox?.put(path, body);

export const answerPath = (question: string): string => `/questions/${question}/mine`;

/** Finds out who is signed in, and follows the class if there is one. Further calls do nothing. */
export function startClassLink(): void {
  if (isStarted) return;
  isStarted = true;
  classStore.subscribe(reportMove);
  void identify();
}

export function endClassLink(status: 'none' | 'over'): void {
  socket?.close();
  socket = undefined;
  outbox = undefined;
  setState({ status, me: undefined, question: undefined, people: undefined, mine: undefined });
  isStarted = false;
}

async function identify(): Promise<void> {
  const response = await call<PersonDetail>('GET', '/me');
  if (!response.ok) {
    setState({ status: 'none' });
    const { status } = response.problem;
    if (status === 0 || status >= 500) setTimeout(() => void identify(), RETRY_MS);
    return;
  }
  const me = response.value;
  setState({ me });
  if (me.until === null && !(await serverHasClass())) return setState({ status: 'none' });
  // People who may present have work of their own, so they follow only when they ask to.
  setState({ status: 'connecting', isAside: recallAside() ?? mayPresent(getState()) });
  outbox = new Outbox(me.person, onRefusal);
  void outbox.restore().then(showOwnAnswer);
  socket = new ClassSocket({ probe, onFrame, onCut: () => setState({ status: 'cut' }) });
}

async function probe(timeoutMs: number): Promise<boolean> {
  const response = await call<PersonDetail>('GET', '/me', undefined, timeoutMs);
  if (socket === undefined) return false;
  if (response.ok) setState({ me: response.value });
  else if (response.problem.status === 401) endClassLink('over');
  return response.ok;
}

function onRefusal({ type, detail }: Problem): void {
  const refusal =
    type === 'question-closed' ? 'The question was closed before your answer arrived.' : detail;
  setState(({ question }) => ({ refusal, mine: question?.mine }));
}

/** An answer that still waits in the outbox is newer than the one that the server knows. */
function showOwnAnswer(): void {
  const { question } = getState();
  const pending = question && outbox?.pending(answerPath(question.id));
  if (pending !== undefined && pending['round'] === question?.round)
    setState({ mine: Number(pending['answer']) });
}

/** Late is whoever finds a lesson under way on this tab's first connection. */
function lateStepAt(at: LeadPlace | undefined): number | undefined {
  const { status, lateStep } = getState();
  const step = at?.lesson?.step ?? 0;
  const isFirstPlace = status !== 'connected' && tabStorage.getItem(LED_STORED_AS) === null;
  tabStorage.setItem(LED_STORED_AS, 'true');
  return step === lateStep || (isFirstPlace && step > 1) ? step : undefined;
}

function onFrame(frame: Down): void {
  if ('number' in frame) {
    if (frame.number < (numbers.get(frame.type) ?? 0)) return;
    numbers.set(frame.type, frame.number);
  }
  const { status, me, question, mine } = getState();
  switch (frame.type) {
    case 'hello':
      numbers.clear();
      socket?.send({ type: 'follow' });
      socket?.send({ type: 'ping' });
      sendLead();
      sendHere();
      break;
    case 'pong':
      // The first pong comes after the newest frame of each type, so no stale place is shown.
      if (status !== 'connected') setState({ status: 'connected' });
      outbox?.flush();
      break;
    case 'lead':
      if (status === 'connected' && frame.person !== me?.person) ownPlace = undefined;
      setState({
        lead: frame,
        lateStep: lateStepAt(frame.at),
        ...(['over', 'none'].includes(frame.status) && { question: undefined }),
      });
      break;
    case 'question': {
      const isSameVote = question?.id === frame.id && question.round === frame.round;
      if (!isSameVote) setState({ refusal: undefined });
      const isOwnChoiceNewer = isSameVote && frame.status === 'open';
      setState({ question: frame, mine: isOwnChoiceNewer ? (mine ?? frame.mine) : frame.mine });
      showOwnAnswer();
      break;
    }
    case 'people':
      setState({ people: frame });
      break;
    case 'me':
      setState({ me: frame });
      // The response renews the cookie, which would otherwise end at the old `until`.
      void call('GET', '/me');
      break;
    case 'problem':
      setState({ refusal: frame.problem.detail });
      break;
    default:
  }
}
