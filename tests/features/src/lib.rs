//! No code: the manifest is the point.
//!
//! Cargo unites the features of all packages that a command selects. This package is a default member, so
//! `cargo build --profile test` selects it and compiles each dependency as the tests do. The program does not depend on
//! it: a build with `-p centralita-node`, as `./release` and the image make, has none of these features.
