/**
 * Decides whether spaces other than `main` may run code (docs/operating/access.md#without-a-jail).
 */
import type { ClassDetail } from '@stormglass/contract';
import type { Failure } from '@stormglass/core';
import type { Cluster } from '../adapters/cluster/cluster.ts';

const NO_JAIL: Failure = {
  type: 'unsupported-language',
  detail:
    'This server has no jail, so only the space main runs code. Its owner can install bubblewrap, ' +
    "allow guests' code in Invite, or start the server with JAIL=optional.",
};

export class GuestCode {
  /** Whether the owner has allowed it in an invitation. Set once the class exists. */
  isAllowedByOwner: () => boolean = () => false;
  readonly #supervisor: Cluster['supervisor'];
  readonly #needsJail: boolean;
  #lacksJail = false;

  constructor({ supervisor }: Cluster, needsJail: boolean) {
    this.#supervisor = supervisor;
    this.#needsJail = needsJail;
    this.#noteProcesses();
  }

  /** A worker that is starting has no process yet. While none has one, the last finding holds. */
  #noteProcesses(): void {
    const started = this.#supervisor.workers().filter(({ state }) => state !== 'starting');
    const processes = [...started, ...this.#supervisor.spares()];
    if (processes.length > 0) this.#lacksJail = processes.some(({ jailed }) => !jailed);
  }

  get noJail(): ClassDetail['noJail'] {
    this.#noteProcesses();
    if (!this.#lacksJail) return undefined;
    return process.platform === 'linux' ? 'missing' : 'unsupported';
  }

  readonly refusal = (): Failure | undefined =>
    this.#needsJail && this.noJail !== undefined && !this.isAllowedByOwner() ? NO_JAIL : undefined;
}
