//! The cluster, and the learner's presses and keys on it.

use lockscope_cluster::{Act, Cluster, Moment, Options};
use lockscope_core::sim::ProcId;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::browser;
use crate::browser::dispatch::Shared;
use crate::browser::dom_tree::use_dom_tree;

#[derive(Properties, PartialEq)]
pub struct ClusterProps {
    pub cluster: Shared<Cluster>,
    pub moment: Moment,
    pub options: Options,
    pub on_act: Callback<Act>,
}

/// One moment of a run. It fills its parent.
#[component]
pub fn ClusterView(props: &ClusterProps) -> Html {
    let (root, focus) = (use_node_ref(), use_state_eq(|| None::<String>));
    let (menu, on_act) = use_menu(&root, &props.on_act);
    let options = Options { focus: (*focus).clone(), menu, ..props.options.clone() };
    // This must see the focus before the picture changes.
    use_kept_focus(&root);
    let picture = use_dom_tree(props.cluster.picture(props.moment, &options));
    let (onclick, onpointerdown) = use_presses(&on_act);
    let onfocusin = use_callback(focus.setter(), |event: FocusEvent, focus| {
        focus.set(event.target_unchecked_into::<Element>().get_attribute("data-stop"));
    });
    let onkeydown =
        use_callback((root.clone(), menu, on_act), |event: KeyboardEvent, (root, menu, on_act)| {
            let closes = menu.filter(|_| ["Escape", "Tab"].contains(&event.key().as_str()));
            if let Some(node) = closes {
                on_act.emit(Act::Menu(node));
            }
            if closes.is_some() || root.cast().and_then(|root| move_focus(&root, &event)).is_some()
            {
                event.prevent_default();
            }
        });
    html! {
        <div class="cluster-box" ref={root} {onclick} {onpointerdown} {onfocusin} {onkeydown}>
            { picture }
        </div>
    }
}

/// The node whose menu is open, and the handler for all presses. Any press closes the menu. The
/// focus moves into the menu, and back to its button.
#[hook]
fn use_menu(root: &NodeRef, on_act: &Callback<Act>) -> (Option<ProcId>, Callback<Act>) {
    let (menu, last) = (use_state_eq(|| None::<ProcId>), use_mut_ref(|| None::<ProcId>));
    let (root, close) = (root.clone(), menu.setter());
    use_effect_with((menu.is_some(), root.clone()), move |(is_open, root)| {
        let root = root.cast::<Element>().filter(|_| *is_open);
        let outside = browser::document().zip(root).map(|(document, root)| {
            browser::listen(&document, "pointerdown", move |event| {
                if event.target_dyn_into::<Element>().is_some_and(|own| !root.contains(Some(&own)))
                {
                    close.set(None);
                }
            })
        });
        move || drop(outside)
    });
    use_effect_with(*menu, move |open| {
        let selector = match (open, last.replace(*open)) {
            (Some(_), _) => "[role=menuitem]".into(),
            (None, Some(node)) => {
                format!("[data-stop='menu {0}'], [data-stop='member {0}']", node.0)
            }
            (None, None) => return,
        };
        focus_first(root.cast(), &selector);
    });
    let on_act =
        use_callback((*menu, menu.setter(), on_act.clone()), |act, (open, menu, on_act)| {
            if let Act::Menu(node) = act {
                return menu.set(Some(node).filter(|node| Some(*node) != *open));
            }
            menu.set(None);
            on_act.emit(act);
        });
    (*menu, on_act)
}

/// A message has moved on before a click ends, so a pointer holds it back as it goes down.
/// That press's click must then do nothing to whatever has come to lie under the pointer.
#[hook]
fn use_presses(on_act: &Callback<Act>) -> (Callback<MouseEvent>, Callback<PointerEvent>) {
    let has_held = use_mut_ref(|| false);
    let is_spent = has_held.clone();
    let onclick = use_callback(on_act.clone(), move |event: MouseEvent, on_act| {
        let is_new = !is_spent.take() || event.detail() == 0;
        // *Wake* has turned into *Pause* before the second click of a double click.
        let takes_back =
            |act: &Act| event.detail() == 2 && matches!(act, Act::Pause(_) | Act::Wake(_));
        if let Some(act) = act_of(&event).filter(|act| is_new && !takes_back(act)) {
            on_act.emit(act);
        }
    });
    let onpointerdown = use_callback(on_act.clone(), move |event: PointerEvent, on_act| {
        let hold = act_of(&event).filter(|act| matches!(act, Act::Hold(_)) && event.button() == 0);
        has_held.replace(hold.is_some());
        hold.into_iter().for_each(|act| on_act.emit(act));
    });
    (onclick, onpointerdown)
}

fn act_of(event: &Event) -> Option<Act> {
    let pressed = event.target_dyn_into::<Element>()?.closest("[data-act]").ok()??;
    Act::parse(&pressed.get_attribute("data-act")?)
}

/// Hands the focus to the cluster's Tab stop if its button goes, as that of a message does.
#[hook]
fn use_kept_focus(root: &NodeRef) {
    let root = root.cast::<Element>();
    let before = browser::document().and_then(|document| document.active_element());
    let before =
        before.filter(|active| root.as_ref().is_some_and(|root| root.contains(Some(active))));
    use_effect(move || {
        let is_gone = before.is_some_and(|button| !button.is_connected());
        focus_first(root.filter(|_| is_gone), "[tabindex='0']");
    });
}

fn focus_first(root: Option<Element>, selector: &str) {
    if let Some(Ok(Some(found))) = root.map(|root| root.query_selector(selector)) {
        let _ = found.unchecked_into::<HtmlElement>().focus();
    }
}

/// Left and right visit every button. Up and down lead to the next tier or band.
fn move_focus(root: &Element, event: &KeyboardEvent) -> Option<()> {
    if event.ctrl_key() || event.alt_key() || event.meta_key() || event.shift_key() {
        return None;
    }
    let menu = root.query_selector("[role=menu]").ok()?;
    let found = menu.as_ref().unwrap_or(root).query_selector_all("button").ok()?;
    let buttons = (0..found.length()).filter_map(|index| found.item(index));
    let mut buttons = Vec::from_iter(buttons.map(JsCast::unchecked_into::<HtmlElement>));
    buttons.retain(|button| button.offset_width() > 0);
    let key = event.key();
    match key.as_str() {
        "ArrowRight" | "ArrowDown" | "End" => {}
        "ArrowLeft" | "ArrowUp" | "Home" => buttons.reverse(),
        _ => return None,
    }
    let here = event.target_unchecked_into::<HtmlElement>();
    let row = |button: &HtmlElement| button.closest(".tier, .band").ok().flatten();
    let mut ahead = buttons.iter().skip_while(|button| **button != here).skip(1);
    let next = match key.as_str() {
        "ArrowDown" | "ArrowUp" if menu.is_none() => ahead.find(|button| row(button) != row(&here)),
        "Home" | "End" => ahead.last(),
        _ => ahead.next(),
    };
    next.unwrap_or(&here).focus().ok()
}
