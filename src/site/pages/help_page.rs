//! The page that the header's *Help* leads to.

use lockscope_core::run::{Run, Scenario, compile};
use lockscope_core::systems::Registry;
use lockscope_diagram::{Element, StoryLayout, layout_story, tag, text_tag, uncovered};
use lockscope_state::page::help;
use lockscope_state::strings;

use super::static_page::{Shell, page};

/// A short run that has most of the marks. An author's site may have no lesson that does.
const EXAMPLE: &str = r#"
system = "lease"
currency = "$"
cells = { balance = 100 }
labels = { resource = "Storage" }
settings = { "lease.ttl" = "10s", "lock.first_token" = "41", "resource.check" = "token" }
clients.client-a.program = ["acquire", "read balance", "write balance = balance + 10"]
clients.client-b.start = "500ms"
clients.client-b.program = ["acquire", "read balance", "write balance = balance + 20", "release"]
"#;
const PAUSE: &str = "pause client-a before write#1 for 12s";
const CAPTION: &str = "Time runs down. A is paused, and its lock expires. B deposits $20, and the \
    storage rejects A’s late write.";

/// A picture, its legend, the presses and the keys.
pub fn help_page(shell: &Shell<'_>) -> Result<String, String> {
    let about = "What the pictures mean, and what you can press.";
    let heading = [text_tag("h1", "", strings::OPEN_HELP), text_tag("p", "lead", about)];
    let columns = tag("div", "help-columns", [example()?, tag("div", "", help::sections("h2"))]);
    let main = tag("main", "home", heading).holding([columns]);
    Ok(page(shell, strings::OPEN_HELP, about, main))
}

fn example() -> Result<Element, String> {
    let scenario: Scenario = toml::from_str(EXAMPLE).map_err(|why| why.to_string())?;
    let compiled = compile(&scenario, &[PAUSE.into()], &Registry::standard());
    let run = Run::of(compiled.map_err(|errors| errors[0].to_string())?);
    let layout = StoryLayout { width: 400, height: 440, tokens: true, told: Vec::new() };
    let picture = uncovered(&run, &layout_story(&run, &layout), Some(run.end), &(0..0));
    Ok(tag("figure", "", [text_tag("figcaption", "", CAPTION), picture]))
}
