//! Around an editor: what has become of the text in the browser's storage, and its earlier versions.

use lockscope_state::saved_work::versions::{Status, Version};
use lockscope_state::strings;
use yew::prelude::*;

use crate::browser::versioned_draft::VersionedDraft;
use crate::browser::{date_and_time, drafts, keep_focus, storage};
use crate::view::widgets::named_button;

/// For above an editor, where a long program cannot push it out of sight.
pub fn storage_note() -> Html {
    html! {
        if drafts::is_at_risk() {
            <p class="note" role="alert">{ if storage::session().is_some() { strings::DRAFT_IN_TAB_ONLY } else { strings::DRAFT_NOT_KEPT } }</p>
        }
    }
}

/// `code` gives the programs in a version's texts.
pub fn earlier_versions(
    draft: &VersionedDraft,
    code: fn(&[String]) -> Vec<String>,
    redraw: &UseForceUpdateHandle,
) -> Html {
    let on_restore = &replacing(draft, redraw);
    let (texts, versions) = (draft.texts(), draft.versions());
    let earlier = Vec::from_iter(versions.all().iter().filter(|one| one.texts != texts));
    let last_pass = versions.candidates().into_iter().find(|one| one.status == Status::Passed);
    let has_pass = last_pass.is_some_and(|pass| earlier.contains(&pass));
    html! {
        <div class="versions">
            <p class="quiet" role="status">{ if draft.is_overtaken() { strings::CHANGED_ELSEWHERE } else { "" } }</p>
            if !earlier.is_empty() {
                <details>
                    <summary>{ strings::earlier_versions(earlier.len(), has_pass) }</summary>
                    <ol>
                        for version in earlier {
                            { entry(version, code(&version.texts), on_restore) }
                        }
                    </ol>
                </details>
            }
        </div>
    }
}

/// A callback that puts other texts into the editors.
pub fn replacing(draft: &VersionedDraft, redraw: &UseForceUpdateHandle) -> Callback<Vec<String>> {
    let (draft, redraw) = (draft.clone(), redraw.clone());
    Callback::from(move |texts: Vec<String>| {
        draft.replace(&texts);
        redraw.force_update();
        // The change may remove its own button.
        keep_focus("main");
    })
}

fn entry(version: &Version, programs: Vec<String>, on_restore: &Callback<Vec<String>>) -> Html {
    let (texts, time) = (version.texts.clone(), time(version.saved_ms));
    let name = format!("{}: {time}", strings::RESTORE_VERSION);
    html! {
        <li>
            if version.status == Status::Passed {
                <strong class="word-fenced">{ strings::VERSION_PASSED }</strong>
            }
            <span class="quiet">{ time }</span>
            { named_button("quietly", name, on_restore.reform(move |_| texts.clone()), strings::RESTORE_VERSION) }
            for program in programs {
                <pre dir="ltr">{ program }</pre>
            }
        </li>
    }
}

fn time(saved_ms: u64) -> String {
    match saved_ms {
        0 => strings::VERSION_UNDATED.into(),
        _ => date_and_time(saved_ms),
    }
}
