//! Puts a data set's numbers and the roles' clients into the problem's scenario.

use lockscope_core::run::{ClientSpec, NodeKind, Scenario, compile};
use lockscope_core::sim::Micros;
use lockscope_core::systems::Registry;
use lockscope_narrate::adversary::capital;

use super::form::{Form, Numbers, numbers_at};
use super::goals::requirements;
use super::place::Flaw;
use crate::model::{DataSet, Role};

pub(super) fn data_set(
    form: &Form,
    index: usize,
    shared: &Scenario,
    roles: &[Role],
) -> Result<DataSet, Flaw> {
    let (data, mut scenario) = (&form.data[index], Scenario { typed: true, ..shared.clone() });
    let path = |key: &str| format!("data.{index}.{key}");
    let duration = |key: &str, text: &String| {
        Micros::read(text).map(|_| text.clone()).map_err(|why| Flaw::new(path(key), why))
    };
    if let Some(until) = &data.until {
        scenario.until = duration("until", until)?;
    }
    scenario.cells.extend(data.cells.clone());
    scenario.rows.extend(data.rows.clone());
    for (name, time) in &data.takes {
        let unknown =
            || Flaw::unknown(path("takes"), "step", name, shared.steps.keys().map(String::as_str));
        let step = scenario.steps.get_mut(name).ok_or_else(unknown)?;
        step.program.insert(0, format!("work {}", duration("takes", time)?));
    }
    // A list may leave out the last roles, but no single client.
    let fits = |key: &str, length: usize| {
        let clients =
            |count: usize| roles[..count].iter().map(|role| role.clients.len()).sum::<usize>();
        let message = format!("found {length} values, expected one for each client");
        (0..=roles.len())
            .find(|count| clients(*count) == length)
            .ok_or(Flaw::new(path(key), message))
    };
    fits("starts", data.starts.len())?;
    for (name, numbers) in &data.inputs {
        if let Numbers::Each(list) = numbers {
            fits(&format!("inputs.{name}"), list.len())?;
        }
    }
    for (place, id) in roles.iter().flat_map(|role| &role.clients).enumerate() {
        let client = ClientSpec {
            label: Some(Vec::from_iter(id.split('-').map(capital)).join(" ")),
            start: data.starts.get(place).map(|start| duration("starts", start)).transpose()?,
            inputs: numbers_at(&data.inputs, place),
            program: vec![String::new()],
            ..ClientSpec::default()
        };
        scenario.clients.insert(id.clone(), client);
    }
    let requirements = requirements(&form.goal, data, &scenario, roles)?;
    let outages = data.any_down.map(|count| outages(&scenario, count)).transpose();
    let outages = outages.map_err(|why| Flaw::new(path("any_down"), why))?.unwrap_or_default();
    Ok(DataSet {
        about: data.about.clone(),
        scenario,
        edits: data.edits.clone(),
        outages,
        requirements,
    })
}

/// Each way to choose so many of the lock service's servers.
fn outages(scenario: &Scenario, count: u32) -> Result<Vec<Vec<String>>, String> {
    // An error of the scenario is reported later, at its own line.
    let Ok(compiled) = compile(scenario, &[], &Registry::standard()) else { return Ok(Vec::new()) };
    let names = &compiled.names;
    let servers =
        Vec::from_iter(names.of_kind(NodeKind::Service).map(|server| &names.node(server).id));
    if !(1..=servers.len()).contains(&(count as usize)) {
        return Err(format!("found {count}, expected 1 to {} servers", servers.len()));
    }
    let choices = (0_u32..1 << servers.len()).filter(|bits| bits.count_ones() == count);
    let chosen = |bits: u32| {
        let indices = (0..servers.len()).filter(|index| bits >> index & 1 == 1);
        indices.map(|index| servers[index].clone()).collect()
    };
    Ok(choices.map(chosen).collect())
}
