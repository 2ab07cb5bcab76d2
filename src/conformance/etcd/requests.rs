//! Reads a transcript's step as a request.

use std::cmp::Ordering::{Equal, Greater, Less};

use lockscope_core::systems::etcd::{
    Compare, Field, Key, Keys, LeaseId, Op, Put, Range, Request, Txn, Watch,
};
use serde_json::Value;

use super::answers::Shown;
use crate::compare::Symbols;
use crate::fields::StepFields;
use crate::transcript::NotModelled;

/// The fields of a step, with the leases that earlier steps have named.
pub struct Reader<'r, 'a> {
    pub args: &'r StepFields<'a>,
    pub symbols: &'r Symbols,
}

impl Reader<'_, '_> {
    pub fn request(&self) -> Result<(Request, Shown), NotModelled> {
        let (args, mut shown) = (self.args, Shown::default());
        let request = match args.of() {
            "txn" => {
                let mut branch = |index: usize, name| {
                    let (ops, fields) = self.each(name, |op| op.operation())?.into_iter().unzip();
                    shown.branches[index] = fields;
                    Ok::<_, NotModelled>(ops)
                };
                let (success, failure) = (branch(0, "success")?, branch(1, "failure")?);
                Request::Txn(Txn {
                    compare: self.each("compare", |c| c.compare())?,
                    success,
                    failure,
                })
            }
            "compact" => {
                // Physical compaction only delays the reply.
                args.flag("physical")?;
                Request::Compact(args.number("revision")?)
            }
            "lease_grant" => {
                shown.lease_revision = true;
                Request::Grant { id: self.lease("id")?, ttl: args.number("ttl")? }
            }
            "lease_revoke" => Request::Revoke(self.lease("lease")?),
            "lease_keepalive" => Request::KeepAlive(self.lease("lease")?),
            "lease_ttl" => Request::TimeToLive(self.lease("lease")?),
            "lease_list" => Request::Leases,
            "watch" => Request::Watch(self.watch()?),
            "lock" => Request::Lock { name: self.text("name")?, lease: self.lease("lease")? },
            "unlock" => Request::Op(Op::Delete(Keys::One(self.text("key")?))),
            _ => return self.operation().map(|(op, shown)| (Request::Op(op), shown)),
        };
        args.done().map(|()| (request, shown))
    }

    /// Reads each object of a list. An operation has its name in the field `op`.
    fn each<T>(
        &self,
        name: &str,
        read: impl Fn(&Reader<'_, '_>) -> Result<T, NotModelled>,
    ) -> Result<Vec<T>, NotModelled> {
        let Some(list) = self.args.take(name) else { return Ok(Vec::new()) };
        let one = |item: &Value| {
            let args =
                StepFields::new(name, item.as_object().ok_or_else(|| self.args.wrong(name))?);
            let op = args.word("op")?;
            read(&Reader { args: &args.called(op), symbols: self.symbols })
        };
        list.as_array().ok_or_else(|| self.args.wrong(name))?.iter().map(one).collect()
    }

    fn operation(&self) -> Result<(Op, Shown), NotModelled> {
        let args = self.args;
        let op = match args.of() {
            "range" => Op::Range(self.range()?),
            "delete" => Op::Delete(self.keys()?),
            "put" => Op::Put(Put {
                key: self.text("key")?,
                value: if args.take("value").is_some() {
                    self.text("value")?
                } else {
                    Key::default()
                },
                lease: self.lease("lease")?,
                ignore_value: args.flag("ignore_value")?,
                ignore_lease: args.flag("ignore_lease")?,
            }),
            other => return Err(format!("the operation `{other}`")),
        };
        let shown = Shown { previous: args.flag("prev_kv")?, ..Shown::default() };
        args.done().map(|()| (op, shown))
    }

    fn range(&self) -> Result<Range, NotModelled> {
        let args = self.args;
        let number = |name| args.whole(name).map(Option::unwrap_or_default);
        Ok(Range {
            keys: self.keys()?,
            revision: number("revision")?,
            limit: usize::try_from(number("limit")?).unwrap_or(0),
            sort: self.field("sort_target")?.unwrap_or(Field::Key),
            descending: match args.text("sort_order")? {
                None | Some("NONE" | "ASCEND") => false,
                Some("DESCEND") => true,
                Some(_) => return Err(args.wrong("sort_order")),
            },
            created: [number("min_create_revision")?, number("max_create_revision")?],
            modified: [number("min_mod_revision")?, number("max_mod_revision")?],
            serializable: args.flag("serializable")?,
            count_only: args.flag("count_only")?,
            keys_only: args.flag("keys_only")?,
        })
    }

    fn compare(&self) -> Result<Compare, NotModelled> {
        let allowed: &[_] = match self.args.of() {
            "==" => &[Equal],
            "!=" => &[Less, Greater],
            "<" => &[Less],
            ">" => &[Greater],
            other => return Err(format!("the comparison `{other}`")),
        };
        let field = self.field("target")?.filter(|field| *field != Field::Key);
        let field = field.ok_or_else(|| self.args.wrong("target"))?;
        let (number, text) = match field {
            Field::Value => (0, self.text("value")?),
            Field::Lease => (self.lease("value")?, Key::default()),
            _ => (self.args.number("value")?, Key::default()),
        };
        let keys = self.keys()?;
        self.args.done().map(|()| Compare { keys, field, allowed, number, text })
    }

    fn watch(&self) -> Result<Watch, NotModelled> {
        let filters = self.args.texts("filters")?.unwrap_or_default();
        if filters.iter().any(|filter| !["NOPUT", "NODELETE"].contains(filter)) {
            return Err(self.args.wrong("filters"));
        }
        Ok(Watch {
            keys: self.keys()?,
            start_revision: self.args.whole("start_revision")?.unwrap_or(0),
            prev_kv: self.args.flag("prev_kv")?,
            no_put: filters.contains(&"NOPUT"),
            no_delete: filters.contains(&"NODELETE"),
        })
    }

    fn field(&self, name: &str) -> Result<Option<Field>, NotModelled> {
        let Some(word) = self.args.text(name)? else { return Ok(None) };
        Ok(Some(match word.to_lowercase().as_str() {
            "key" => Field::Key,
            "value" => Field::Value,
            "create" => Field::Create,
            "mod" => Field::Mod,
            "version" => Field::Version,
            "lease" => Field::Lease,
            _ => return Err(self.args.wrong(name)),
        }))
    }

    fn keys(&self) -> Result<Keys, NotModelled> {
        let key = self.text("key")?;
        Ok(if self.args.flag("prefix")? { Keys::Prefix(key) } else { Keys::One(key) })
    }

    /// A text, with the lease's id in place of a final `{hex:lease1}`.
    fn text(&self, name: &str) -> Result<Key, NotModelled> {
        let text = self.args.word(name)?;
        let Some((start, symbol)) = text.strip_suffix('}').and_then(|t| t.split_once("{hex:"))
        else {
            return Ok(text.into());
        };
        let lease = self.symbols.get(symbol).ok_or_else(|| self.args.wrong(name))?;
        Ok(format!("{start}{lease:x}").into())
    }

    /// A number or a symbol. A missing field means no lease.
    fn lease(&self, name: &str) -> Result<LeaseId, NotModelled> {
        let Some(value) = self.args.take(name) else { return Ok(0) };
        let named = || LeaseId::try_from(self.symbols.get(value.as_str()?)?).ok();
        value.as_i64().or_else(named).ok_or_else(|| self.args.wrong(name))
    }
}
