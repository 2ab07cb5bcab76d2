//! The fault menu: injects process, clock, network and message faults. The fault table
//! supplies the buttons.

use lockscope_core::run::{
    EditForm, EditTarget, FAULTS, FaultSpec, MenuButton, MenuSlot, NodeKind, fault_offers,
};
use lockscope_core::sim::{Micros, ProcId, Ratio};
use lockscope_narrate as narrate;
use lockscope_narrate::isolated;
use lockscope_state::action::EditAction;
use lockscope_state::current_run::faults::{Injection, MenuChoice, OCCASIONS};
use lockscope_state::current_run::number_field::{in_seconds, seconds};
use lockscope_state::page::Act;
use lockscope_state::{Action, State, strings};
use yew::prelude::*;

use super::frame::{Dialog, select_on_focus};
use crate::browser::dispatch::{Dispatcher, Shared};
use crate::view::handlers::typed;
use crate::view::widgets::Choice;

/// The longest fault that the field takes.
const LONGEST: Micros = Micros::from_secs(600);

#[derive(Properties, PartialEq)]
pub struct FaultMenuProps {
    pub state: Shared<State>,
    pub to: Dispatcher,
    pub node: ProcId,
    /// The fault that Enter injects.
    pub act: Option<Act>,
    pub on_close: Callback<()>,
}

/// The dialog that offers the lesson's faults for a process.
#[component]
pub fn FaultMenu(props: &FaultMenuProps) -> Html {
    let state = &props.state;
    let node = use_state_eq(|| props.node);
    let typed_length = use_state_eq(|| None::<String>);
    let typed_moment = use_state_eq(|| None::<String>);
    let word = use_state_eq(|| OCCASIONS[0].to_string());
    let wrong = use_state_eq(|| false);
    let peer = use_state_eq(|| ProcId(u16::MAX));
    let task = use_state_eq(|| 0);
    // An exercise about messages may forbid a pause.
    let needs_message = || state.task_needs(|edit| matches!(edit.target, EditTarget::Message(..)));
    let usual = || if needs_message() { Act::Cut } else { Act::Pause };
    let kind = use_state_eq(|| Some(props.act.unwrap_or_else(usual)));
    let rate = use_state_eq(|| 0);
    let side = use_state_eq(Vec::<ProcId>::new);
    // The menu starts with the lesson's faults. One button reveals the rest.
    let more = use_state_eq(|| false);
    let suggested =
        use_memo((), |()| props.act.is_none().then(|| state.suggested_fault()).flatten());
    let nodes = state.nodes();
    let me = *node;
    let earlier = use_memo(me, |me| state.earlier_moment(*me));
    let latest = LONGEST.max(state.show().run.end);
    let at =
        typed_moment.as_deref().map_or(*earlier, |text| seconds(text).filter(|at| *at <= latest));
    let bad_moment = typed_moment.is_some() && at.is_none();
    let moment =
        (*typed_moment).clone().unwrap_or_else(|| in_seconds(at.unwrap_or(state.moment())));
    let length = typed_length.as_deref().unwrap_or("12");
    let then = state.before_fault(at.or(*earlier));
    let menu = Menu { props, then, me, at, bad_moment, length, wrong: wrong.setter(), more: *more };
    let suggested = (*suggested).clone().map(|fault| {
        let span = typed_length.as_deref().and_then(span);
        span.and_then(|span| state.suggestion_lasting(&fault.0, span)).unwrap_or(fault)
    });
    let starts_at_node = props.act.is_none() && suggested.is_none();
    let onsubmit = Callback::from(|event: SubmitEvent| event.prevent_default());
    let (pauses, crashes) = break_process(&menu, &word, &task);
    let kinds = [
        (Some(Act::Pause), pauses),
        (Some(Act::Crash), vec![crashes]),
        (Some(Act::Cut), vec![break_ways(&menu, &nodes, &peer, &side)]),
        (Some(Act::Clock), break_clock(&menu, &rate)),
        (None, vec![group(strings::OTHER_FAULTS, menu.of_process(MenuSlot::Process))]),
    ];
    html! {
        <Dialog title={strings::ADD_FAULT} class="break-dialog" on_close={&props.on_close}>
            if let Some((edit, words)) = &suggested {
                { suggestion(props, edit, words) }
                <h3>{ strings::frame::OWN_FAULT }</h3>
            }
            <form novalidate=true {onsubmit}>
                <div class="fault-fields">
                    { choose(strings::WHICH, starts_at_node, &nodes, me, node.setter()) }
                    { moment_field(moment, bad_moment.then_some(latest), store_text(&typed_moment)) }
                    { length_field(length, props.act, store_text(&typed_length)) }
                </div>
                <div role="alert">
                    if *wrong && span(length).is_none() {
                        <p class="wrong">{ strings::BAD_LENGTH }</p>
                    }
                </div>
                { one_kind(kinds, &kind) }
            </form>
            { offered(state, &more) }
        </Dialog>
    }
}

