/** The seed of the soak's round. The other suites have 1. */
export const SEED = Number(process.env['STORMGLASS_SEED'] ?? 1);
