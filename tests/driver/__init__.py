"""The program behind `./test`: see docs/contribute/testing.md."""
