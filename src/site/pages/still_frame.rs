//! The frame as static HTML, which stands until the program takes the page over.
//!
//! It has the classes of `src/web/view/frame/`, so that words and pictures keep their places.

use lockscope_cluster::Options;
use lockscope_diagram::{Element, leave_only_names, tag, uncovered};
use lockscope_state::action::{GuideAction, StageAction};
use lockscope_state::{Action, State};

/// The diagram's box beside the cluster on a laptop. Other windows scale the still picture.
const DIAGRAM_WIDTH: i32 = 531;
const DIAGRAM_HEIGHT: i32 = 516;

/// What a page puts into the frame.
pub struct StillFrame {
    pub top: Vec<Element>,
    pub body: Vec<Element>,
    pub caption: Option<Element>,
    pub foot: Vec<Element>,
    pub options: Vec<Element>,
    pub steps: Option<Element>,
    pub pictures: Element,
}

impl StillFrame {
    /// The panel and the stage.
    pub fn regions(self) -> [Element; 2] {
        let words = [tag("div", "panel-body", self.body), tag("div", "caption", self.caption)];
        let panel = [
            tag("div", "panel-top", self.top),
            tag("div", "narration", words),
            tag("div", "panel-foot", self.foot),
            tag("div", "panel-options", self.options),
            tag("div", "panel-steps", self.steps),
        ];
        let stage = [self.pictures, tag("div", "transport", [])];
        [tag("div", "side-panel", panel), tag("div", "stage-area", stage)]
    }
}

/// The pictures of a state. The style sheet leaves only the one in front where both do not fit.
pub fn still_pictures(state: &State, options: &Options) -> Element {
    let (cluster, moment) = (state.show().cluster(), state.head().moment());
    let (has_both, has_cluster_in_front) = (state.shows_both_pictures(), state.cluster().is_some());
    // The row keeps the room of the tabs, which need the program.
    let mut parts = vec![tag("div", "picture-row", [])];
    if has_both || has_cluster_in_front {
        let picture = tag("div", "cluster-box", [cluster.picture(moment, options)]);
        parts.push(tag("div", "cluster-scroll", [picture]));
    }
    if has_both || !has_cluster_in_front {
        parts.push(tag("div", "diagram-pane", [still_diagram(state, has_both)]));
    }
    let front = if has_cluster_in_front { "cluster-stage" } else { "diagram-stage" };
    let class =
        format!("stage has-pictures is-still {front} {}", if has_both { "has-both" } else { "" });
    tag("div", &class, parts).with("translate", "no")
}

fn still_diagram(state: &State, is_beside_cluster: bool) -> Element {
    let resize = StageAction::Resize { width: DIAGRAM_WIDTH, height: DIAGRAM_HEIGHT };
    let sized = state.after(Action::Stage(resize)).after(Action::Guide(GuideAction::MarkStop));
    let mut picture = (*sized.show().picture).clone();
    if is_beside_cluster {
        leave_only_names(&mut picture);
    }
    let at = sized.head().event.map(|_| sized.head().at);
    uncovered(&sized.show().run, &picture, at, &sized.pending_events())
}
