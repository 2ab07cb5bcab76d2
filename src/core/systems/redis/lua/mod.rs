//! The part of Lua 5.1 that lock scripts use: locals, `if`, operators, `redis.call` and `return`.
//!
//! It has no loops, so every script ends. Its numbers are whole, because the simulation has no
//! floating point. The parser refuses all other Lua by name. No library fits: those in Rust have
//! later versions of Lua, with other numbers, and each is larger than all of the simulated Redis.

mod conditions;
mod interpreter;
mod parser;
mod syntax;
mod tokens;

pub(super) use conditions::checks_owner;
pub(super) use interpreter::{Host, run};
pub(super) use parser::parse;
pub(super) use syntax::{KeyArgument, LuaScript};
