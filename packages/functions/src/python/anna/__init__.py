"""The part of Anna's client that Cloudburst's programs import. No index of packages has the original."""