/// A tab for each kind of fault that the lesson offers, and the controls of the chosen kind.
fn one_kind(kinds: [(Option<Act>, Vec<Group>); 5], chosen: &UseStateHandle<Option<Act>>) -> Html {
    let mut kinds = Vec::from(kinds);
    kinds.retain(|(_, groups)| groups.iter().any(Option::is_some));
    let shown = kinds.iter().position(|(kind, _)| *kind == **chosen).unwrap_or(0);
    let tab = |(index, (kind, _)): (usize, &(Option<Act>, _))| {
        let (kind, choose) = (*kind, chosen.setter());
        let name = match kind {
            Some(Act::Pause) => "Pause",
            Some(Act::Crash) => "Crash",
            Some(Act::Cut) => "Network",
            Some(Act::Clock) => "Clock",
            _ => "Other",
        };
        html! { <button type="button" aria-pressed={(index == shown).to_string()} onclick={move |_| choose.set(kind)}>{ name }</button> }
    };
    let groups = kinds.get(shown).into_iter().flat_map(|(_, groups)| groups.iter().flatten());
    html! {
        <>
            <div class="picture-tabs fault-tabs" role="group" aria-label={strings::frame::KIND_OF_FAULT}>
                { for kinds.iter().enumerate().map(tab) }
            </div>
            <div key={shown}>{ for groups.cloned() }</div>
        </>
    }
}

/// The field for the start time. `limit` is the latest time, given only while the text is invalid.
fn moment_field(value: String, limit: Option<Micros>, oninput: Callback<InputEvent>) -> Html {
    html! {
        <div>
            <label class="stack fault-moment">
                { strings::OWN_FAULT_AT }
                <input
                    type="text"
                    inputmode="decimal"
                    autocomplete="off"
                    {value}
                    {oninput}
                    onfocus={select_on_focus()}
                    aria-invalid={limit.map(|_| "true")}
                />
            </label>
            <div aria-live="polite">
                if let Some(limit) = limit {
                    <p class="wrong">{ strings::bad_moment(&in_seconds(limit)) }</p>
                }
            </div>
        </div>
    }
}

/// The field for the duration. It takes the focus when a shortcut has chosen a fault that lasts.
fn length_field(value: &str, act: Option<Act>, oninput: Callback<InputEvent>) -> Html {
    let autofocus = matches!(act, Some(Act::Pause | Act::Cut | Act::Clock));
    html! {
        <label class="stack">
            { strings::LENGTH }
            <input
                type="number"
                {autofocus}
                {oninput}
                onfocus={select_on_focus()}
                value={value.to_owned()}
                min="0.001"
                max="600"
                step="any"
                inputmode="decimal"
            />
        </label>
    }
}

