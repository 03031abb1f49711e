/**
 * The version of the live stream, which its `hello` announces as `protocol`. Clients ignore fields, values,
 * events and frames that they do not know, so only an incompatible change raises it. A client refuses a
 * server with another version. HTTP routes carry their major version in the path, `/api/v1`.
 */
export const CONTRACT_VERSION = 24;
