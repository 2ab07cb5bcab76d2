//! Translates calls of built-in functions.

use lockscope_core::judge::Mode;
use lockscope_core::sim::Micros;
use lockscope_core::systems::postgres::engine::{AdvisoryKey, Function, Scope, SessionId, Value};
use sqlparser::ast;

use super::aggregates::Aggregate;
use super::hash::hash_text;
use super::planner::{Effect, Planner};
use super::rejection::{Planned, UNDEFINED_FUNCTION, unmodelled};
use super::syntax::{call_parts, literal_text};
use super::typed::{Typed, evaluate, number_in, text_in, unify};
use super::types::{Type, text};
use super::views::pid;

impl Planner<'_> {
    pub fn call(&mut self, call: &ast::Function) -> Planned<Typed> {
        let (name, args) = call_parts(call)?;
        let typed = match (name.as_str(), &args[..]) {
            ("nextval", [sequence]) => self.next_value(&literal_text(sequence)?.to_lowercase())?,
            ("pg_snapshot_xmin", [ast::Expr::Function(inner)])
                if call_parts(inner)?.0 == "pg_current_snapshot" =>
            {
                Typed::new(Type::Xid8, |cx, _| cx.call(Function::SnapshotXmin))
            }
            (name, _) if Aggregate::NAMES.contains(&name) => {
                // An aggregate's argument may contain no other aggregate.
                let found = self.aggregates.take();
                let aggregate = Aggregate::new(name, &self.exprs(args)?);
                let Some((mut found, aggregate)) = found.zip(aggregate) else {
                    return unmodelled("this use of", call);
                };
                let result = Typed::column(aggregate.ty, self.bindings.len() + found.len());
                found.push(aggregate);
                self.aggregates = Some(found);
                result
            }
            (name, _) => {
                let args = self.exprs(args)?;
                self.server_function(name, args)?
            }
        };
        Ok(typed.named(&name))
    }

    pub fn next_value(&self, sequence: &str) -> Planned<Typed> {
        let sequence = self.catalog.sequence(sequence)?;
        Ok(Typed::new(Type::Int8, move |cx, _| cx.call(Function::NextValue(sequence))))
    }

    fn server_function(&self, name: &str, mut args: Vec<Typed>) -> Planned<Typed> {
        let timestamp = |at: Micros| Value::Int(at.0 as i64);
        let (attempt, clock) = (self.attempt.clone(), self.environment.clock.clone());
        Ok(match (name, args.len()) {
            ("now" | "current_timestamp" | "transaction_timestamp", 0) => {
                Typed::constant(Type::Timestamptz, timestamp(self.environment.transaction_start))
            }
            ("statement_timestamp", 0) => {
                Typed::constant(Type::Timestamptz, timestamp(clock.get()))
            }
            ("clock_timestamp", 0) => {
                Typed::new(Type::Timestamptz, move |_, _| Ok(timestamp(clock.get())))
            }
            ("pg_backend_pid", 0) => Typed::constant(Type::Pid, pid(self.environment.session)),
            ("pg_current_xact_id", 0) => {
                Typed::new(Type::Xid8, |cx, _| cx.call(Function::TransactionId))
            }
            ("pg_cancel_backend" | "pg_terminate_backend", 1) => {
                let signal =
                    if name == "pg_cancel_backend" { Effect::Cancel } else { Effect::Terminate };
                Typed::pure(Type::Bool, vec![args.remove(0).coerce(Type::Pid)?], move |args| {
                    attempt
                        .borrow_mut()
                        .effects
                        .push(signal(SessionId(number_in(&args[0]) as u32)));
                    Ok(Value::Bool(true))
                })
            }
            ("pg_notify", 2) => {
                let args = signature(args, &[Type::Text; 2])?;
                Typed::new(Type::Void, move |cx, row| {
                    let args = evaluate(&args, cx, row)?;
                    let (channel, payload) = (text_in(&args[0]).into(), text_in(&args[1]).into());
                    attempt.borrow_mut().effects.push(Effect::Notify { channel, payload });
                    Ok(text(""))
                })
            }
            ("pg_advisory_unlock_all", 0) => {
                Typed::new(Type::Void, |cx, _| cx.call(Function::UnlockAll).map(|_| text("")))
            }
            _ if name.contains("_advisory_") => advisory(name, args)?,
            _ => pure_function(name, args)?,
        })
    }
}

