"""The runner of the fuzzer's targets: docs/contribute/fuzzing.md."""
