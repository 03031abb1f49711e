/** The engine cannot be used as it is set up. The message names cause and remedy, and never the password. */
export class EngineRefused extends Error {
  override readonly name = 'EngineRefused';
}
