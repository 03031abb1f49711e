/** Names one more request header that an answer depends on. */
import type { FastifyReply } from 'fastify';

export function addVary(reply: FastifyReply, header: string): void {
  reply.header('vary', [reply.getHeader('vary') ?? [], header].flat().join(', '));
}