/// A button that adds a whole fault with one press.
fn suggestion(props: &FaultMenuProps, edit: &str, words: &str) -> Html {
    let (to, edit) = (props.to.clone(), edit.to_string());
    let onclick = props
        .on_close
        .reform(move |_: MouseEvent| to.dispatch(Action::Edit(EditAction::Add(edit.clone()))));
    html! {
        <button type="button" class="primary" autofocus=true {onclick}>
            { isolated(words) }
        </button>
    }
}

/// Lists the lesson's faults, with a button that reveals the rest.
fn offered(state: &State, more: &UseStateHandle<bool>) -> Html {
    let all = fault_offers(|fault| !fault.buttons.is_empty());
    let names: Vec<&str> = all.iter().filter(|o| state.offers(o.0)).map(|o| o.1).collect();
    if names.len() == all.len() {
        return html! {};
    }
    let (setter, next) = (more.setter(), !**more);
    let onclick = Callback::from(move |_: MouseEvent| setter.set(next));
    html! {
        <p class="offered">
            <span class="quiet">{ strings::offered(&names.join(", ")) }</span>
            { " " }
            <button type="button" class="quietly" aria-expanded={more.to_string()} {onclick}>
                { if **more { strings::FEWER_FAULTS } else { strings::MORE_FAULTS } }
            </button>
        </p>
    }
}

/// The reason why a fault is unavailable, or `None` if it is available.
type WhyNot = Option<String>;

/// A row of the menu, or `None` if the lesson offers none of its faults.
type Group = Option<Html>;

/// What all buttons of the menu share.
struct Menu<'a> {
    props: &'a FaultMenuProps,
    /// The state when the fault starts.
    then: State,
    me: ProcId,
    /// The start time, unless the fault starts at the playhead.
    at: Option<Micros>,
    /// Whether the typed start time is invalid.
    bad_moment: bool,
    /// The typed duration.
    length: &'a str,
    /// Shows the error for an invalid duration.
    wrong: UseStateSetter<bool>,
    /// Whether the menu also shows the faults that the lesson does not offer.
    more: bool,
}

impl Menu<'_> {
    /// The offered buttons of a slot, in the order of the fault table.
    fn buttons(
        &self,
        slot: MenuSlot,
        choice: &MenuChoice,
        why_not: &dyn Fn(&FaultSpec) -> WhyNot,
    ) -> Vec<Html> {
        let mut shortcut = shortcut(slot);
        let mut buttons = Vec::new();
        for fault in FAULTS {
            for button in fault.buttons.iter().filter(|button| button.slot == slot) {
                let asked_for = shortcut.take().is_some_and(|act| Some(act) == self.props.act);
                if self.more || fault.offered_as.is_none_or(|o| self.props.state.offers(o.0)) {
                    let why_not = why_not(fault);
                    let ready = asked_for && why_not.is_none();
                    buttons.push(act_button(self, fault, button, choice.clone(), why_not, ready));
                }
            }
        }
        buttons
    }

    /// Why the process cannot be stopped, if it has crashed or finished.
    fn gone(&self) -> WhyNot {
        let world = self.then.show().world(self.then.head());
        match (world.is_down(self.me), world.has_ended(self.me)) {
            (true, _) => Some(strings::DOWN.into()),
            (_, true) => Some(strings::PROGRAM_OVER.into()),
            _ => None,
        }
    }

    /// Like `buttons`, for a slot whose faults need a running process.
    fn of_process(&self, slot: MenuSlot) -> Vec<Html> {
        let (gone, halt) = (self.gone(), self.then.show().world(self.then.head()).halt(self.me));
        let why_not = |fault: &FaultSpec| match (fault.form, halt) {
            // A stop during an equal or stronger stop would change nothing.
            (EditForm::Stop(how), Some((active, until))) if gone.is_none() && active >= how => {
                Some(strings::stopped_until(&narrate::moment(until)))
            }
            _ => gone.clone(),
        };
        self.buttons(slot, &MenuChoice::None, &why_not)
    }

    /// Like `buttons`, for a slot whose buttons are never disabled.
    fn enabled(&self, slot: MenuSlot, choice: &MenuChoice) -> Vec<Html> {
        self.buttons(slot, choice, &|_| None)
    }
}

