//! Shows the one dialog that is open.

use lockscope_state::page::DialogKind;
use yew::prelude::*;

use super::adversary::AdversaryDialog;
use super::comparison::ComparisonDialog;
use super::export::ExportDialog;
use super::fault_menu::FaultMenu;
use super::frame::close;
use super::go_to_step::go;
use super::help::help;
use crate::browser::dispatch::{Shared, StateProps};
use crate::view::sandbox::incident::IncidentDialog;
use crate::view::story::debate::claims_dialog;
use crate::view::sweep::dialog::SweepDialog;

/// The open dialog, if any.
pub fn dialogs(props: &StateProps) -> Html {
    let StateProps { state, to } = props;
    let Some(kind) = state.page.dialog() else { return result_dialog(props) };
    let on_close = close(to);
    match kind {
        DialogKind::Fault(act) => {
            html! { <FaultMenu {state} {to} node={state.workbench.program()} {act} {on_close} /> }
        }
        DialogKind::Incident => html! { <IncidentDialog {state} {to} /> },
        DialogKind::Sweep => html! { <SweepDialog {state} {to} /> },
        DialogKind::GoToStep => go(state, to, on_close),
        DialogKind::Share => html! { <ExportDialog {state} {on_close} /> },
        DialogKind::Help => help(on_close),
        DialogKind::EveryPause(variant) => {
            html! { <AdversaryDialog page={props} linked={Some(variant)} /> }
        }
        DialogKind::Adversary => html! { <AdversaryDialog page={props} linked={None::<usize>} /> },
    }
}

/// The dialog for a comparison or for the claims of a debate, while the state has one.
fn result_dialog(StateProps { state, to }: &StateProps) -> Html {
    if let Some(comparison) = state.workbench.comparison().cloned() {
        html! { <ComparisonDialog comparison={Shared(comparison)} {to} /> }
    } else {
        claims_dialog(state, to).unwrap_or_default()
    }
}
