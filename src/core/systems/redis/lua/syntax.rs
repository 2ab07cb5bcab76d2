//! A parsed script.

use std::rc::Rc;

use crate::systems::redis::signatures::Signature;

/// Above this, Lua’s floating point skips whole numbers.
pub(super) const LARGEST: i64 = 1 << 53;

#[derive(Debug)]
pub(in crate::systems::redis) struct LuaScript {
    pub(super) body: Vec<Step>,
    /// The number of locals. Each declaration has a slot of its own.
    pub(super) slots: usize,
    /// Every command that the script may send.
    pub calls: Vec<(&'static Signature, KeyArgument)>,
    /// Whether it can return a value.
    pub returns: bool,
    /// Its number of tokens, which bounds its work.
    pub size: u64,
}

/// What is known about a command's key before the script runs.
#[derive(Debug)]
pub(in crate::systems::redis) enum KeyArgument {
    /// `KEYS[1]`
    Given(i64),
    Named(Rc<str>),
    Computed,
}

#[derive(Debug)]
pub(super) enum Step {
    /// Sets these slots. Those without a value become `nil`.
    Set(Vec<usize>, Vec<Term>),
    /// The first block whose condition holds. `else` and `do` have the condition `true`.
    Choose(Vec<(Term, Vec<Step>)>),
    Call(Term),
    Return(Term),
}

#[derive(Debug)]
pub(super) enum Term {
    Constant(Value),
    Local(usize),
    Element(List, Box<Term>),
    Length(List),
    /// `.ok` of a status reply.
    Status(Box<Term>),
    Not(Box<Term>),
    Binary(Operator, Box<Term>, Box<Term>),
    Function(Function, Vec<Term>),
    /// `redis.call`, or with the flag `redis.pcall`.
    Command(&'static Signature, Vec<Term>, bool),
}

#[derive(Clone, Copy, Debug)]
pub(super) enum List {
    Keys,
    Arguments,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Operator {
    Or,
    And,
    Equal,
    Unequal,
    Less,
    LessEqual,
    Greater,
    GreaterEqual,
    Join,
    Add,
    Subtract,
    Multiply,
    Remainder,
    /// `math.floor(a / b)`
    DivideDown,
    /// `math.ceil(a / b)`
    DivideUp,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Function {
    ToNumber,
    ToString,
    /// `math.floor` or `math.ceil` of a whole number.
    Round,
    Least,
    Greatest,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum Value {
    Nil,
    Bool(bool),
    Number(i64),
    Text(Rc<str>),
    /// The table that stands for a status or an error. It equals only itself. The number is its
    /// place among the run's tables.
    Table(usize),
}