/// The keyboard shortcut that selects the first button of a slot.
fn shortcut(slot: MenuSlot) -> Option<Act> {
    match slot {
        MenuSlot::Stop => Some(Act::Pause),
        MenuSlot::Crash | MenuSlot::Down => Some(Act::Crash),
        MenuSlot::ClockForward => Some(Act::Clock),
        MenuSlot::Link | MenuSlot::CutLink => Some(Act::Cut),
        _ => None,
    }
}

/// A button that injects a fault of the typed duration. Enter presses the `ready` button. A
/// disabled button shows the reason.
fn act_button(
    menu: &Menu<'_>,
    fault: &'static FaultSpec,
    button: &'static MenuButton,
    choice: MenuChoice,
    why_not: WhyNot,
    ready: bool,
) -> Html {
    let (props, node, wrong) = (menu.props, menu.me, menu.wrong.clone());
    let (to, length, on_close) =
        (props.to.clone(), menu.length.to_string(), props.on_close.clone());
    let (able, at) = (why_not.is_none() && !menu.bad_moment, menu.at);
    let onclick = Callback::from(move |event: MouseEvent| {
        event.prevent_default();
        match span(&length) {
            _ if !able => {}
            Some(span) => {
                let choice = choice.clone();
                to.dispatch(Action::Edit(EditAction::Inject(Injection {
                    fault,
                    button,
                    node,
                    choice,
                    span,
                    at,
                })));
                on_close.emit(());
            }
            None => wrong.set(true),
        }
    });
    let kind = if ready { "submit" } else { "button" };
    let class = classes!("plain", ready.then_some("ready"));
    // A crash has no length to type first.
    let autofocus = ready && props.act == Some(Act::Crash);
    html! {
        <span class="act">
            <button
                type={kind}
                {class}
                aria-disabled={(!able).then_some("true")}
                {autofocus}
                {onclick}
            >
                { button.label }
                if let Some(why) = why_not {
                    <span class="why-not">{ why }</span>
                }
            </button>
        </span>
    }
}

/// A labelled group of fault buttons.
fn group(word: &'static str, acts: Vec<Html>) -> Group {
    (!acts.is_empty()).then(|| {
        html! {
            <div class="fault-group" role="group" aria-label={word}>
                <p class="kind" aria-hidden="true">{ word }</p>
                <div class="acts">{ for acts }</div>
            </div>
        }
    })
}

/// A dropdown beside the buttons that apply its value.
fn row(
    label: &'static str,
    options: Vec<(String, String)>,
    value: String,
    on_choice: Callback<String>,
    buttons: Vec<Html>,
) -> Group {
    (!buttons.is_empty()).then(|| {
        html! {
            <div class="fault-group">
                <Choice {label} {options} {value} {on_choice} />
                <div class="acts">{ for buttons }</div>
            </div>
        }
    })
}

/// The controls that pause a process, and those that crash or restart it.
fn break_process(
    menu: &Menu<'_>,
    word: &UseStateHandle<String>,
    task: &UseStateHandle<usize>,
) -> (Vec<Group>, Group) {
    let crashes = if menu.then.show().world(menu.then.head()).is_down(menu.me) {
        menu.enabled(MenuSlot::Down, &MenuChoice::None)
    } else {
        menu.of_process(MenuSlot::Crash)
    };
    let mut pauses = vec![group(strings::STOP_IT, menu.of_process(MenuSlot::Stop))];
    if menu.gone().is_none() {
        pauses.extend([before_instruction(menu, word), one_task(menu, task)]);
    }
    (pauses, group(strings::LET_IT_DIE, crashes))
}

