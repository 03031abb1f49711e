/**
 * The one class of a server: puts its parts together, and does what concerns several of them.
 */
import type { Server } from 'node:http';
import type { ClassExport } from '@stormglass/contract';
import type { SignIn } from '@stormglass/control';
import { Admission } from '../../access/admission.ts';
import { Invitations } from '../../access/invitations.ts';
import { PersonalLinks } from '../../access/personal-links.ts';
import { Reachability } from '../network/reachability.ts';
import { isInvited, type SignIns } from '../../access/sign-ins.ts';
import { exportRound } from '../rounds/round.ts';
import { Rounds } from '../rounds/rounds.ts';
import type { Shop } from '../rounds/shop.ts';
import type { ClassHooks } from './class-hooks.ts';
import { ClassPolls } from './class-polls.ts';
import { ClassStream } from './class-stream.ts';
import { FrameNumbers } from './frame-numbers.ts';
import { LeadRegister } from './lead-register.ts';
import { Presence } from './presence.ts';
import { exportQuestion } from './question.ts';
import { type QuestionDependencies, Questions } from './questions.ts';

interface ClassroomDependencies extends Omit<QuestionDependencies, 'publish'> {
  readonly signIns: SignIns;
  readonly classHooks: ClassHooks;
  readonly shop: Shop;
  readonly server: Server;
  readonly ownerSecret: string | undefined;
  readonly nowMs: () => number;
}

export class Classroom {
  readonly signIns: SignIns;
  readonly invitations: Invitations;
  readonly personalLinks: PersonalLinks;
  readonly admission: Admission;
  readonly reachability: Reachability;
  readonly lead: LeadRegister;
  readonly questions: Questions;
  readonly rounds: Rounds;
  readonly presence: Presence;
  readonly stream: ClassStream;
  readonly polls: ClassPolls;
  /** Whether `npm run class` started the server. */
  readonly isStartedForClass: boolean;
  readonly #deps: ClassroomDependencies;
  readonly #numbers: FrameNumbers;

  constructor(deps: ClassroomDependencies) {
    const { signIns } = deps;
    const publish = (): number => {
      this.stream.sendSoon();
      this.polls.answerSoon();
      return this.#numbers.next();
    };
    const publishLead = (): number => {
      // The counts leave out the presenter, who may be another one now.
      this.presence.recount();
      return publish();
    };
    this.#deps = deps;
    this.#numbers = new FrameNumbers(deps.cluster);
    this.isStartedForClass = deps.ownerSecret !== undefined;
    this.signIns = signIns;
    this.invitations = new Invitations(deps);
    this.personalLinks = new PersonalLinks(signIns);
    this.admission = new Admission({
      ...deps,
      invitations: this.invitations,
      personalLinks: this.personalLinks,
    });
    this.reachability = new Reachability(deps.server);
    this.lead = new LeadRegister({
      ...deps,
      publish: publishLead,
      hasStream: (person) => this.stream.has(person) || this.polls.has(person),
    });
    this.questions = new Questions({ ...deps, publish });
    this.rounds = new Rounds({ ...deps, publish });
    this.presence = new Presence({ signIns, lead: this.lead, publish });
    this.stream = new ClassStream(this);
    this.polls = new ClassPolls(this, signIns);
    signIns.onChange(() => this.presence.recount());
    signIns.onChange(() => this.rounds.republish());
    if (signIns.hasToken) this.reachability.watchConnections();
  }

  async load(term: AbortSignal): Promise<void> {
    await this.#numbers.load(term);
    await Promise.all([
      this.invitations.load(term),
      this.lead.load(term),
      this.questions.load(term),
      this.rounds.load(term),
    ]);
  }

  /** Signs people out for good. */
  async remove(people: readonly SignIn[]): Promise<void> {
    await Promise.all([
      this.signIns.signOut(people),
      ...people.map(({ person }) => this.questions.withdraw(person)),
    ]);
    for (const person of people) {
      if (isInvited(person)) await this.#deps.classHooks.personLeft(person);
    }
  }

  async export(): Promise<ClassExport> {
    return {
      title: this.invitations.classTitle(),
      exportedAt: new Date(this.#deps.nowMs()).toISOString(),
      people: this.signIns
        .invited()
        .map(({ person: id, name, role, space }) => ({ id, name, role, space })),
      questions: this.questions.all().map(exportQuestion),
      rounds: this.rounds.all().map(exportRound),
      ...(await this.#deps.classHooks.exportFields()),
    };
  }

  /** Deletes people, answers, rounds and spaces. Can be repeated if it was interrupted. */
  async closeClass(): Promise<void> {
    this.lead.end();
    this.stream.sendNow();
    this.polls.answerNow();
    const signedOut = this.signIns.signOut(this.signIns.invited());
    this.lead.forgetIfOver();
    await Promise.all([
      signedOut,
      this.invitations.endAll(),
      this.questions.clear(),
      this.rounds.clear(),
      this.lead.whenWritten(),
    ]);
    await this.#deps.classHooks.closed();
  }

  /** Stops the timers and waits for the disk. The class continues at the next start. */
  async shutDown(): Promise<void> {
    await this.rounds.shutDown();
    this.stream.close();
    this.polls.close();
    this.presence.close();
    await Promise.all(
      [this.lead, this.questions, this.#numbers, this.invitations, this.signIns].map((part) =>
        part.close(),
      ),
    );
  }
}
