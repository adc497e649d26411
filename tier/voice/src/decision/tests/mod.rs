mod invariants;
mod model;
mod scenarios;