/// The controls that pause a client before one of its coming instructions.
fn before_instruction(menu: &Menu<'_>, word: &UseStateHandle<String>) -> Group {
    let coming = menu.then.occasions(menu.me);
    let chosen = *coming.iter().find(|w| **w == **word).or(coming.first())?;
    let setter = word.setter();
    let on_choice = Callback::from(move |value: String| setter.set(value));
    let options = coming.iter().map(|w| (w.to_string(), w.to_string())).collect();
    let buttons = menu.enabled(MenuSlot::Instruction, &MenuChoice::Instruction(chosen));
    row(strings::ITS_NEXT, options, chosen.to_string(), on_choice, buttons)
}

/// The controls that pause one of several tasks.
fn one_task(menu: &Menu<'_>, task: &UseStateHandle<usize>) -> Group {
    let names = menu.then.show().run.names();
    let tasks = names.tasks.get(usize::from(menu.me.0)).filter(|t| t.len() > 1)?;
    let chosen = if **task < tasks.len() { **task } else { 0 };
    let options = tasks.iter().enumerate().map(|(i, name)| (i.to_string(), name.clone())).collect();
    let buttons = menu.enabled(MenuSlot::Task, &MenuChoice::Task(tasks[chosen].clone()));
    row(strings::ONE_TASK, options, chosen.to_string(), store_index(task), buttons)
}

/// The controls that set a clock or change its rate.
fn break_clock(menu: &Menu<'_>, rate: &UseStateHandle<usize>) -> Vec<Group> {
    let mut steps = menu.enabled(MenuSlot::ClockForward, &MenuChoice::None);
    steps.append(&mut menu.enabled(MenuSlot::ClockBack, &MenuChoice::None));
    let name = |r: &Ratio| if r.den == 1 { format!("×{}", r.num) } else { format!("×{r}") };
    let options = RATES.iter().enumerate().map(|(i, r)| (i.to_string(), name(r))).collect();
    let chosen = RATES.get(**rate).copied().unwrap_or(Ratio::ONE);
    let buttons = menu.enabled(MenuSlot::ClockRate, &MenuChoice::Rate(chosen));
    let speed =
        row(strings::SPEED_OF_CLOCKS, options, rate.to_string(), store_index(rate), buttons);
    vec![group(strings::ITS_CLOCKS, steps), speed]
}

/// Stores the choice of a dropdown whose values are indices.
fn store_index(index: &UseStateHandle<usize>) -> Callback<String> {
    let setter = index.setter();
    Callback::from(move |value: String| setter.set(value.parse().unwrap_or(0)))
}

/// The clock rates in the menu. The learner can type other rates as an edit.
const RATES: [Ratio; 6] = [
    Ratio { num: 4, den: 5 },
    Ratio { num: 1, den: 2 },
    Ratio { num: 99, den: 100 },
    Ratio { num: 5, den: 4 },
    Ratio { num: 2, den: 1 },
    Ratio::ONE,
];

/// The controls that cut links and drop, delay or duplicate messages.
fn break_ways(
    menu: &Menu<'_>,
    nodes: &[(ProcId, String, NodeKind)],
    peer: &UseStateHandle<ProcId>,
    side: &UseStateHandle<Vec<ProcId>>,
) -> Group {
    let (state, me) = (&menu.then, menu.me);
    let mut peers: Vec<_> = nodes.iter().filter(|n| n.0 != me).cloned().collect();
    let other = other(&peers, **peer)?;
    let choice = MenuChoice::Peer(other);
    let severed = state.show().world(state.head()).is_cut(me, other);
    let mut buttons = menu.enabled(link_slot(severed), &choice);
    let offers_links = !buttons.is_empty();
    if !severed {
        buttons.append(&mut menu.enabled(MenuSlot::OneWay, &choice));
    }
    let silent = state.next_message(me, other).is_none().then(|| strings::NO_MESSAGE.to_string());
    buttons.append(&mut menu.buttons(MenuSlot::Message, &choice, &|_| silent.clone()));
    if buttons.is_empty() {
        return None;
    }
    let (shown, acts) = if offers_links && **peer == EVERYBODY {
        (EVERYBODY, sides(menu, &peers, side))
    } else {
        (other, html! { <div class="acts">{ for buttons }</div> })
    };
    if offers_links && peers.len() > 1 {
        peers.push((EVERYBODY, strings::TWO_SIDES.into(), NodeKind::Client));
    }
    let way = choose(strings::WAY_TO, false, &peers, shown, peer.setter());
    Some(html! { <div class="fault-group">{ way }{ acts }</div> })
}

