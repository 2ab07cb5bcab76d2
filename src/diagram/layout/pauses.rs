//! Places and labels pauses.

use lockscope_core::sim::{Halt, What};
use lockscope_narrate as narrate;

use super::composer::Composer;
use crate::palette::Role;
use crate::picture::{Area, Point, Shape};

impl Composer<'_> {
    pub(super) fn pauses(&mut self) {
        for pause in &self.scene.spans.pauses {
            let x = self.x(pause.node);
            let (top, bottom) = (self.y(pause.from), self.y(pause.to));
            let halt = match self.run.record.event(pause.event).what {
                What::Halt(how, _) => how,
                _ => Halt::Pause,
            };
            let ladder = Shape::Ladder { x, top, bottom };
            self.push(pause.event, Role::Muted, pause.from, Some(pause.to), ladder);
            self.space.block(Area { left: x - 6, top, right: x + 6, bottom });
            let ends = [(Some(pause.event), pause.from), (pause.ended, pause.to)];
            for (event, at) in ends {
                let at_point = Point { x, y: self.y(at) };
                if let Some(event) = event {
                    let sign = Shape::PauseSign { at: at_point, how: halt };
                    self.space.block(sign.bounds());
                    self.push(event, Role::Muted, at, None, sign);
                }
            }
            let length = narrate::span(pause.to.since(pause.from));
            let words = format!("{} {length}", narrate::stopped(halt));
            self.label_span(pause, &words, 15, 3);
        }
    }
}