fn advisory(name: &str, args: Vec<Typed>) -> Planned<Typed> {
    type Build = fn(AdvisoryKey, Mode, Scope) -> Function;
    let shared = name.strip_suffix("_shared").map(|stem| (stem, Mode::Shared));
    let (stem, mode) = shared.unwrap_or((name, Mode::Exclusive));
    let (ty, scope, build): (_, _, Build) = match stem {
        "pg_advisory_lock" => (Type::Void, Scope::Session, Function::Lock),
        "pg_advisory_xact_lock" => (Type::Void, Scope::Transaction, Function::Lock),
        "pg_try_advisory_lock" => (Type::Bool, Scope::Session, Function::TryLock),
        "pg_try_advisory_xact_lock" => (Type::Bool, Scope::Transaction, Function::TryLock),
        "pg_advisory_unlock" => {
            (Type::Bool, Scope::Session, |key, mode, _| Function::Unlock(key, mode))
        }
        _ => return Err(UNDEFINED_FUNCTION.into()),
    };
    let types: &[Type] = if args.len() == 2 { &[Type::Int4; 2] } else { &[Type::Int8] };
    Ok(Typed::strict(ty, signature(args, types)?, move |cx, args| {
        let key = match args {
            [high, low] => AdvisoryKey::Pair(number_in(high) as i32, number_in(low) as i32),
            _ => AdvisoryKey::Single(number_in(&args[0])),
        };
        let result = cx.call(build(key, mode, scope))?;
        Ok(if ty == Type::Void { text("") } else { result })
    }))
}

fn pure_function(name: &str, args: Vec<Typed>) -> Planned<Typed> {
    Ok(match name {
        "hashtext" => Typed::pure(Type::Int4, signature(args, &[Type::Text])?, |args| {
            Ok(Value::Int((hash_text(text_in(&args[0]), 0) as i32).into()))
        }),
        "hashtextextended" => {
            Typed::pure(Type::Int8, signature(args, &[Type::Text, Type::Int8])?, |args| {
                Ok(Value::Int(hash_text(text_in(&args[0]), number_in(&args[1]))))
            })
        }
        "coalesce" => {
            let (ty, args) = unify(args)?;
            Typed::new(ty, move |cx, row| {
                let mut values = args.iter().map(|arg| (arg.eval)(cx, row));
                values.find(|value| *value != Ok(Value::Null)).unwrap_or(Ok(Value::Null))
            })
        }
        "greatest" | "least" => {
            let choose = if name == "least" { Value::min } else { Value::max };
            let (ty, args) = unify(args)?;
            Typed::new(ty, move |cx, row| {
                let values = evaluate(&args, cx, row)?.into_iter().filter(|it| *it != Value::Null);
                Ok(values.reduce(choose).unwrap_or(Value::Null))
            })
        }
        _ => return unmodelled("the function", name),
    })
}

/// Converts arguments to a function's parameter types.
fn signature(args: Vec<Typed>, types: &[Type]) -> Planned<Vec<Typed>> {
    // A real process id is an integer, so the conversion names it as not modelled.
    let fits = |(arg, ty): (&Typed, &Type)| arg.widens_to(*ty) || arg.ty == Type::Pid;
    if args.len() != types.len() || !args.iter().zip(types).all(fits) {
        return Err(UNDEFINED_FUNCTION.into());
    }
    args.into_iter().zip(types).map(|(arg, ty)| arg.coerce(*ty)).collect()
}
