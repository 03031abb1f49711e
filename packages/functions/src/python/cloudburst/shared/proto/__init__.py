"""The constants of the protocol."""
