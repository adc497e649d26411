//! Encryption, tokens and limits, as nodes, the web tier and clients share them.
