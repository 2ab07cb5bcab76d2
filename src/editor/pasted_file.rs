//! Recognises a whole file of Python or Java, and shows the usual lock in its language and in ours.

use crate::catalogue::{Group, Word};
use crate::tokens::tokens;

/// The same lock in two languages, each with its name.
pub type Comparison = [(&'static str, &'static str); 2];

/// Python with redis-py, Java with Jedis, and the program.
const ON_A_KEY: [&str; 3] = [
    "token = str(uuid.uuid4())
while not r.set('lock', token, nx=True, px=10000):
    time.sleep(1)
# the work
r.eval(RELEASE, 1, 'lock', token)",
    "String token = UUID.randomUUID().toString();
SetParams free = SetParams.setParams().nx().px(10000);
while (jedis.set(\"lock\", token, free) == null) {
    Thread.sleep(1000);
}
// the work
jedis.eval(RELEASE, List.of(\"lock\"), List.of(token));",
    "let token = random()
loop
    SET lock token NX PX 10000
    if ok break
    sleep 1s
end
# the work
EVAL \"
    if redis.call('get', KEYS[1]) == ARGV[1] then
        return redis.call('del', KEYS[1])
    end
\" 1 lock token",
];

const ON_A_ROW: [&str; 3] = [
    "cur.execute('SELECT id FROM jobs WHERE id = %s FOR UPDATE', [me])
# the work
conn.commit()",
    "conn.setAutoCommit(false);
var lock = conn.prepareStatement(\"SELECT id FROM jobs WHERE id = ? FOR UPDATE\");
lock.setInt(1, me);
lock.executeQuery();
// the work
conn.commit();",
    "BEGIN
SELECT id FROM jobs WHERE id = :me FOR UPDATE
# the work
COMMIT",
];

const FROM_A_LIBRARY: [&str; 3] = [
    "lock.acquire()\ntry:\n    ...  # the work\nfinally:\n    lock.release()",
    "lock.lock();\ntry {\n    // the work\n} finally {\n    lock.unlock();\n}",
    "acquire\n# the work\nrelease",
];

/// The first line that only a file of another language has, and the comparison for that language.
pub(crate) fn pasted_file(text: &str, words: &[Word]) -> Option<(usize, Comparison)> {
    let (line, is_java) =
        text.split('\n').enumerate().find_map(|(line, code)| match tokens(code)[..] {
            ["import" | "package", _, .., ";"]
            | ["public" | "private", _, _, ..]
            | ["class", _, .., "{"] => Some((line, true)),
            ["import", _, ..]
            | ["from", _, "import", ..]
            | ["def", _, "(", ..]
            | ["async", "def", ..]
            | ["class", _, .., ":"] => Some((line, false)),
            _ => None,
        })?;
    let has = |group| words.iter().any(|word| word.group == group);
    let sets_free_key = ["nx=", ".nx(", "setnx"].iter().any(|call| text.contains(call));
    let [python, java, own] = match () {
        () if has(Group::Keys) || sets_free_key && !has(Group::Sql) => ON_A_KEY,
        () if has(Group::Sql) => ON_A_ROW,
        () => FROM_A_LIBRARY,
    };
    Some((line, [if is_java { ("Java", java) } else { ("Python", python) }, ("Here", own)]))
}
