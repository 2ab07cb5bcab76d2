//! Tests of the database engine where programs cannot reach it.

use std::rc::Rc;

use lockscope_core::judge::Mode::{self, Exclusive, Shared};
use lockscope_core::systems::postgres::engine::{
    AdvisoryKey, Database, Expr, Function, Isolation, OnConflict, Progress, Query, Scope,
    SequenceId, SessionId, SqlState, Statement, TableDef, TableId, Value,
};

/// A table of a unique key and a serial number, and three sessions in transactions.
fn begun(isolation: Isolation) -> (Database, [SessionId; 3]) {
    let mut db = Database::default();
    db.create_table(TableDef { unique: vec![vec![0]], check: None }, Vec::new());
    db.create_sequence(1);
    let sessions = [(); 3].map(|()| db.connect());
    for session in sessions {
        db.execute(session, &Statement::Begin(isolation));
    }
    (db, sessions)
}

fn call(function: Function) -> Expr {
    Rc::new(move |context, _| context.call(function))
}

fn insert_or_skip(keys: &[i64]) -> Statement {
    let row = |&key: &i64| -> Vec<Expr> {
        vec![Rc::new(move |_, _| Ok(Value::Int(key))), call(Function::NextValue(SequenceId(0)))]
    };
    let values = Query::Values(keys.iter().map(row).collect());
    Statement::Query(Query::Insert(TableId(0), values.into(), Some(OnConflict::default())).into())
}

fn lock(key: i64, mode: Mode) -> Statement {
    let function = Function::Lock(AdvisoryKey::Single(key), mode, Scope::Transaction);
    Statement::Query(Query::Values(vec![vec![call(function)]]).into())
}

#[test]
fn a_statement_that_waited_repeats_neither_its_rows_nor_its_sequence_values() {
    let (mut db, [a, b, _]) = begun(Isolation::ReadCommitted);
    db.execute(a, &Statement::Savepoint("s".into()));
    db.execute(a, &insert_or_skip(&[7]));
    assert_eq!(db.execute(b, &insert_or_skip(&[6, 7])), Progress::Waiting);
    assert_eq!(db.wake(), None);
    db.execute(a, &Statement::RollbackTo("s".into()));
    assert!(matches!(db.wake(), Some((_, Progress::Done(answer))) if answer.rows.len() == 2));
    db.execute(b, &Statement::Commit);
    let rows: Vec<_> = db.committed_rows(TableId(0)).cloned().collect();
    assert_eq!(rows, [[6, 2], [7, 3]].map(|row| row.map(Value::Int)));
}

#[test]
fn a_crash_undoes_the_draws_that_no_commit_has_saved() {
    let draw = || {
        let next = call(Function::NextValue(SequenceId(0)));
        Statement::Query(Query::Values(vec![vec![next]]).into())
    };
    let next_after = |steps: Vec<(usize, Statement)>| {
        let (mut db, sessions) = begun(Isolation::ReadCommitted);
        for (index, statement) in steps {
            db.execute(sessions[index], &statement);
        }
        db.crash();
        let session = db.connect();
        let Progress::Done(answer) = db.execute(session, &draw()) else { panic!("no value") };
        answer.rows[0][0].clone()
    };
    let (commit, rollback) = (|| Statement::Commit, || Statement::Rollback);
    let (save, back) = (Statement::Savepoint("s".into()), Statement::RollbackTo("s".into()));
    for (steps, next) in [
        (vec![(0, draw())], 1),
        (vec![(0, draw()), (0, commit())], 2),
        (vec![(0, draw()), (1, commit())], 1),
        (vec![(0, draw()), (1, insert_or_skip(&[7])), (1, commit())], 3),
        (vec![(0, draw()), (0, rollback()), (0, lock(1, Shared))], 1),
        (vec![(0, save), (0, draw()), (0, back), (0, commit())], 2),
    ] {
        assert_eq!(next_after(steps), Value::Int(next));
    }
}

#[test]
fn repeatable_read_cannot_skip_a_key_that_its_snapshot_lacks() {
    let (mut db, [a, b, _]) = begun(Isolation::RepeatableRead);
    db.execute(a, &insert_or_skip(&[7]));
    db.execute(b, &insert_or_skip(&[7]));
    db.execute(a, &Statement::Commit);
    assert_eq!(db.wake(), Some((b, Progress::Failed(SqlState::SERIALIZATION_FAILURE))));
}

#[test]
fn a_cycle_that_only_the_queue_closes_has_no_victim() {
    let (mut db, [a, b, c]) = begun(Isolation::ReadCommitted);
    db.execute(a, &lock(1, Shared));
    db.execute(c, &lock(2, Exclusive));
    for (session, key, mode) in [(b, 1, Exclusive), (c, 1, Shared), (a, 2, Exclusive)] {
        assert_eq!(db.execute(session, &lock(key, mode)), Progress::Waiting);
    }
    assert_eq!(db.check_deadlock(a), Progress::Waiting);
    assert!(matches!(db.wake(), Some((session, Progress::Done(_))) if session == c));
}
