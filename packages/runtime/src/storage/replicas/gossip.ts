/**
 * Sends the writes that this node has accepted to the other holders of one key. Each holder is sent what the
 * value has gained since that holder's last acknowledgment. In a new term, it is sent the whole value.
 */
import { type Capsule, deltaSince, type Key, type StorageId, versionOf } from '@stormglass/core';
import { siblingPreviewsOf, toVersionVector, valuePreviewOf } from '@stormglass/contract';
import { GOSSIP_MS } from '../../limits.ts';
import type { Cancel } from '../../ports/timers.ts';
import { parseAddress } from '../../protocol/address.ts';
import type { ReplicaContext } from './replica-context.ts';

export interface GossipOptions {
  readonly key: Key;
  readonly tenure: string;
  /** All holders, the owner first. */
  readonly nodes: readonly StorageId[];
  readonly durable: () => Capsule | undefined;
  readonly onOwnerHas?: (value: Capsule) => void;
}

interface Peer {
  readonly node: StorageId;
  /** The last value that the peer has acknowledged as saved. */
  receipted?: Capsule;
  isBehind: boolean;
  /** True while a gossip message to the peer is in flight. There is at most one at a time. */
  isAsked: boolean;
  cancel?: Cancel;
}

export class Gossip {
  readonly #context: ReplicaContext;
  readonly #options: GossipOptions;
  #peers: readonly Peer[];
  #cancelRound: Cancel | undefined;
  #writes = 0;

  constructor(context: ReplicaContext, options: GossipOptions) {
    this.#context = context;
    this.#options = options;
    const others = options.nodes.filter((node) => node !== context.id);
    this.#peers = others.map((node) => ({ node, isBehind: false, isAsked: false }));
  }

  get nodes(): readonly StorageId[] {
    return this.#options.nodes;
  }

  /** Call when writes that this node has accepted are durable. */
  tellAll(writes: number): void {
    this.#writes += writes;
    for (const peer of this.#peers) peer.isBehind = true;
    this.#planRound();
  }

  tellOwner(): void {
    for (const peer of this.#peers) peer.isBehind ||= this.#isOwner(peer);
    this.#planRound();
  }

  close(): void {
    this.#cancelRound?.();
    for (const peer of this.#peers) peer.cancel?.();
    this.#peers = [];
  }

  #isOwner({ node }: Peer): boolean {
    return node === this.#options.nodes[0];
  }

  #planRound(): void {
    if (!this.#peers.some(({ isBehind }) => isBehind)) return;
    const { ports, gossipMs = GOSSIP_MS } = this.#context;
    this.#cancelRound ??= ports.timers.after(gossipMs, () => {
      this.#cancelRound = undefined;
      for (const peer of this.#peers) if (peer.isBehind && !peer.isAsked) this.#tell(peer);
    });
  }

  #tell(peer: Peer): void {
    const { key, tenure, durable, onOwnerHas } = this.#options;
    const value = durable();
    if (value === undefined) return;
    const writes = this.#isOwner(peer) ? this.#writes : 0;
    this.#writes -= writes;
    peer.isBehind = false;
    peer.isAsked = true;
    const capsule = deltaSince(peer.receipted, value) ?? value;
    const gossip = { type: 'storage.gossip', key, tenure, capsule, taken: writes } as const;
    peer.cancel = this.#context.links.ask(peer.node, gossip, () => {
      peer.isAsked = false;
      peer.receipted = value;
      if (this.#isOwner(peer)) onOwnerHas?.(value);
      this.#planRound();
    });
  }
}

/** Emits the event for this node having joined and saved what another holder sent. */
export function emitGossip(
  { id, ports }: ReplicaContext,
  { from, key, capsule }: { readonly from: string; readonly key: Key; readonly capsule: Capsule },
  after: Capsule,
  { nodes, isCollected }: { readonly nodes: readonly StorageId[]; readonly isCollected?: boolean },
): void {
  if (!ports.events.isListening('storage.gossip')) return;
  const hasPreviews = ports.events.omitsPreviews !== true;
  ports.events.emit({
    kind: 'storage.gossip',
    from: parseAddress(from).id,
    to: id,
    keys: [key],
    versions: { [key]: toVersionVector(versionOf(after)) },
    sent: { [key]: toVersionVector(versionOf(capsule)) },
    key,
    replicas: [...nodes],
    preview: hasPreviews ? valuePreviewOf(after) : undefined,
    values: siblingPreviewsOf(after, hasPreviews),
    ...(isCollected === true && { isCollected }),
  });
}
