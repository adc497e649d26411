//! The store on real databases. Each test runs on SQLite, and on a PostgreSQL of its own where that is installed.

#[macro_use]
mod harness;

mod answers;
mod automations;
mod bots;
mod caches;
mod calls;
mod cases;
mod connections;
mod conversations;
mod customers;
mod daily_limits;
mod database;
mod facts;
mod flow_runs;
mod inbox;
mod maintenance;
mod providers;
mod set_aside;
mod signals;
mod simulation;
