/**
 * The ports of the controller's services, on Node and the server's log.
 */
import { availableParallelism } from 'node:os';
import type { ControlPorts, ScalingClock } from '@stormglass/control';
import { nodeTimers, storedCodec, systemRandom, turns } from '@stormglass/node';
import type { Logger } from 'pino';

export const nodePorts = (logger: Logger, nowMs = (): number => Date.now()): ControlPorts => ({
  clock: { nowUs: () => Math.floor(performance.now() * 1_000) },
  nowMs,
  timers: nodeTimers,
  random: systemRandom(),
  turns,
  codecOf: storedCodec,
  warn: (err, message) => logger.warn({ err }, message),
  onBug: (err) => logger.error({ err }, 'bug'),
});

export const systemScalingClock: ScalingClock = {
  nowMs: () => performance.now(),
  cpuMs: () => {
    const { user, system } = process.threadCpuUsage();
    return (user + system) / 1_000;
  },
  cores: availableParallelism,
  atEndOfTurn: (then) => void setImmediate(then),
  after: (delayMs, wake) => {
    const timer = setTimeout(() => void wake(), delayMs).unref();
    return () => clearTimeout(timer);
  },
};
