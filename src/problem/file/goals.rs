//! Writes out a problem's goals for one data set: for each client, and for each order of the clients.

use lockscope_core::run::Scenario;
use lockscope_core::sim::{Expr, LONGEST_LINE, Scanner, Set, Table};
use lockscope_narrate::with_article;

use super::form::{DataForm, GoalForm, Numbers, SerialForm, numbers_at};
use super::place::Flaw;
use crate::model::Role;
use crate::requirement::{Requirement, SerialResult, filled};

/// The names that a goal can put in braces, with their texts.
type Blanks = Vec<(String, String)>;

pub(super) fn requirements(
    goals: &[GoalForm],
    data: &DataForm,
    scenario: &Scenario,
    roles: &[Role],
) -> Result<Vec<Requirement>, Flaw> {
    let mut all = Vec::new();
    for (goal, form) in goals.iter().enumerate() {
        let flaw = |key: &str, message: &str| Flaw::new(format!("goal.{goal}.{key}"), message);
        if form.holds.iter().chain([&form.fails]).any(|text| text.len() > LONGEST_LINE) {
            return Err(flaw(
                "",
                &format!("a goal’s texts have at most {LONGEST_LINE} characters"),
            ));
        }
        let (holds, results) = match (&form.holds, &form.serial) {
            (Some(holds), None) => (holds.clone(), Vec::new()),
            (None, Some(form)) => {
                serial(form, scenario, &roles[0], &format!("goal.{goal}.serial"))?
            }
            _ => return Err(flaw("", "expected either `holds` or `serial` in this goal")),
        };
        let items = items(form.each.as_deref(), data, scenario, roles);
        for blanks in items
            .ok_or(flaw("each", "expected a role, or a list in the `numbers` of every data set"))?
        {
            let fill = |text: &String| {
                blanks.iter().fold(text.clone(), |text, (name, value)| filled(&text, name, value))
            };
            all.push(Requirement {
                goal,
                holds: fill(&holds),
                fails: fill(&form.fails),
                results: results.clone(),
            });
        }
    }
    Ok(all)
}

fn items(
    each: Option<&str>,
    data: &DataForm,
    scenario: &Scenario,
    roles: &[Role],
) -> Option<Vec<Blanks>> {
    let texts = |numbers: Table<String, i64>| {
        Blanks::from_iter(numbers.into_iter().map(|(name, n)| (name, n.to_string())))
    };
    let numbers = |index| texts(numbers_at(&data.numbers, index));
    let Some(each) = each else { return Some(vec![numbers(usize::MAX)]) };
    if let Some(Numbers::Each(list)) = data.numbers.get(each) {
        return Some((0..list.len()).map(numbers).collect());
    }
    let role = roles.iter().find(|role| role.name == each)?;
    let of_client = |((index, id), letter): ((usize, &String), char)| {
        let client = scenario.clients.get(id)?;
        let own = vec![
            ("client".into(), id.clone()),
            ("name".into(), with_article(client.label.as_ref()?)),
            ("letter".into(), letter.into()),
        ];
        Some([own, texts(client.inputs.clone()), numbers(index)].concat())
    };
    role.clients.iter().enumerate().zip('a'..).map(of_client).collect()
}

/// The condition that a cell is what the clients leave if each applies the step once, in some order.
fn serial(
    form: &SerialForm,
    scenario: &Scenario,
    role: &Role,
    path: &str,
) -> Result<(String, Vec<SerialResult>), Flaw> {
    let SerialForm { cell, step } = form;
    let first = *scenario.cells.get(cell).ok_or_else(|| {
        Flaw::unknown(path.into(), "cell", cell, scenario.cells.keys().map(String::as_str))
    })?;
    let parts =
        scenario.steps.get(step).and_then(|step| step.parameter.as_ref().zip(step.result.as_ref()));
    let (parameter, result) = parts.ok_or(Flaw::new(
        path,
        format!("there is no step `{step}` with a `parameter` and a `result`"),
    ))?;
    let mut effects = Vec::new();
    for (id, client) in scenario.clients.iter().filter(|(id, _)| role.clients.contains(id)) {
        let names = Vec::from_iter([parameter].into_iter().chain(client.inputs.keys()).cloned());
        let formula = Expr::parse(&mut Scanner::new(result), &names)
            .map_err(|why| Flaw::new(format!("scenario.steps.{step}.result"), why.to_string()))?;
        let input = |place: usize| client.inputs.values().nth(place.checked_sub(1)?).copied();
        effects.push((format!("crashed({id})"), formula.bound(&input)));
    }
    let mut open = vec![SerialResult {
        value: first,
        excuses: effects.iter().map(|effect| effect.0.clone()).collect(),
    }];
    let mut results = Set::new();
    while let Some(result) = open.pop() {
        for (excuse, formula) in effects.iter().filter(|effect| result.excuses.contains(&effect.0))
        {
            let excuses = result.excuses.iter().filter(|other| *other != excuse).cloned().collect();
            open.push(SerialResult { value: formula.eval(&[result.value]), excuses });
        }
        results.insert(result);
    }
    let condition = |result: &SerialResult| {
        [&[format!("{cell} == {}", result.value)], &result.excuses[..]].concat().join(" and ")
    };
    Ok((
        Vec::from_iter(results.iter().map(condition)).join(" or "),
        results.iter().cloned().collect(),
    ))
}
