/**
 * Clients up to contract 16 refuse a whole answer for one value that they do not know, and name no version in
 * their requests. So a list leaves out its rows with a newer value, unless the request has {@link
 * CONTRACT_HEADER}.
 */

/** The request header in which a client names its contract version. Such a client takes unknown values. */
export const CONTRACT_HEADER = 'stormglass-contract';

/** The values that clients without the header know. These lists never grow. */
export const releasedValues = {
  status: ['running', 'succeeded', 'failed', 'cancelled'],
  consistency: [
    'lww',
    'repeatable-read',
    'single-key-causal',
    'multi-key-causal',
    'causal',
    'causal-cut',
  ],
  condition: [
    'damaged-records',
    'storage-full',
    'data-missing',
    'history-unavailable',
    'worker-start-failed',
    'engine-unreachable',
    'engine-not-replicated',
    'machine-unreachable',
  ],
} as const;