fn link_slot(severed: bool) -> MenuSlot {
    if severed { MenuSlot::CutLink } else { MenuSlot::Link }
}

/// The controls for a partition: this node and the ticked nodes against all others.
fn sides(
    menu: &Menu<'_>,
    others: &[(ProcId, String, NodeKind)],
    side: &UseStateHandle<Vec<ProcId>>,
) -> Html {
    let (state, me) = (&menu.then, menu.me);
    let with = |node: &ProcId| side.contains(node);
    let boxes = others.iter().map(|(node, label, _)| {
        let (side, node) = (side.clone(), *node);
        let onchange = move |_| {
            let rest = side.iter().copied().filter(|other| *other != node);
            side.set(rest.chain((!side.contains(&node)).then_some(node)).collect());
        };
        html! {
            <label class="choice">
                <input type="checkbox" checked={with(&node)} {onchange} />
                <span>{ isolated(label) }</span>
            </label>
        }
    });
    let near: Vec<ProcId> = others.iter().map(|o| o.0).filter(with).chain([me]).collect();
    let far: Vec<ProcId> = others.iter().map(|o| o.0).filter(|n| !with(n)).collect();
    let nobody = far.is_empty().then(|| strings::NOBODY_LEFT.to_string());
    let world = state.show().world(state.head());
    let severed = nobody.is_none() && near.iter().all(|a| far.iter().all(|b| world.is_cut(*a, *b)));
    let label = &state.show().run.names().node(me).label;
    let buttons =
        menu.buttons(link_slot(severed), &MenuChoice::Sides(near, far), &|_| nobody.clone());
    html! {
        <>
            <fieldset class="sides">
                <legend>{ strings::together_with(label) }</legend>
                <div>{ for boxes }</div>
            </fieldset>
            <div class="acts">{ for buttons }</div>
        </>
    }
}

/// The entry in the peer list that selects a partition into two sides.
const EVERYBODY: ProcId = ProcId(u16::MAX - 1);

/// Stores the typed text, because a change to another field renders this field again.
fn store_text(text: &UseStateHandle<Option<String>>) -> Callback<InputEvent> {
    let setter = text.setter();
    Callback::from(move |event| setter.set(Some(typed(event))))
}

/// The other end of a link: the chosen peer, by default a lock service.
fn other(peers: &[(ProcId, String, NodeKind)], chosen: ProcId) -> Option<ProcId> {
    let service = || peers.iter().find(|p| p.2 == NodeKind::Service);
    let found = peers.iter().find(|p| p.0 == chosen).or_else(service).or_else(|| peers.first());
    found.map(|p| p.0)
}

fn choose(
    label: &'static str,
    autofocus: bool,
    nodes: &[(ProcId, String, NodeKind)],
    chosen: ProcId,
    setter: UseStateSetter<ProcId>,
) -> Html {
    let on_choice = Callback::from(move |value: String| {
        if let Ok(number) = value.parse() {
            setter.set(ProcId(number));
        }
    });
    let options: Vec<_> = nodes.iter().map(|n| (n.0.0.to_string(), n.1.clone())).collect();
    html! {
        <Choice
            {label}
            class="stack"
            {autofocus}
            {options}
            value={chosen.0.to_string()}
            {on_choice}
        />
    }
}

/// Parses a typed duration. The default unit is seconds.
fn span(text: &str) -> Option<Micros> {
    let span = seconds(text)?;
    (Micros::ZERO < span && span <= LONGEST).then_some(span)
}
