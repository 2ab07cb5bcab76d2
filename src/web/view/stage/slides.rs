//! The button that prints the run as slides. They are in the page only while the browser prints.

use lockscope_diagram::Element;
use lockscope_state::strings;
use yew::prelude::*;

use crate::browser::svg_nodes::node;
use crate::browser::{self, pending};
use crate::view::translation::translatable;
use crate::view::widgets::button;

#[derive(PartialEq, Properties)]
pub struct SlidesProps {
    /// Draws all pages.
    pub slides: Callback<(), Element>,
}

#[component]
pub fn PrintSlides(props: &SlidesProps) -> Html {
    let (printing, slides) = (use_state(|| None::<Printing>), props.slides.clone());
    let (begin, end) = (printing.setter(), printing.setter());
    use_effect_with(printing.as_ref().map(|printing| printing.host.clone()), move |host| {
        let is_printing = host.is_some();
        let listener =
            is_printing.then(|| browser::listen_to_window("afterprint", move |_| end.set(None)));
        // Printing blocks, and must not begin within a render.
        let (start, host) =
            (is_printing.then(|| pending::after("print", 0, browser::print)), host.clone());
        move || {
            drop((listener, start));
            host.iter().for_each(web_sys::Element::remove);
        }
    });
    let onclick = move |_| begin.set(Printing::of(&slides.emit(())));
    translatable(html! {
        <>
            { button("quietly", onclick, strings::frame::PRINT_SLIDES) }
            if let Some(Printing { pages, host }) = &*printing {
                { create_portal(pages.clone(), host.clone()) }
            }
        </>
    })
}

struct Printing {
    pages: Html,
    host: web_sys::Element,
}

impl Printing {
    /// Adds an element to the page, into which the slides are rendered. The slides come first in
    /// the page, because the hidden stage has SVG patterns with the same ids.
    fn of(slides: &Element) -> Option<Printing> {
        let document = browser::document()?;
        let host = document.create_element("div").ok()?;
        host.set_attribute("class", "printed-slides").ok()?;
        host.set_attribute("translate", "no").ok()?;
        document.body()?.prepend_with_node_1(&host).ok()?;
        Some(Printing { pages: node(slides), host })
    }
}
