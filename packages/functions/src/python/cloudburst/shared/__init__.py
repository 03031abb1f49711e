"""What a connection takes and returns."""
