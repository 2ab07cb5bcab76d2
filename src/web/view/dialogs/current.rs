//! Shows the one dialog that is open.

use lockscope_state::model::DialogKind;
use lockscope_state::settings::PageSettings;
use yew::{Callback, Html, component, use_force_update};

use super::comparison::comparison_dialog;
use super::exhaustive::{EveryPause, EveryPauseProps};
use super::export::{ExportDialog, ExportProps};
use super::fault_menu::{FaultMenu, FaultMenuProps};
use super::frame::close;
use super::go_to_step::go;
use super::help::help;
use super::settings::settings;
use super::threshold::threshold_dialog;
use crate::browser;
use crate::browser::component::part;
use crate::browser::dispatch::StateProps;
use crate::view::sandbox::incident::IncidentDialog;
use crate::view::story::debate::claims_dialog;
use crate::view::sweep::dialog::SweepDialog;

/// The open dialog, if any.
pub fn dialogs(props: &StateProps) -> Html {
    let StateProps { state, to } = props.clone();
    let Some(kind) = state.dialog else {
        return comparison_dialog(&state, &to)
            .or_else(|| claims_dialog(&state, &to))
            .unwrap_or_else(|| threshold_dialog(&state, &to));
    };
    let on_close = close(&to);
    match kind {
        DialogKind::Fault(act) => {
            let node = state.program;
            part::<FaultMenu>("fault", FaultMenuProps { state, to, node, act, on_close })
        }
        DialogKind::Incident => part::<IncidentDialog>("incident", props.clone()),
        DialogKind::Sweep => part::<SweepDialog>("sweep", props.clone()),
        DialogKind::GoToStep => go(&state, &to, on_close),
        DialogKind::Share => part::<ExportDialog>("share", ExportProps { state, on_close }),
        DialogKind::Help | DialogKind::Settings => part::<WithSettings>("settings", props.clone()),
        DialogKind::EveryPause(variant) => {
            part::<EveryPause>("every pause", EveryPauseProps { page: props.clone(), variant })
        }
    }
}

/// Help or Settings. Settings live outside the state, so a change must render the dialog itself.
#[component]
fn WithSettings(props: &StateProps) -> Html {
    let again = use_force_update();
    let change = Callback::from(move |(key, word): (&'static str, String)| {
        let line = browser::settings().line();
        browser::change_settings(PageSettings::parse(&format!("{line} {key}={word}")));
        again.force_update();
    });
    let (now, on_close) = (browser::settings(), close(&props.to));
    if props.state.dialog == Some(DialogKind::Help) {
        help(now.letters, &change, on_close)
    } else {
        settings(now, &change, on_close)
    }
}
