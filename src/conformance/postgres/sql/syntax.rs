//! Parses SQL text, and reads names and literals from the syntax tree.

use sqlparser::ast::{self, Ident, ObjectName, ObjectNamePart};
use sqlparser::dialect::PostgreSqlDialect;
use sqlparser::parser::Parser;
use sqlparser::tokenizer::{Token, Tokenizer};

use super::rejection::{Planned, unmodelled};
use crate::transcript::NotModelled;

/// Bounds the depth of the tree. The parser limits nesting, but not a chain such as `1 + 1 + …`.
const MOST_TOKENS: usize = 500;

/// Parses statements.
///
/// # Errors
/// The parser's grammar differs from PostgreSQL's, so a syntax error counts as not modelled.
pub fn parse(sql: &str) -> Result<Vec<ast::Statement>, NotModelled> {
    let dialect = PostgreSqlDialect {};
    let tokens = Tokenizer::new(&dialect, sql).tokenize().unwrap_or_default();
    if tokens.iter().filter(|token| !matches!(token, Token::Whitespace(_))).count() > MOST_TOKENS {
        return Err(format!("SQL of more than {MOST_TOKENS} tokens"));
    }
    Parser::parse_sql(&dialect, sql).map_err(|error| format!("the syntax of `{sql}` ({error})"))
}

/// A name, in lower case unless it is quoted.
pub fn folded(name: &Ident) -> String {
    if name.quote_style.is_some() { name.value.clone() } else { name.value.to_ascii_lowercase() }
}

/// A name that has no schema.
pub fn unqualified(name: &ObjectName) -> Planned<String> {
    match &name.0[..] {
        [ObjectNamePart::Identifier(name)] => Ok(folded(name)),
        _ => unmodelled("the qualified name", name),
    }
}

/// The text of a number or a string.
pub fn literal_text(expr: &ast::Expr) -> Planned<&str> {
    if let ast::Expr::Value(literal) = expr
        && let ast::Value::Number(text, _) | ast::Value::SingleQuotedString(text) = &literal.value
    {
        return Ok(text);
    }
    unmodelled("in place of a literal, the expression", expr)
}

/// The value of a literal number.
pub fn literal_number<T: std::str::FromStr>(expr: &ast::Expr) -> Planned<T> {
    literal_text(expr)?.parse().or_else(|_| unmodelled("the number", expr))
}

/// Whether an expression is the keyword `DEFAULT`, which the parser reads as a name.
pub fn is_default(expr: &ast::Expr) -> bool {
    matches!(expr, ast::Expr::Identifier(name) if name.to_string().eq_ignore_ascii_case("default"))
}

/// The expressions among a call's arguments. `count(*)` has none.
pub fn positional(args: &[ast::FunctionArg]) -> Planned<Vec<&ast::Expr>> {
    let mut exprs = Vec::new();
    for arg in args {
        match arg {
            ast::FunctionArg::Unnamed(ast::FunctionArgExpr::Expr(expr)) => exprs.push(expr),
            ast::FunctionArg::Unnamed(ast::FunctionArgExpr::Wildcard) if args.len() == 1 => {}
            _ => return unmodelled("the argument", arg),
        }
    }
    Ok(exprs)
}

/// The name and the arguments of a call without further clauses.
pub fn call_parts(call: &ast::Function) -> Planned<(String, Vec<&ast::Expr>)> {
    let is_plain = call.over.is_none() && call.filter.is_none() && call.within_group.is_empty();
    let args = match &call.args {
        ast::FunctionArguments::None => Vec::new(),
        ast::FunctionArguments::List(list)
            if is_plain && list.duplicate_treatment.is_none() && list.clauses.is_empty() =>
        {
            positional(&list.args)?
        }
        _ => return unmodelled("the call", call),
    };
    Ok((unqualified(&call.name)?, args))
}
