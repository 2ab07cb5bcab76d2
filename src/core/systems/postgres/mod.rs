//! PostgreSQL: advisory locks, rows and transactions.

pub mod engine;
