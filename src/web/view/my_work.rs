//! The page that saves all of a learner's work to a file, and opens such a file.

use lockscope_state::strings::work_file::{ABOUT, MAY_BE_DELETED, MERGES, MY_WORK};
use lockscope_state::strings::{FILES, SAVE_WORK};
use yew::prelude::*;

use super::open_file::OpenFile;
use super::storage_warning::save_work;
use super::translation::translatable;
use super::widgets::button;

#[component]
pub fn MyWork() -> Html {
    let result = use_state_eq(|| "");
    let setter = result.setter();
    let onclick = move |_| setter.set(save_work(None));
    translatable(html! {
        <div class="page">
            <main class="home my-work">
                <h1>{ MY_WORK }</h1>
                <p>{ ABOUT }</p>
                <div class="files" role="group" aria-label={FILES}>
                    { button("plain", onclick, SAVE_WORK) }
                    <OpenFile />
                    <p role="status">{ *result }</p>
                </div>
                <p>{ MERGES }</p>
                <p class="note">{ MAY_BE_DELETED }</p>
            </main>
        </div>
    })
}
